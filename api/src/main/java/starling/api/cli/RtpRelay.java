package starling.api.cli;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.core.buffer.PacketBuffer;
import starling.core.media.Codec;

/** Passes a forwarding's tracks to FFmpeg, each through a {@link PauseFiller} on its own thread. */
@NullMarked
final class RtpRelay implements AutoCloseable {
    private static final Pattern TRACK = Pattern.compile("m=(audio|video) (\\d+) \\S+ (\\d+)");
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final int BUFFER_BYTES = 4 << 20;

    private final List<DatagramChannel> sockets = new ArrayList<>();
    private String sdp;

    /** @param fillsVideo false: video goes to FFmpeg directly */
    RtpRelay(Forwarding forwarding, boolean fillsVideo) throws CommandException {
        InetAddress here = forwarding.address();
        sdp = forwarding.sdp();
        int ffmpegPort = Forwarding.freePorts(here, forwarding.port(), forwarding.port());
        try {
            for (Matcher track = TRACK.matcher(sdp); track.find(); ffmpegPort += 2) {
                boolean audio = track.group(1).equals("audio");
                if (audio || fillsVideo) {
                    int type = Integer.parseInt(track.group(3));
                    start(audio ? new SilenceFiller(type) : new KeyFrameFiller(type, videoCodec()),
                            here, Integer.parseInt(track.group(2)), ffmpegPort);
                    sdp = sdp.replace(track.group(1) + " " + track.group(2), track.group(1) + " " + ffmpegPort);
                }
            }
        } catch (IOException e) {
            throw new CommandException(CommandException.FAILED,
                    forwarding.ports() + ": " + e.getMessage() + " (expected: free ports; start the command again)");
        }
    }

    private Codec videoCodec() {
        return Stream.of(Codec.values()).filter(codec -> sdp.contains(" " + codec + "/90000")).findAny().orElseThrow();
    }

    private void start(PauseFiller filler, InetAddress here, int port, int ffmpegPort) throws IOException {
        DatagramChannel rtp = listen(here, port);
        DatagramChannel rtcp = listen(here, port + 1);
        Thread thread = new Thread(() -> relay(filler, rtp, rtcp, new InetSocketAddress(here, ffmpegPort),
                new InetSocketAddress(here, ffmpegPort + 1)), "rtp-relay");
        thread.setDaemon(true);
        thread.start();
    }

    private DatagramChannel listen(InetAddress here, int port) throws IOException {
        DatagramChannel socket = DatagramChannel.open();
        sockets.add(socket);
        socket.setOption(StandardSocketOptions.SO_RCVBUF, BUFFER_BYTES).bind(new InetSocketAddress(here, port))
                .configureBlocking(false);
        return socket;
    }

    /** The description for FFmpeg. */
    String sdp() {
        return sdp;
    }

    private static void relay(PauseFiller filler, DatagramChannel rtp, DatagramChannel rtcp,
            InetSocketAddress rtpTarget,
            InetSocketAddress rtcpTarget) {
        ByteBuffer packet = ByteBuffer.allocate(PacketBuffer.MAX_DATAGRAM);
        long startNanos = System.nanoTime();
        // A separate socket keeps FFmpeg's receiver reports out of the input.
        try (DatagramChannel out = DatagramChannel.open().bind(new InetSocketAddress(rtpTarget.getAddress(), 0))) {
            while (true) {
                long ticks = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos)
                        * PauseFiller.TICKS_PER_MILLI;
                boolean isRtcp = rtcp.receive(packet.clear()) != null;
                if (isRtcp || rtp.receive(packet) != null) {
                    filler.rewrite(packet.flip(), ticks);
                    if (packet.hasRemaining()) {
                        out.send(packet, isRtcp ? rtcpTarget : rtpTarget);
                    }
                } else if (filler.fill(packet, ticks)) {
                    out.send(packet, rtpTarget);
                } else {
                    LockSupport.parkNanos(POLL_NANOS);
                }
            }
        } catch (IOException e) {
            if (rtp.isOpen() && rtcp.isOpen()) {
                System.err.println("starling: media no longer reaches FFmpeg: " + e + " (start the command again)");
            }
        }
    }

    @Override
    public void close() throws CommandException {
        try {
            for (DatagramChannel socket : sockets) {
                socket.close();
            }
        } catch (IOException e) {
            throw new CommandException(CommandException.FAILED, "the RTP ports do not close: " + e.getMessage());
        }
    }
}
