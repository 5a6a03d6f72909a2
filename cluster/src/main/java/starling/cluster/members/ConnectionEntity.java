package starling.cluster.members;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;

/**
 * One connection as the cluster knows it: a sharded actor, pinned to the node where the connection began, that hands on what is meant for it
 * there. Without state, it lives for one message.
 */
final class ConnectionEntity {
    static final EntityTypeKey<MembersActor.Command> KEY = EntityTypeKey.create(MembersActor.Command.class,
            "connection");

    private ConnectionEntity() {}

    /** @param members of the node that this is on */
    static Behavior<MembersActor.Command> create(ActorRef<MembersActor.Command> members,
            ActorRef<ClusterSharding.ShardCommand> shard) {
        return Behaviors.setup(context -> Behaviors.receiveMessage(message -> {
            members.tell(message);
            shard.tell(new ClusterSharding.Passivate<>(context.getSelf()));
            return Behaviors.same();
        }));
    }
}
