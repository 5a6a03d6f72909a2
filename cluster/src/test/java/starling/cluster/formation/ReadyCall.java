package starling.cluster.formation;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import starling.cluster.link.LinkService;
import starling.cluster.link.NodeLink;
import starling.cluster.node.NodeName;

/** Sends {@link Request.Ready} for tests outside this package. */
public final class ReadyCall {
    private ReadyCall() {}

    public static CompletionStage<Boolean> isRefused(NodeLink from, String node) {
        return from
                .ask(new NodeName(node), LinkService.MEMBERSHIP, MembershipCodec.encode(new Request.Ready("test")),
                        Duration.ofSeconds(20))
                .thenApply(answer -> MembershipCodec.decode(answer, RequestAnswer.class)
                        .flatMap(RequestAnswer::refusal).isPresent());
    }
}
