package starling.partition.system;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.partition.system.Command.Step;
import starling.partition.system.Scenario.Layout;
import starling.partition.system.Testbed.Answer;

/** Plays the story of one channel: joins its clients, and sends and records its commands. */
@NullMarked
record StoryPlayer(Scenario.Channel channel, Testbed cluster, History history) {
    /** A guest is in the list by then, unless a fault delays it. */
    private static final long KNOCK_MILLIS = 1_500;
    private static final String GUEST = "guest";
    private static final String MODERATION = "Starling_20261226.";

    /** Joins the first clients, and plays the steps before the fault. */
    CompletableFuture<?> begin(int home) {
        history.note(history.now(), channel.id(), channel.layout() + ", " + channel.window() + ", " + channel.story());
        int next = home % cluster.size() + 1;
        int third = (next + Math.floorMod(channel.id().hashCode(), cluster.size() - 2)) % cluster.size() + 1;
        Layout layout = channel.layout();
        List<Supplier<CompletableFuture<?>>> steps = new ArrayList<>();
        steps.add(() -> joinSubject(home));
        steps.add(layout == Layout.PEER_FIRST ? 0 : 1,
                () -> join("peer", channel.first(), layout == Layout.ONE_NODE ? home : next));
        steps.add(() -> join(GUEST, channel.guest(),
                layout == Layout.ONE_NODE || layout == Layout.GUEST_WITH_SUBJECT ? home : third));
        IntStream.range(0, channel.viewers()).forEach(viewer -> steps.add(() -> join(Command.VIEWER + viewer,
                viewer % 3 == 2 ? Client.Kind.WEBSOCKET : channel.first(),
                (home + viewer - 1) % cluster.size() + 1)));
        steps.add(() -> play(channel.story().before(), home));
        return inTurn(steps);
    }

    private CompletableFuture<?> joinSubject(int home) {
        Client subject = new Client(channel.id(), Command.SUBJECT, channel.first(), history.now());
        if (channel.restricted() && !cluster.region(home).isEmpty()) {
            subject.forbiddenNodes = cluster.nodes().filter(node -> node % 3 == (home + 1) % 3).boxed()
                    .collect(Collectors.toSet());
        }
        return cluster.join(subject, home);
    }

    CompletableFuture<?> play(List<Step> steps, int via) {
        return inTurn(steps.stream().<Supplier<CompletableFuture<?>>>map(step -> () -> play(step, via)).toList());
    }

    private CompletableFuture<?> play(Step step, int via) {
        long sent = history.now();
        return perform(step, via).thenAccept(answer -> {
            Command command = new Command(channel.id(), step, via, sent, history.now(),
                    Command.outcomeOf(answer.status(), answer.body()), answer.body());
            history.commands.add(command);
            history.note(sent, channel.id(),
                    command + (answer.status() == 200 && step != Step.MOVE ? "" : " " + answer.body()));
            if (command.isConfirmed() && history.clients.stream().anyMatch(command::ends)) {
                var unused = cluster.delay(History.GRACE_MILLIS + 100).thenCompose(due -> play(Step.LIST, via));
            }
        });
    }

    private static CompletableFuture<?> inTurn(List<Supplier<CompletableFuture<?>>> steps) {
        CompletableFuture<?> last = CompletableFuture.completedFuture(true);
        for (Supplier<CompletableFuture<?>> step : steps) {
            last = last.thenCompose(done -> step.get());
        }
        return last;
    }

    private CompletableFuture<Answer> perform(Step step, int via) {
        ObjectNode subject = body().put("client_id", Command.SUBJECT);
        return switch (step) {
            case DISCONNECT_CHANNEL -> call(via, "Sora_20151104.DisconnectChannel", body());
            case DISCONNECT -> call(via, "Sora_20151104.DisconnectConnection", body().put("connection_id",
                    history.clients(channel.id()).filter(client -> client.name.equals(Command.SUBJECT)).findFirst()
                            .orElseThrow().connectionId));
            case TERMINATE -> call(via, "Sora_20230628.TerminateSession", body().put("session_id",
                    history.webhooks("session.created", "channel_id", channel.id()).get(0).text("session_id")));
            case KICK, BAN -> call(via, MODERATION + "RemoveClient", subject.put("may_return", step == Step.KICK));
            case MUTE -> call(via, MODERATION + "Mute", subject);
            case UNMUTE -> call(via, MODERATION + "Unmute", subject);
            case LOCK -> call(via, MODERATION + "LockChannel", body());
            case FILTER -> {
                ObjectNode filter = body().put("action", "block");
                filter.putArray("rules").addArray().addObject().put("field", "client_id").put("operator", "is_in")
                        .putArray("values").add(Command.SUBJECT);
                yield call(via, "Sora_20230628.CreateChannelForwardingFilter", filter);
            }
            case SET_STATE -> call(via, "Starling_20261227.SetChannelState", body().set("state", subject));
            case START_RECORDING -> call(via, "Sora_20231220.StartRecording", body());
            case STOP_RECORDING -> call(via, "Sora_20231220.StopRecording", body());
            case MOVE -> call(via, "Starling_20261225.MoveChannel", body().put("node_name", cluster.name(via)));
            case LIST -> call(via, "Sora_20201013.ListChannelConnections", body());
            case JOIN -> join(Command.LATE_JOINER, channel.late(), via);
            case WAITING_ROOM -> call(via, "Starling_20261227.SetWaitingRoom", body());
            case ADMIT -> call(via, "Starling_20261227.AdmitGuests", body().put("all", true));
            case KNOCK -> {
                var unused = join(Command.LATE_JOINER, channel.late(), via);
                yield cluster.delay(KNOCK_MILLIS).thenApply(due -> new Answer(200, ""));
            }
            case REJOIN -> join(Command.SUBJECT, channel.late(), via);
            case SUBJECT_LEAVES -> leave(Command.SUBJECT::equals);
            case OTHERS_LEAVE -> leave(name -> !name.equals(Command.SUBJECT));
            case GUEST_RECONNECTS -> leave(GUEST::equals).thenCompose(left -> join(GUEST, channel.guest(), via));
        };
    }

