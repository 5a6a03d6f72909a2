package starling.core.codec;

import java.io.ByteArrayOutputStream;
import java.util.List;

/** The decoder configuration records of H.264 and H.265 (ISO/IEC 14496-15 5.3.3.1, 8.3.3.1), for units behind lengths of four bytes. */
final class NalConfiguration {
    /** So many parameter sets the record of H.264 can count. */
    static final int MAX_SEQUENCES = 31;
    static final int MAX_PICTURES = 255;

    private static final int VERSION = 1;
    private static final int FOUR_BYTE_LENGTHS = 3;
    private static final int PROFILE_AND_LEVEL_BYTES = 12;
    private static final int ARRAY_IS_COMPLETE = 0x80;

    private NalConfiguration() {}

    /** Of at least one parameter set of each kind. */
    static byte[] h264(List<byte[]> sequences, List<byte[]> pictures) {
        BitReader in = BitReader.ofNalUnit(sequences.get(0), 1, sequences.get(0).length - 1);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int profile = in.bits(8);
        write(out, VERSION, profile, in.bits(8), in.bits(8), 0xFC | FOUR_BYTE_LENGTHS, 0xE0 | sequences.size());
        writeUnits(out, sequences);
        out.write(pictures.size());
        writeUnits(out, pictures);
        if (H264FrameSize.isHigh(profile)) {
            in.ue();
            writeSampling(out, chroma(in), in);
            out.write(0); // extensions of the sequence parameters
        }
        return out.toByteArray();
    }

    /** @param sets those of the video, of sequences and of pictures, at least one of each */
    static byte[] h265(List<List<byte[]>> sets) {
        byte[] sequence = sets.get(1).get(0);
        BitReader in = BitReader.ofNalUnit(sequence, 2, sequence.length - 2);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        in.skip(4);
        int lowerSubLayers = in.bits(3);
        int nested = in.bits(1);
        out.write(VERSION);
        for (int i = 0; i < PROFILE_AND_LEVEL_BYTES; i++) {
            out.write(in.bits(8));
        }
        write(out, 0xF0, 0, 0xFC); // nothing is promised of segments and of decoding in parallel
        H265FrameSize.skipSubLayers(in, lowerSubLayers);
        in.ue();
        int chroma = chroma(in);
        H265FrameSize.read(in, chroma);
        writeSampling(out, chroma, in);
        write(out, 0, 0, (lowerSubLayers + 1 & 7) << 3 | nested << 2 | FOUR_BYTE_LENGTHS, sets.size());
        for (List<byte[]> units : sets) {
            write(out, ARRAY_IS_COMPLETE | H265.type(units.get(0), 0), units.size() >> 8, units.size());
            writeUnits(out, units);
        }
        return out.toByteArray();
    }

    private static int chroma(BitReader in) {
        int chroma = (int) in.ue();
        in.skip(chroma == ChromaFormat.YUV_444 ? 1 : 0);
        return chroma;
    }

    /** @param in before the bit depths of brightness and colour */
    private static void writeSampling(ByteArrayOutputStream out, int chroma, BitReader in) {
        write(out, 0xFC | chroma, 0xF8 | (int) in.ue(), 0xF8 | (int) in.ue());
    }

    private static void writeUnits(ByteArrayOutputStream out, List<byte[]> units) {
        for (byte[] unit : units) {
            write(out, unit.length >> 8, unit.length);
            out.writeBytes(unit);
        }
    }

    private static void write(ByteArrayOutputStream out, int... bytes) {
        for (int each : bytes) {
            out.write(each);
        }
    }
}
