package starling.core.mp4;

import java.util.List;

/** What {@link StrictMp4Reader} found in a file. A track that it has not is without samples. */
record Mp4File(long durationMs, boolean moovInFront, List<Sample> video, List<Sample> audio) {
    /** Of audio the size is 0. The configuration is the content of the box in it, in hex. */
    record Entry(int number, String type, int width, int height, String configuration) {}

    record Sample(double timeMs, double durationMs, boolean keyFrame, Entry entry, byte[] data) {
        boolean isSilence() {
            return data.length == 3 && data[1] == (byte) 0xFF && data[2] == (byte) 0xFE;
        }
    }

    /** The packets that were sent. */
    List<Sample> sound() {
        return audio.stream().filter(sample -> !sample.isSilence()).toList();
    }
}
