package starling.api.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import starling.api.InstalledTool;
import starling.api.child.ChildProcess;

/** Runs the first FFmpeg in {@code PATH}. */
@Tag("trial")
@Tag("recording")
@Timeout(60)
class FfmpegCallTest {
    @BeforeEach
    void requireFfmpeg() throws Exception {
        assumeTrue(InstalledTool.exists("ffmpeg"), "FFmpeg is not installed");
    }

    @Test
    void shouldNameTheFrameRateOptionOfThisVersion() throws CommandException {
        assertEquals(5, new FfmpegCall().options("-f lavfi -i color=r=5:d=1", FfmpegCall.variableFrameRate(),
                "-f framecrc -").countLines("0, .*"));
    }

    @Test
    void shouldWaitForRetransmittedPackets() throws Exception {
        InetAddress here = InetAddress.getByName("127.0.0.1");
        int port = Forwarding.freePorts(here, 0, 0);
        String sdp = "v=0\nc=IN IP4 127.0.0.1\nm=audio " + port + " RTP/AVP 109\na=rtpmap:109 opus/48000/2\n";
        List<String> lines = new CopyOnWriteArrayList<>();
        try (DatagramChannel node = DatagramChannel.open();
                ChildProcess ffmpeg = new FfmpegCall().reading(sdp, here)
                        .options("-c copy -frames:a 100 -f framecrc -").start(lines::add)) {
            for (int i = 100; !ffmpeg.hasEnded(20); i++) {
                int sequence = i % 10 == 0 ? i - 10 : i; // 200 ms late
                node.send(ByteBuffer.allocate(16).put((byte) 0x80).put((byte) 109).putShort((short) sequence)
                        .putInt(sequence * 960).putInt(1).putInt(0xF8FFFE00).flip(), new InetSocketAddress(here, port));
            }
            assertFalse(ffmpeg.hasFailed(), lines::toString);
        }
        int[] times = lines.stream().filter(line -> line.startsWith("0,"))
                .mapToInt(line -> Integer.parseInt(line.split(", *", -1)[1])).toArray();
        assertEquals(70 * 960, times[99] - times[29]);
    }
}
