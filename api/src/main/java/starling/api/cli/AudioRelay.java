package starling.api.cli;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import starling.core.buffer.PacketBuffer;

/** Passes a forwarding's audio to FFmpeg through a {@link SilenceFiller}, on its own thread. Video goes to FFmpeg directly. */
@NullMarked
final class AudioRelay implements AutoCloseable {
    private static final Pattern AUDIO = Pattern.compile("m=audio (\\d+) \\S+ (\\d+)");
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final ByteBuffer packet = ByteBuffer.allocateDirect(PacketBuffer.MAX_DATAGRAM);
    private final DatagramChannel rtp;
    private final DatagramChannel rtcp;
    private final String sdp;

    AudioRelay(Forwarding forwarding) throws CommandException {
        try {
            rtp = DatagramChannel.open();
            rtcp = DatagramChannel.open();
            Matcher audio = AUDIO.matcher(forwarding.sdp());
            sdp = audio.find() ? start(forwarding, audio) : forwarding.sdp();
        } catch (IOException e) {
            throw new CommandException(CommandException.FAILED,
                    forwarding.ports() + ": " + e.getMessage() + " (expected: free ports; start the command again)");
        }
    }

    private String start(Forwarding forwarding, Matcher audio) throws IOException, CommandException {
        InetAddress here = forwarding.address();
        int port = Integer.parseInt(audio.group(1));
        rtp.bind(new InetSocketAddress(here, port)).configureBlocking(false);
        rtcp.bind(new InetSocketAddress(here, port + 1)).configureBlocking(false);
        int ffmpegPort = Forwarding.freePorts(here, port);
        SilenceFiller filler = new SilenceFiller(Integer.parseInt(audio.group(2)));
        Thread thread = new Thread(() -> relay(filler, new InetSocketAddress(here, ffmpegPort),
                new InetSocketAddress(here, ffmpegPort + 1)), "audio-relay");
        thread.setDaemon(true);
        thread.start();
        return forwarding.sdp().replace("m=audio " + port, "m=audio " + ffmpegPort);
    }

    /** The description for FFmpeg. */
    String sdp() {
        return sdp;
    }

    private void relay(SilenceFiller filler, InetSocketAddress rtpTarget, InetSocketAddress rtcpTarget) {
        long startNanos = System.nanoTime();
        // A separate socket keeps FFmpeg's receiver reports out of the input.
        try (DatagramChannel out = DatagramChannel.open().bind(new InetSocketAddress(rtpTarget.getAddress(), 0))) {
            while (true) {
                long ticks = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos)
                        * SilenceFiller.TICKS_PER_MILLI;
                boolean isRtcp = rtcp.receive(packet.clear()) != null;
                if (isRtcp || rtp.receive(packet) != null) {
                    filler.rewrite(packet.flip(), ticks);
                    out.send(packet, isRtcp ? rtcpTarget : rtpTarget);
                } else if (filler.fill(packet, ticks)) {
                    out.send(packet, rtpTarget);
                } else {
                    LockSupport.parkNanos(POLL_NANOS);
                }
            }
        } catch (IOException e) {
            if (rtp.isOpen()) {
                System.err.println("starling: audio no longer reaches FFmpeg: " + e + " (start the command again)");
            }
        }
    }

    @Override
    public void close() throws CommandException {
        try (rtcp) {
            rtp.close();
        } catch (IOException e) {
            throw new CommandException(CommandException.FAILED, "the audio ports do not close: " + e.getMessage());
        }
    }
}
