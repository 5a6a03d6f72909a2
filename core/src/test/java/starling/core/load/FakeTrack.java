package starling.core.load;

final class FakeTrack implements VideoShedding.Track {
    private final int priority;
    private final int size;
    private final int temporalLayer;
    private VideoLimit limit = VideoLimit.NONE;

    FakeTrack(int priority, int size, int temporalLayer) {
        this.priority = priority;
        this.size = size;
        this.temporalLayer = temporalLayer;
    }

    @Override
    public int priority() {
        return priority;
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public int temporalLayer() {
        return temporalLayer;
    }

    @Override
    public boolean hasSizes() {
        return size > 0;
    }

    @Override
    public VideoLimit limit() {
        return limit;
    }

    @Override
    public void limit(VideoLimit next) {
        limit = next;
    }
}
