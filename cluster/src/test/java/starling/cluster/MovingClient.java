package starling.cluster;

import akka.actor.typed.ActorRef;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import starling.cluster.channel.ChannelActor;
import starling.core.id.BundleId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.json.JsonText;
import starling.core.media.Codec;
import starling.core.media.TrackKey;
import starling.core.media.TransportKind;
import starling.core.member.Capabilities;
import starling.core.member.CloseReason;
import starling.core.member.ForwardingFilters;
import starling.core.member.MediaTerms;
import starling.core.member.Member;
import starling.core.member.RemoteTrack;
import starling.core.member.Role;
import starling.core.member.SimulcastTerms;
import starling.core.member.VideoParameters;
import starling.core.rights.Identity;
import starling.core.rights.Sending;
import starling.core.sdp.CodecFormat;
import starling.core.sdp.OpusParameters;
import starling.core.terms.ClientPreferences;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.MemberMove;
import starling.media.actor.command.NodeCommand;
import starling.media.actor.command.StreamChange;
import starling.media.move.Belonging;
import starling.media.port.ConnectionEnd;
import starling.media.port.MediaMeter;
import starling.media.port.MovedConnection;

/** A client of {@link MovingNodes} with the actors of its connection: writes down what it is told, on whichever node. */
final class MovingClient {
    final ConnectionId id;
    final Member member;
    /** Notify events, each list of tracks that was another than the one before, and likewise what it was kept from. */
    final List<JsonNode> events = new ArrayList<>();
    final List<List<RemoteTrack>> tracks = new ArrayList<>();
    final List<Set<TrackKey>> blocked = new ArrayList<>();
    final List<CloseReason> refusals = new ArrayList<>();
    MovingNodes.Node node;
    Member described;
    /** What its media goes on with: nothing that it is told between being described and arriving. */
    Sending sending = Sending.ALL;
    Set<ConnectionId> focused = Set.of();
    boolean inside;
    int moves;
    /** Moves that have begun, and have not ended with a refusal or a release. */
    int unfinished;
    private final MovingNodes nodes;
    private final ObjectMapper json;
    private List<RemoteTrack> lastTracks = List.of();
    private Set<TrackKey> lastBlocked = Set.of();
    private SessionId session;
    private boolean frozen;
    private ActorRef<BranchCommand> channel;
    private ClientPreferences preferences = ClientPreferences.NONE;
    private Consumer<MemberMove.Described> whenDescribed;

    /** Enters on that node. */
    MovingClient(MovingNodes nodes, ObjectMapper json, MovingNodes.Node on, Role role, boolean spotlight) {
        this(nodes, json, on, role, spotlight, UnaryOperator.identity());
    }

    MovingClient(MovingNodes nodes, ObjectMapper json, MovingNodes.Node on, Role role, boolean spotlight,
            UnaryOperator<Member> changed) {
        this.nodes = nodes;
        this.json = json;
        this.node = on;
        this.id = ConnectionId.random(nodes.random, on.key());
        this.member = changed.apply(new Member(
                new Member.Ids(id, new ClientId(id.value()), new BundleId(id.value()), MovingNodes.ROOM), role, true,
                true, role.sends() ? Stream.of(Codec.OPUS, Codec.VP8).map(CodecFormat::standard).toList() : List.of(),
                Member.Metadata.NONE, "",
                Optional.of(new Member.Details(
                        new MediaTerms(true, OpusParameters.STANDARD, true, Codec.VP8, VideoParameters.NONE, 500),
                        Capabilities.NONE.withSpotlight(spotlight), SimulcastTerms.STANDARD, JsonText.NONE,
                        Optional.empty(), ForwardingFilters.NONE))));
        ChannelActor.Placed placed = (ChannelActor.Placed) nodes.<ChannelActor.PlaceReply>ask(
                reply -> new ChannelActor.Place(on.ref, true, false, reply));
        on.actor.tell(new NodeCommand.JoinChannel(member, placed.session(), nodes.spawn(command -> {
            if (command instanceof ConnectionCommand.Joined joined) {
                inside = true;
                session = joined.session();
                joined.channel().tell(new BranchCommand.Connected(id, TransportKind.TURN_UDP));
            }
            hear(command);
        }), MediaMeter.NONE, Identity.UNINVITED));
        nodes.pass(Duration.ofMillis(100));
    }

