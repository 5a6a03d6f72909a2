package starling.core.webm;

import java.util.Arrays;
import java.util.List;

/** What {@link StrictWebmReader} found in a file. */
public record WebmFile(long durationMs, List<Track> tracks, List<Cluster> clusters, List<Cue> cues) {
    public static final int VIDEO = 1;
    public static final int AUDIO = 2;

    /** @param configuration empty without CodecPrivate. @param width 0 for audio */
    public record Track(int number, String codecId, byte[] configuration, int width, int height) {}

    /** @param at where it begins in the file */
    public record Cluster(int at, long timeMs, List<Frame> frames) {}

    public record Frame(int track, long timeMs, boolean keyFrame, byte[] data) {
        boolean isSilence() {
            return track == AUDIO && Arrays.equals(data, new byte[]{(byte) 0xFC, (byte) 0xFF, (byte) 0xFE});
        }
    }

    public record Cue(long timeMs, int track, int clusterAt) {}

    /** Those that were sent, without the silence in the gaps. */
    public List<Frame> frames(int track) {
        return clusters.stream().flatMap(cluster -> cluster.frames().stream())
                .filter(frame -> frame.track() == track && !frame.isSilence())
                .toList();
    }
}
