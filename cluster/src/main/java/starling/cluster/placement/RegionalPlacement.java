package starling.cluster.placement;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.cluster.placement.ChannelPlacement.Choice;
import starling.cluster.placement.ChannelPlacement.Question;
import starling.cluster.placement.ChannelPlacement.Verdict;

/** Applies {@link ChannelPlacement} to the region that a client contacted, and to the whole cluster only if that region has no room. */
@NullMarked
public final class RegionalPlacement {
    private RegionalPlacement() {}

    /** @param hosts nodes that have or expect clients of the channel; outside the home's region, clients gather on the first of their region */
    public static Choice choose(Collection<NodeLoad> nodes, Question question, Stream<String> hosts) {
        Choice anywhere = ChannelPlacement.choose(nodes, question);
        if (question.redirected() || nodes.stream().map(NodeLoad::region).distinct().count() < 2
                || (question.home().isPresent() && !ChannelPlacement.rule(nodes, question).spreads())) {
            return anywhere;
        }
        Optional<NodeLoad> contacted = ChannelPlacement.find(nodes, question.contacted());
        if (contacted.isEmpty()) {
            return Choice.none(Verdict.UNREACHABLE); // its first report, with its region, is on the way
        }
        List<NodeLoad> near = in(nodes, contacted.get().region());
        // The first client of a region stays where it is: a redirect would cost another round trip to the coordinator.
        Optional<String> home = question.home()
                .flatMap(first -> Stream.of(Stream.of(first), hosts, Stream.of(question.contacted()))
                        .flatMap(names -> names).flatMap(name -> ChannelPlacement.find(near, name).stream())
                        .filter(node -> node.rule().spreads()).map(NodeLoad::node).findFirst());
        if (question.home().isPresent() && home.isEmpty()) {
            return anywhere;
        }
        Choice local = ChannelPlacement.choose(near,
                new Question(question.contacted(), false, home, question.gathered()));
        return local.verdict() == Verdict.UNREACHABLE || hasCpu(near, local) ? local : anywhere;
    }

    /** The least loaded node of the first of these regions that takes a client. One that blocks new sessions is the last choice. */
    public static Optional<String> entrance(Collection<NodeLoad> nodes, List<String> regions) {
        return entrance(nodes, regions, NodeLoad::takesNewChannel)
                .or(() -> entrance(nodes, regions, NodeLoad::takesConnection));
    }

    private static Optional<String> entrance(Collection<NodeLoad> nodes, List<String> regions,
            Predicate<NodeLoad> open) {
        return regions.stream()
                .flatMap(region -> in(nodes, region).stream()
                        .filter(node -> open.test(node) && !node.isOverloaded())
                        .min((one, other) -> one.compareLoad(other, nodes.size())).stream())
                .map(NodeLoad::node).findFirst();
    }

    private static List<NodeLoad> in(Collection<NodeLoad> nodes, String region) {
        return nodes.stream().filter(node -> node.region().equals(region)).toList();
    }

    private static boolean hasCpu(Collection<NodeLoad> nodes, Choice choice) {
        return ChannelPlacement.find(nodes, choice.node()).filter(node -> !node.isOverloaded()).isPresent();
    }
}
