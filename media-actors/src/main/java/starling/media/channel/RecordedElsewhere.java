package starling.media.channel;

import static java.util.Objects.requireNonNull;

import starling.core.member.Member;

/**
 * Somebody who is recorded by another node, and in which of its lives: whether it has done so only that one knows.
 *
 * @param moves how often the connection had moved when it came there
 */
public record RecordedElsewhere(Member member, NodeLife node, int moves) {
    public RecordedElsewhere {
        requireNonNull(member, "member");
        requireNonNull(node, "node");
    }
}
