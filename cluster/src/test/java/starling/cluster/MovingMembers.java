package starling.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import starling.cluster.move.FakeMoves;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.member.Role;
import starling.media.members.CapturePort;
import starling.media.members.CapturedPart;
import starling.media.members.EndLog;
import starling.media.members.EndOrder;
import starling.media.members.MemberPort;
import starling.media.members.MemberSelection;
import starling.media.members.OrderPort;
import starling.media.move.MoveAnswer;
import starling.media.move.MoveOutcome;
import starling.media.move.MovePort;
import starling.media.move.MoveRequest;
import starling.media.move.MoveTarget;
import starling.media.move.StandbyPort;
import starling.media.port.Clocks;

/** The members of a node as a table, from which they move to that of another node by one step. */
final class MovingMembers implements MovePort {
    static final ChannelId ROOM = new ChannelId("room");
    static final byte[] STATE = new byte[MoveRequest.MAX_BODY_BYTES];

    final Set<ConnectionId> here = ConcurrentHashMap.newKeySet();
    /** Of those that have moved here. */
    final Map<ConnectionId, Integer> epochs = new ConcurrentHashMap<>();
    /** How many moves have begun here. */
    final AtomicInteger departures = new AtomicInteger();
    /** Moves from here wait until this is complete. */
    volatile CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);
    final Set<ConnectionId> immovable = ConcurrentHashMap.newKeySet();
    /** Those that this node may still take over. */
    final Set<ConnectionId> orphans = ConcurrentHashMap.newKeySet();
    final List<String> pushed = new CopyOnWriteArrayList<>();
    /** How often somebody has wanted to know whether a connection is here. */
    final AtomicInteger looks = new AtomicInteger();
    /** Of the only capture here. */
    volatile String capture = "";
    /** Lists are made when this is complete. */
    volatile CompletableFuture<Void> lists = CompletableFuture.completedFuture(null);
    /** Who is here is being handed over until this is complete. */
    volatile CompletableFuture<Void> handedOver = CompletableFuture.completedFuture(null);
    private final EndLog log = new EndLog(Clocks.SYSTEM);
    final CountDownLatch listing = new CountDownLatch(1);

    /** With as much as these tests ask. */
    MemberPort port() {
        return fake(MemberPort.class, (method, arguments) -> switch (method) {
            case "moves" -> this;
            case "standbys" -> Optional.of(fake(StandbyPort.class,
                    (name, of) -> name.equals("isOrphaned") && orphans.contains((ConnectionId) of[0])));
            case "orders" -> fake(OrderPort.class, (name, of) -> switch (name) {
                case "log" -> log;
                case "record" -> new OrderPort.Recorded(endOrphan((EndOrder) of[0]), List.of());
                case "otherNodes" -> Optional.empty();
                default -> false;
            });
            case "disconnect" -> 0;
            case "hasTakeoverBacklog" -> false;
            case "afterMove" -> handedOver;
            case "expediteRestore" -> null;
            case "restore" -> CompletableFuture.completedStage(true);
            case "hasBranch" -> !here.isEmpty();
            case "channelOf" -> {
                looks.incrementAndGet();
                yield Optional.of(ROOM).filter(room -> here.contains((ConnectionId) arguments[0]));
            }
            case "count" -> count((MemberSelection) arguments[0]);
            case "push" -> count((MemberSelection) arguments[0]) > 0 && pushed.add((String) arguments[1]) ? 1 : 0;
            case "connections" -> here.stream().map(id -> FakeMoves.member(ROOM.value(), Role.SENDRECV, id)).toList();
            case "sessions" -> {
                listing.countDown();
                lists.join();
                yield List.of();
            }
            case "captures" -> fake(CapturePort.class, (next, of) -> CapturedPart.refused(
                    of[1].equals(capture) ? CapturedPart.State.CONNECTION_ENDED : CapturedPart.State.NO_CAPTURE));
            default -> throw new UnsupportedOperationException(method);
        });
    }

    private static <T> T fake(Class<T> type, BiFunction<String, Object[], Object> answers) {
        return type.cast(java.lang.reflect.Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[]{type},
                (proxy, method, arguments) -> answers.apply(method.getName(), arguments)));
    }

    private int endOrphan(EndOrder order) {
        return orphans.remove(order.selection().connection().orElseThrow()) ? 1 : 0;
    }

    private int count(MemberSelection selection) {
        return (int) here.stream()
                .filter(id -> selection.channel().equals(ROOM) && selection.connection().orElse(id).equals(id)).count();
    }

    @Override
    public CompletionStage<MoveOutcome> move(ConnectionId connection, MoveTarget to) {
        if (immovable.contains(connection)) {
            return CompletableFuture
                    .completedStage(new MoveOutcome(MoveOutcome.Kind.IMMOVABLE, "it needs its WebSocket"));
        }
        departures.incrementAndGet();
        // The number of the move carries the next epoch.
        MoveRequest go = new MoveRequest(connection, epochs.getOrDefault(connection, 0) + 1L, MoveRequest.Step.GO, 0,
                STATE);
        return gate.thenCompose(open -> to.ask(go, Duration.ofSeconds(20)))
                .thenApply(answer -> {
                    here.remove(connection);
                    return MoveOutcome.MOVED;
                });
    }

    @Override
    public Optional<Integer> epoch(ConnectionId connection) {
        looks.incrementAndGet();
        return Optional.of(epochs.getOrDefault(connection, 0)).filter(epoch -> here.contains(connection));
    }

    @Override
    public CompletionStage<MoveAnswer> answer(MoveRequest request) {
        epochs.put(request.connection(), (int) request.move());
        here.add(request.connection());
        return CompletableFuture.completedStage(new MoveAnswer("", request.body()));
    }
}
