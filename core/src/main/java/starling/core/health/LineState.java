package starling.core.health;

/**
 * States of a connection's line. Its kbit/s are what the line to the client carries, 0 if nobody knows, its rate is the round trip in ms, its loss that
 * on the way to the client.
 */
public final class LineState {
    /** Something has come from the client: media, reports or checks. */
    public static final int HEARD = 1;
    /** Media goes over TCP. */
    public static final int TCP = 2;
    /** It carries less than is chosen for it, or pictures are smaller than asked for because of it. */
    public static final int THIN = 4;
    /** The node itself was late by a tenth of a second at least, or so overloaded that it reduced this client's video. */
    public static final int NODE_LATE = 8;
    /** The client has offered, in place of the server: it publishes, or plays one sender at a time. */
    public static final int OFFERED = 16;
    /** Two bits hold how many earlier packets each audio packet to the client repeats. */
    private static final int RED_DEPTH_AT = 5;

    private LineState() {}

    public static int ofRedDepth(int depth) {
        return depth << RED_DEPTH_AT;
    }

    static int redDepth(Stretch line) {
        return line.state() >> RED_DEPTH_AT & 3;
    }
}
