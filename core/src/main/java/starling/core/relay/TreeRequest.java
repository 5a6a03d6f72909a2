package starling.core.relay;

import org.jspecify.annotations.NullMarked;

/**
 * What a node adds to its subscription when the stream has a {@link RelayTree}. Nodes are named by their keys.
 *
 * @param origin the sender's node, as far as the subscriber knows
 * @param rank that the origin has given to the subscriber; 0: none yet
 * @param parent that the origin has assigned
 */
@NullMarked
public record TreeRequest(int origin, long rank, int parent, int flags) {
    /** The subscriber gets the stream from the origin now, and needs it until another parent answers. */
    public static final int FED_BY_ORIGIN = 1;
    /** It has no receivers of its own any more. */
    public static final int LEAVING = 2;
    /** The origin's answers do not reach it. */
    public static final int ORIGIN_SILENT = 4;
    /** The assigned parent does not answer. */
    public static final int PARENT_SILENT = 8;

    public boolean has(int flag) {
        return (flags & flag) != 0;
    }
}
