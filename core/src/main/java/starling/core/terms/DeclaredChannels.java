package starling.core.terms;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import starling.core.datachannel.ChannelOffer;
import starling.core.id.ClientId;
import starling.core.json.Fields;
import starling.core.json.Json;
import starling.core.member.Role;
import starling.core.messaging.MessagingChannel;

/** {@code data_channels}: which ones for messages a client or the auth webhook declares, and how they are told to both. */
public final class DeclaredChannels {
    public static final String KEY = "data_channels";
    /** Of one client. Each takes two streams of its association, of which some clients have 256. */
    static final int MAX_CHANNELS = 32;
    /** Milliseconds or times; browsers know no more. */
    private static final int MAX_PARAMETER = 65_535;
    private static final String PROTOCOL = "protocol";
    private static final String LIFE_TIME = "max_packet_life_time";
    private static final String RETRANSMITS = "max_retransmits";
    private static final String HEADER = "header";
    private static final String SENDER = "sender_connection_id";
    private static final String RECEIVERS = "receiver_connection_id_list";
    /** A connection id, ASCII. */
    private static final int SENDER_BYTES = 26;

    private DeclaredChannels() {}

    /** Empty: nothing is said of them. */
    static Optional<List<MessagingChannel>> read(Fields fields) {
        if (!fields.has(KEY)) {
            return Optional.empty();
        }
        List<MessagingChannel> channels = new ArrayList<>();
        if (fields.array(KEY).size() > MAX_CHANNELS) {
            fields.blame(KEY, "more than " + MAX_CHANNELS);
            return Optional.of(channels);
        }
        Set<String> labels = new HashSet<>();
        for (Fields declared : fields.objects(KEY)) {
            MessagingChannel channel = channel(declared);
            if (!labels.add(channel.label())) {
                declared.blame("label", "declared twice");
            }
            channels.add(channel);
        }
        return Optional.of(channels);
    }

    private static MessagingChannel channel(Fields declared) {
        Optional<String> label = declared.text("label").filter(text -> text.startsWith("#") && isShort(text));
        if (label.isEmpty()) {
            declared.blame("label", "must begin with # and have at most 255 bytes");
        }
        Optional<Role> direction = declared.text("direction").flatMap(Role::of);
        if (direction.isEmpty()) {
            declared.blame("direction", "must be sendonly, recvonly or sendrecv");
        }
        String protocol = declared.text(PROTOCOL).orElse("");
        if (!protocol.isEmpty() && !isShort(protocol)) {
            declared.blame(PROTOCOL, "longer than 255 bytes");
            protocol = "";
        }
        OptionalInt lifeTime = declared.number(LIFE_TIME, 0, MAX_PARAMETER);
        OptionalInt retransmits = declared.number(RETRANSMITS, 0, MAX_PARAMETER);
        if (lifeTime.isPresent() && retransmits.isPresent()) {
            declared.blame(RETRANSMITS, "not together with " + LIFE_TIME);
            retransmits = OptionalInt.empty();
        }
        ChannelOffer offer = new ChannelOffer(label.orElse(""), protocol, declared.flag("ordered", true),
                lifeTime.orElse(-1), retransmits.orElse(-1));
        boolean compressed = declared.flag("compress", false);
        Set<String> header = header(declared);
        return new MessagingChannel(offer, direction.filter(Role::sends).isPresent(),
                direction.filter(Role::receives).isPresent(), compressed, header.contains(SENDER),
                header.contains(RECEIVERS));
    }

    /** At most 255 bytes of well-formed UTF-8, as ids are. */
    private static boolean isShort(String text) {
        return ClientId.isValid(text);
    }

    /** The types of its parts. One is of what the client gets and one of what it sends, so their order says nothing. */
    private static Set<String> header(Fields declared) {
        Set<String> types = new HashSet<>();
        for (Fields part : declared.objects(HEADER)) {
            String type = part.text("type").orElse("");
            if (!type.equals(SENDER) && !type.equals(RECEIVERS)) {
                part.blame("type", "must be " + SENDER + " or " + RECEIVERS);
            } else if (!types.add(type)) {
                declared.blame(HEADER, "more than one " + type);
            }
        }
        return types;
    }

    /** For the auth webhook, as a client declares it; defaults that are no boolean are left out. */
    static ObjectNode json(MessagingChannel channel) {
        ChannelOffer offer = channel.offer();
        String direction = channel.sends() ? channel.receives() ? "sendrecv" : "sendonly" : "recvonly";
        ObjectNode json = Json.object().put("label", channel.label()).put("direction", direction)
                .put("compress", channel.compressed()).put("ordered", offer.ordered());
        if (!offer.protocol().isEmpty()) {
            json.put(PROTOCOL, offer.protocol());
        }
        if (offer.maxPacketLifeTimeMillis() >= 0) {
            json.put(LIFE_TIME, offer.maxPacketLifeTimeMillis());
        }
        if (offer.maxRetransmits() >= 0) {
            json.put(RETRANSMITS, offer.maxRetransmits());
        }
        if (channel.namesSender()) {
            json.putArray(HEADER).addObject().put("type", SENDER);
        }
        if (channel.namesReceivers()) {
            json.withArray(HEADER).addObject().put("type", RECEIVERS);
        }
        return json;
    }

    /** For {@code offer}, which also tells how long the sender's id is. A list of receivers has no fixed length. */
    public static ObjectNode offered(MessagingChannel channel) {
        ObjectNode json = json(channel);
        if (channel.namesSender()) {
            ((ObjectNode) json.path(HEADER).path(0)).put("length", SENDER_BYTES);
        }
        return json;
    }
}
