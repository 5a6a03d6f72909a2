package starling.core.frame;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import starling.core.media.Codec;

/** Two seconds as ffmpeg's encoders make them of its test picture and tone. */
final class TestEncoder {
    private static final Path FFMPEG = Path.of("/usr/bin/ffmpeg");
    private static final String PICTURE = " -f lavfi -i testsrc2=size=320x180:rate=25 -t 2 -g 20 -b:v 600k -pix_fmt yuv420p ";

    private TestEncoder() {}

    /** Frames as a container has them: H.264 and H.265 as Annex B, AV1 without temporal delimiters. */
    static List<byte[]> frames(Codec codec) throws IOException, InterruptedException {
        assumeTrue(Files.isExecutable(FFMPEG), "needs " + FFMPEG);
        return switch (codec) {
            case OPUS -> ogg(run(" -f lavfi -i sine=r=48000 -t 2 -c:a libopus -page_duration 20000 -f ogg"));
            case VP8 -> ivf(run(PICTURE + "-c:v libvpx -deadline realtime -cpu-used 8 -f ivf"), 0);
            case VP9 -> ivf(run(PICTURE + "-c:v libvpx-vp9 -deadline realtime -cpu-used 8 -f ivf"), 0);
            case AV1 -> ivf(run(PICTURE + "-c:v libaom-av1 -usage realtime -cpu-used 8 -f ivf"), 2);
            case H264 -> accessUnits(run(PICTURE + "-c:v libx264 -bf 0 -x264-params aud=1 -f h264"), 0x09, 0x1F);
            case H265 -> accessUnits(
                    run(PICTURE + "-c:v libx265 -x265-params aud=1:bframes=0:log-level=none -f hevc"), 0x46, 0x7E);
        };
    }

    /** VP9 whose frames do not depend on which ones are shown, as with spatial layers. */
    static List<byte[]> resilientVp9(String options) throws IOException, InterruptedException {
        assumeTrue(Files.isExecutable(FFMPEG), "needs " + FFMPEG);
        return ivf(run(PICTURE
                + "-frames:v 18 -c:v libvpx-vp9 -deadline realtime -cpu-used 8 -lag-in-frames 0 -error-resilient 1 "
                + options + " -f ivf"), 0);
    }

    /** A checksum of each frame that FFmpeg's own VP9 decoder shows. */
    static List<String> shownOfVp9(List<byte[]> frames, Path file) throws IOException, InterruptedException {
        ByteBuffer out = ByteBuffer.allocate(32 + frames.stream().mapToInt(frame -> 12 + frame.length).sum())
                .order(ByteOrder.LITTLE_ENDIAN);
        out.put("DKIF\0\0 \0VP90".getBytes(StandardCharsets.US_ASCII)).putInt(0).putInt(25).putInt(1).position(32);
        for (int i = 0; i < frames.size(); i++) {
            out.putInt(frames.get(i).length).putLong(i).put(frames.get(i));
        }
        Files.write(file, out.array());
        return new String(run("-c:v vp9 -i " + file + " -f framemd5"), StandardCharsets.US_ASCII)
                .lines()
                .filter(line -> !line.startsWith("#")).map(line -> line.substring(line.lastIndexOf(' '))).toList();
    }

    private static byte[] run(String arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(FFMPEG.toString(), "-nostdin", "-v", "error"));
        command.addAll(List.of(arguments.strip().split(" +")));
        command.add("-");
        Process ffmpeg = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        byte[] output = ffmpeg.getInputStream().readAllBytes();
        assertEquals(0, ffmpeg.waitFor(), String.join(" ", command));
        return output;
    }

    private static List<byte[]> ivf(byte[] file, int leftOut) {
        ByteBuffer in = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN).position(32);
        List<byte[]> frames = new ArrayList<>();
        while (in.hasRemaining()) {
            byte[] frame = new byte[in.getInt()];
            in.getLong();
            in.get(frame);
            frames.add(Arrays.copyOfRange(frame, leftOut, frame.length));
        }
        return frames;
    }

    /** Cut at the delimiters, whose first byte is {@code delimiter} under the mask. */
    private static List<byte[]> accessUnits(byte[] stream, int delimiter, int mask) {
        List<Integer> starts = new ArrayList<>();
        for (int i = 4; i < stream.length; i++) {
            boolean unit = stream[i - 1] == 1 && stream[i - 2] == 0 && stream[i - 3] == 0;
            if (unit && (stream[i] & mask) == (delimiter & mask)) {
                starts.add(i - 4);
            }
        }
        starts.add(stream.length);
        List<byte[]> frames = new ArrayList<>();
        for (int i = 1; i < starts.size(); i++) {
            frames.add(Arrays.copyOfRange(stream, starts.get(i - 1), starts.get(i)));
        }
        return frames;
    }

    /** The packets behind the two headers; each has a page of its own. */
    private static List<byte[]> ogg(byte[] file) {
        List<byte[]> packets = new ArrayList<>();
        for (int at = 0; at < file.length;) {
            int segments = file[at + 26] & 0xFF;
            int from = at + 27 + segments;
            int length = 0;
            for (int i = at + 27; i < from; i++) {
                length += file[i] & 0xFF;
            }
            packets.add(Arrays.copyOfRange(file, from, from + length));
            at = from + length;
        }
        return packets.subList(2, packets.size());
    }
}