    void prefer(ClientPreferences next) {
        preferences = next;
        channel.tell(new BranchCommand.Preferred(id, next));
    }

    void leave() {
        inside = false;
        node.actor.tell(
                new NodeCommand.LeaveChannel(MovingNodes.ROOM, id, ConnectionEnd.of(CloseReason.TYPE_DISCONNECT)));
    }

    /** Begins to move; {@code arrived} runs when the next node has it, and the last one does not know that yet. */
    void move(MovingNodes.Node to, Runnable arrived) {
        MovingNodes.Node from = node;
        List<ActorRef<ConnectionCommand>> next = new ArrayList<>();
        unfinished++;
        next.add(nodes.spawn(command -> {
            if (command instanceof MemberMove.Expected) {
                nodes.send(to, from, () -> {
                    whenDescribed = told -> handOver(told, from, to, next.get(0), arrived);
                    from.actor.tell(new MemberMove.Describe(MovingNodes.ROOM, id));
                });
            } else if (command instanceof ConnectionCommand.Ended && node != to) {
                unfinished--;
            }
            hear(command);
        }));
        nodes.send(from, to, () -> to.actor.tell(new MemberMove.Expect(MovingNodes.ROOM, id, session, next.get(0))));
    }

    private void handOver(MemberMove.Described told, MovingNodes.Node from, MovingNodes.Node to,
            ActorRef<ConnectionCommand> next, Runnable arrived) {
        described = told.member();
        frozen = true;
        MovedConnection moved = new MovedConnection(described, crossed(told.belonging()), to.ref.name(),
                TransportKind.DIRECT_UDP);
        nodes.send(from, to, () -> {
            node = to;
            frozen = false;
            moves++;
            to.actor.tell(new MemberMove.Arrive(moved, next, MediaMeter.NONE));
            nodes.send(to, from, () -> from.actor.tell(new MemberMove.Depart(moved)));
            arrived.run();
        });
    }

    private Belonging crossed(Belonging belonging) {
        try {
            return json.readValue(json.writeValueAsBytes(belonging), Belonging.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Of this kind, by the connections that they are about. */
    List<String> told(String type) {
        return events.stream().filter(event -> event.get("event_type").asText().equals(type))
                .map(event -> event.get("connection_id").asText()).toList();
    }

    List<RemoteTrack> tracksNow() {
        return lastTracks;
    }

    Set<TrackKey> blockedNow() {
        return lastBlocked;
    }

    void forget() {
        List.of(events, tracks, blocked, refusals).forEach(List::clear);
    }

    private void hear(ConnectionCommand command) {
        if (command instanceof ConnectionCommand.Notified told) {
            told.events().forEach(event -> events.add(JsonText.parse(event).orElseThrow().tree()));
        } else if (command instanceof ConnectionCommand.PeersChanged peers && !peers.wanted().equals(lastTracks)) {
            lastTracks = peers.wanted();
            tracks.add(lastTracks);
        } else if (command instanceof StreamChange.Blocked now && !now.sources().equals(lastBlocked)) {
            lastBlocked = now.sources();
            blocked.add(lastBlocked);
        } else if (command instanceof StreamChange.Restricted now && !frozen) {
            sending = now.sending();
        } else if (command instanceof StreamChange.Focused now) {
            focused = now.speakers();
        } else if (command instanceof MemberMove.Described told) {
            whenDescribed.accept(told);
        } else if (command instanceof ConnectionCommand.Joined joined) {
            channel = joined.channel();
            if (!preferences.equals(ClientPreferences.NONE)) {
                prefer(preferences);
            }
        } else if (command instanceof MemberMove.Released) {
            unfinished--;
        } else if (command instanceof ConnectionCommand.Ended ended) {
            refusals.add(ended.reason());
        }
    }
}