    /** Whether the auth webhook tells this client to wait. Its wait can end without a fault. */
    boolean tellsToWait(Client client) {
        return client.channel.equals(channel.id()) && channel.story().tellsToWait()
                && client.name.equals(Command.LATE_JOINER);
    }

    /** Whether it came after a confirmed {@code SetWaitingRoom}. That ends with its session, so an earlier client must still have been there. */
    private boolean meetsWaitingRoom(Client guest) {
        long at = Math.min(guest.informed, guest.joined);
        return history.effective(channel.id())
                .filter(command -> command.step() == Step.WAITING_ROOM && command.isConfirmed()
                        && command.locksOut(guest) && !history.mayBeLost(command))
                .anyMatch(command -> history.clients(channel.id())
                        .anyMatch(other -> other.joined < command.sent() && history.isServed(other, at)));
    }

    List<Finding> checkGuests() {
        long admitted = history.commands.stream()
                .filter(command -> command.channel().equals(channel.id()) && command.step() == Step.ADMIT)
                .mapToLong(Command::sent).min().orElse(History.NEVER);
        return history.clients(channel.id())
                .filter(client -> Math.min(client.informed, client.joined) < admitted
                        && (tellsToWait(client) || meetsWaitingRoom(client)))
                .map(client -> new Finding(Invariant.GUEST_LEARNS_NOTHING,
                        channel.id() + ": " + client + " got in at " + Math.min(client.informed, client.joined)
                                + " ms, unadmitted"))
                .toList();
    }

    /** Asks every node for the state that the story has changed, and judges the answers. */
    List<Finding> checkState() throws InterruptedException {
        List<Finding> found = new ArrayList<>();
        for (Step step : Stream.concat(channel.story().before().stream(), channel.story().during().stream())
                .filter(CommandJudge.STATEFUL::contains).toList()) {
            List<String> answers = new ArrayList<>();
            for (int node = 1; node <= cluster.size(); node++) {
                answers.add(read(step, node));
            }
            new CommandJudge(history).state(channel.id(), step, answers, history.now()).ifPresent(found::add);
        }
        return found;
    }

    private String read(Step step, int node) throws InterruptedException {
        Answer answer = cluster.await(call(node, switch (step) {
            case FILTER -> "Sora_20230628.ListForwardingFilters";
            case SET_STATE -> "Starling_20261227.GetChannelState";
            default -> MODERATION + "GetModeration";
        }, body()));
        return answer.status() != 200 ? answer.body() : Boolean.toString(answer.body().contains(switch (step) {
            case MUTE -> "\"muted\"";
            case BAN -> "\"enter\":false";
            case LOCK -> "\"locked\":true";
            default -> Command.SUBJECT;
        }));
    }

    private CompletableFuture<Answer> join(String name, Client.Kind kind, int node) {
        return cluster.join(new Client(channel.id(), name, kind, history.now()), node)
                .thenApply(joined -> new Answer(joined ? 200 : 400, ""));
    }

    private CompletableFuture<Answer> leave(Predicate<String> names) {
        cluster.leave(client -> client.channel.equals(channel.id()) && names.test(client.name));
        return CompletableFuture.completedFuture(new Answer(200, ""));
    }

    private CompletableFuture<Answer> call(int node, String target, ObjectNode body) {
        return cluster.call(node, target, body.toString());
    }

    private ObjectNode body() {
        return Testbed.JSON.createObjectNode().put("channel_id", channel.id());
    }
}
