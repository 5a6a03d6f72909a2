package starling.cluster;

import akka.actor.ExtendedActorSystem;
import akka.serialization.SerializerWithStringManifest;
import akka.serialization.jackson.JacksonObjectMapperProvider;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import java.io.IOException;
import java.io.NotSerializableException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import starling.cluster.channel.ChannelActor;
import starling.cluster.members.ConnectionEntity;
import starling.cluster.members.MembersActor;
import starling.cluster.members.NodeCalls;
import starling.cluster.move.MovesActor;
import starling.cluster.node.TaggedMessage;

/** Serializes each {@link TaggedMessage} as its tag and CBOR. Akka creates it from {@code starling-cluster.conf}. */
public final class MessageTags extends SerializerWithStringManifest {

    /** A released tag never changes and is never reused. */
    private static final Map<String, Class<? extends TaggedMessage>> TYPES = Map.ofEntries(
            Map.entry("channel.request", ChannelActor.Request.class),
            Map.entry("channel.answer", ChannelActor.Answer.class),
            Map.entry("connection.arrived", ConnectionEntity.Arrived.class),
            Map.entry("connection.ended", ConnectionEntity.Ended.class),
            Map.entry("connection.locate", ConnectionEntity.Locate.class),
            Map.entry("connection.located", ConnectionEntity.Located.class),
            Map.entry("connection.begin-move", ConnectionEntity.BeginMove.class),
            Map.entry("connection.decision", ConnectionEntity.Decision.class),
            Map.entry("connection.end-move", ConnectionEntity.EndMove.class),
            Map.entry("connection.ask-epoch", MembersActor.AskEpoch.class),
            Map.entry("connection.dismissed", MembersActor.Dismissed.class),
            Map.entry("connection.send", MembersActor.Send.class),
            Map.entry("connection.epoch", MembersActor.Epoch.class),
            Map.entry("ends.ask", MembersActor.AskEnds.class),
            Map.entry("ends.answer", MembersActor.Ends.class),
            Map.entry("node.request", NodeCalls.Request.class),
            Map.entry("node.response", NodeCalls.Response.class),
            Map.entry("orders.ask", MembersActor.AskOrders.class),
            Map.entry("orders.answer", MembersActor.Orders.class),
            Map.entry("standby.request", MovesActor.StandBy.class),
            Map.entry("standby.find-arrivals", MovesActor.FindArrivals.class),
            Map.entry("standby.arrivals", MovesActor.Arrivals.class));
    /** Sent with every message, so it never changes. Akka reserves 0 to 40. */
    private static final int IDENTIFIER = 5301;

    private final Map<String, Class<? extends TaggedMessage>> types;
    private final Map<Class<?>, String> tags;
    private final ObjectMapper mapper;

    public MessageTags(ExtendedActorSystem system) {
        this(system, TYPES);
    }

    MessageTags(ExtendedActorSystem system, Map<String, Class<? extends TaggedMessage>> types) {
        this.types = types;
        this.tags = types.entrySet().stream().collect(Collectors.toMap(Map.Entry::getValue, Map.Entry::getKey));
        // The mapper of untagged messages: it writes actor references and ignores unknown fields.
        this.mapper = JacksonObjectMapperProvider.get(system).getOrCreate("jackson-cbor",
                Optional.of(new CBORFactory()));
    }

    @Override
    public int identifier() {
        return IDENTIFIER;
    }

    @Override
    public String manifest(Object message) {
        String tag = tags.get(message.getClass());
        if (tag == null) {
            throw new IllegalArgumentException(
                    message.getClass().getName() + " has no tag (expected: an entry in MessageTags)");
        }
        return tag;
    }

    @Override
    public byte[] toBinary(Object message) {
        try {
            return mapper.writeValueAsBytes(message);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Object fromBinary(byte[] bytes, String tag) throws NotSerializableException {
        Class<? extends TaggedMessage> type = types.get(tag);
        if (type == null) {
            throw new NotSerializableException(
                    "unknown message tag " + tag + " (expected: a sender of this version; finish the upgrade)");
        }
        try {
            return mapper.readValue(bytes, type);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
