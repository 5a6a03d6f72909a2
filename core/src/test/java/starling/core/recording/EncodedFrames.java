package starling.core.recording;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import starling.core.media.Codec;

/** Three seconds of what encoders make, as a recorder gets it. 30 pictures a second, the first of each second a key frame. */
public final class EncodedFrames {
    public static final int WIDTH = 160;
    public static final int HEIGHT = 90;
    public static final int RATE = 30;

    private static final InstalledProgram FFMPEG = new InstalledProgram("ffmpeg");
    private static final byte[] H264_DELIMITER = {0, 0, 0, 1, 9};
    private static final byte[] H265_DELIMITER = {0, 0, 0, 1, 0x46, 1};

    private EncodedFrames() {}

    public static List<byte[]> of(Codec codec) throws Exception {
        return of(codec, WIDTH + "x" + HEIGHT);
    }

    public static List<byte[]> of(Codec codec, String size) throws Exception {
        return switch (codec) {
            case OPUS -> ogg(encode("sine=r=48000:d=3", "ogg", "-c:a", "libopus", "-ac", "2"));
            case VP8 -> ivf(picture(size, "ivf", "-c:v", "libvpx", "-deadline", "realtime"));
            case VP9 -> ivf(picture(size, "ivf", "-c:v", "libvpx-vp9", "-deadline", "realtime", "-cpu-used", "8"));
            case AV1 -> ivf(picture(size, "ivf", "-c:v", "libaom-av1", "-usage", "realtime", "-cpu-used", "8")).stream()
                    .map(frame -> Arrays.copyOfRange(frame, 2, frame.length)).toList(); // without the temporal delimiter
            case H264 ->
                annexB(picture(size, "h264", "-c:v", "libx264", "-bf", "0", "-x264-params", "aud=1:scenecut=0"),
                        H264_DELIMITER);
            case H265 -> annexB(picture(size, "hevc", "-c:v", "libx265", "-preset", "ultrafast", "-x265-params",
                    "aud=1:scenecut=0:bframes=0:open-gop=0:repeat-headers=1:pools=none:log-level=error"),
                    H265_DELIMITER);
        };
    }

    /** H.264 or H.265 in decode order, with a pyramid of three B-frames. H.265 has open GOPs. */
    public static List<byte[]> withBFrames(Codec codec) throws Exception {
        String size = WIDTH + "x" + HEIGHT;
        String options = "aud=1:scenecut=0:bframes=3:b-adapt=0";
        return codec == Codec.H264
                ? annexB(picture(size, "h264", "-c:v", "libx264", "-preset", "superfast", "-x264-params", options),
                        H264_DELIMITER)
                : annexB(picture(size, "hevc", "-c:v", "libx265", "-preset", "ultrafast", "-x265-params",
                        options + ":repeat-headers=1:pools=none:log-level=error"), H265_DELIMITER);
    }

    private static byte[] picture(String size, String format, String... options) throws Exception {
        Stream<String> more = Stream.of("-pix_fmt", "yuv420p", "-g", "30", "-b:v", "200k");
        return encode("testsrc2=size=" + size + ":rate=" + RATE + ":d=3", format,
                Stream.concat(Stream.of(options), more).toArray(String[]::new));
    }

    private static byte[] encode(String source, String format, String... options) throws Exception {
        List<String> arguments = new ArrayList<>(List.of("-v", "error", "-f", "lavfi", "-i", source, "-threads", "1"));
        arguments.addAll(List.of(options));
        arguments.addAll(List.of("-f", format, "-"));
        InstalledProgram.Outcome outcome = FFMPEG.run(arguments.toArray(String[]::new));
        assertEquals(0, outcome.code(), outcome::text);
        return outcome.bytes();
    }

    private static List<byte[]> ivf(byte[] file) {
        List<byte[]> frames = new ArrayList<>();
        ByteBuffer in = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN).position(32);
        while (in.hasRemaining()) {
            byte[] frame = new byte[in.getInt()];
            in.getLong();
            in.get(frame);
            frames.add(frame);
        }
        return frames;
    }

    /** Each delimiter begins a picture and belongs to no recording. */
    private static List<byte[]> annexB(byte[] stream, byte[] delimiter) {
        List<byte[]> frames = new ArrayList<>();
        int begin = delimiter.length + 1;
        for (int i = begin; i <= stream.length; i++) {
            int end = Math.min(stream.length, i + delimiter.length);
            if (i == stream.length || Arrays.equals(stream, i, end, delimiter, 0, delimiter.length)) {
                frames.add(Arrays.copyOfRange(stream, begin, i));
                begin = i + delimiter.length + 1;
            }
        }
        return frames;
    }

    /** The packets of an Ogg file (RFC 3533 6) behind OpusHead and OpusTags. */
    private static List<byte[]> ogg(byte[] file) {
        List<byte[]> packets = new ArrayList<>();
        ByteArrayOutputStream packet = new ByteArrayOutputStream();
        int page = 0;
        while (page < file.length) {
            int segments = file[page + 26] & 0xFF;
            int at = page + 27 + segments;
            for (int i = 0; i < segments; i++) {
                int length = file[page + 27 + i] & 0xFF;
                packet.write(file, at, length);
                at += length;
                if (length < 255) {
                    packets.add(packet.toByteArray());
                    packet.reset();
                }
            }
            page = at;
        }
        return packets.subList(2, packets.size());
    }
}
