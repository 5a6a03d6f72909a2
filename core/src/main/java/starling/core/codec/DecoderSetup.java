package starling.core.codec;

import java.util.List;
import java.util.Optional;
import starling.core.media.Codec;

/** What a decoder is told before a key frame, as MP4 has it: the picture's size and the codec's configuration record. */
public final class DecoderSetup {
    /** Ten times what encoders write. */
    public static final int MAX_BYTES = 2 << 10;

    private final int size;
    private final byte[] configuration;

    private DecoderSetup(int size, byte[] configuration) {
        this.size = size;
        this.configuration = configuration;
    }

    /**
     * Empty if the frame does not tell, or with more than {@link #MAX_BYTES}.
     *
     * @param b a key frame: H.264 and H.265 as Annex B, AV1 as OBUs with their sizes
     */
    public static Optional<DecoderSetup> of(Codec codec, byte[] b, int off, int len) {
        return switch (codec) {
            case OPUS -> Optional.empty();
            case VP8, VP9 -> vpx(codec, b, off, len);
            case AV1 -> av1(Av1Configuration.of(b, off, len));
            case H264 -> h264(b, off, len);
            case H265 -> h265(b, off, len);
        };
    }

    public int width() {
        return size >>> 16;
    }

    public int height() {
        return size & 0xFFFF;
    }

    /** The content of avcC, hvcC, av1C, or of vpcC behind version and flags; not to be changed. */
    public byte[] configuration() {
        return configuration;
    }

    private static Optional<DecoderSetup> vpx(Codec codec, byte[] b, int off, int len) {
        int size = FrameSizes.ofFrame(codec, b, off, len);
        return checked(size, VpxConfiguration.of(codec, size, BitReader.of(b, off, len)));
    }

    private static Optional<DecoderSetup> av1(byte[] record) {
        return checked(Av1Configuration.frameSize(record), record);
    }

    private static Optional<DecoderSetup> h264(byte[] b, int off, int len) {
        List<byte[]> sequences = AnnexB.units(b, off, len, first -> (first & 0x1F) == H264.SEQUENCE_PARAMETERS);
        List<byte[]> pictures = AnnexB.units(b, off, len, first -> (first & 0x1F) == H264.SEQUENCE_PARAMETERS + 1);
        if (sequences.isEmpty() || sequences.size() > NalConfiguration.MAX_SEQUENCES || pictures.isEmpty()
                || pictures.size() > NalConfiguration.MAX_PICTURES) {
            return Optional.empty();
        }
        byte[] record = NalConfiguration.h264(sequences, pictures);
        return checked(H264FrameSize.of(sequences.get(0), 0, sequences.get(0).length), record);
    }

    private static Optional<DecoderSetup> h265(byte[] b, int off, int len) {
        List<List<byte[]>> sets = List.of(h265Units(b, off, len, H265.SEQUENCE_PARAMETERS - 1),
                h265Units(b, off, len, H265.SEQUENCE_PARAMETERS), h265Units(b, off, len, H265.SEQUENCE_PARAMETERS + 1));
        if (sets.stream().anyMatch(List::isEmpty) || sets.get(1).get(0).length <= 2) {
            return Optional.empty();
        }
        byte[] sequence = sets.get(1).get(0);
        return checked(H265FrameSize.of(sequence, 0, sequence.length), NalConfiguration.h265(sets));
    }

    private static List<byte[]> h265Units(byte[] b, int off, int len, int type) {
        return AnnexB.units(b, off, len, first -> (first >> 1 & 0x3F) == type);
    }

    private static Optional<DecoderSetup> checked(int size, byte[] configuration) {
        return size == 0 || configuration.length > MAX_BYTES
                ? Optional.empty()
                : Optional.of(new DecoderSetup(size, configuration));
    }
}
