package starling.cluster.membership;

import akka.cluster.Member;
import java.util.List;
import java.util.Optional;
import java.util.stream.StreamSupport;
import starling.cluster.node.NodeName;

/** A member's node name and formation travel with its membership, as its roles. */
public final class NodeNames {
    private static final String ROLE_PREFIX = "name:";

    private static final String FORMATION_PREFIX = "formation:";

    private NodeNames() {}

    /** The role that carries this name. */
    public static String role(NodeName name) {
        return ROLE_PREFIX + name.value();
    }

    /** The role that tells to which formation a member belongs. */
    public static String formationRole(long formation) {
        return FORMATION_PREFIX + formation;
    }

    /** The role of a member whose version knows the channel request with this tag. */
    public static String requestRole(String tag) {
        return "request:" + tag;
    }

    /** The names of the members that lack a role. */
    public static List<String> without(String role, Iterable<Member> members) {
        return StreamSupport.stream(members.spliterator(), false).filter(member -> !member.hasRole(role))
                .flatMap(member -> of(member).stream()).map(NodeName::value).toList();
    }

    static Optional<NodeName> of(Member member) {
        for (String role : member.getRoles()) {
            if (role.startsWith(ROLE_PREFIX)) {
                return NodeName.parse(role.substring(ROLE_PREFIX.length()));
            }
        }
        return Optional.empty();
    }
}
