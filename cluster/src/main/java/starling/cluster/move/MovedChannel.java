package starling.cluster.move;

import java.util.List;

/**
 * What became of an operator's wish to have members of a channel on one node.
 *
 * @param there how many were there already
 * @param tally of the others
 * @param silent names of nodes that did not answer: what they have is in no figure
 */
public record MovedChannel(int there, MoveTally tally, List<String> silent) {
    public MovedChannel {
        silent = List.copyOf(silent);
    }
}
