package starling.partition.process;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.partition.system.Client;
import starling.partition.system.Command;
import starling.partition.system.Command.Step;
import starling.partition.system.CommandJudge;
import starling.partition.system.Finding;
import starling.partition.system.History;
import starling.partition.system.Scenario;
import starling.partition.system.Scenario.Layout;

/** Plays the story of one channel: joins its clients, and sends and records its commands. */
@NullMarked
record StoryPlayer(Scenario.Channel channel, NamespaceCluster cluster, ClusterProbe probe, Callers callers,
        History history) {
    private static final String GUEST = "guest";
    private static final String MODERATION = "Starling_20261226.";

    /** Joins the first clients, and plays the steps before the fault. */
    void begin(int home) throws InterruptedException {
        history.note(history.now(), channel.id(), channel.layout() + ", " + channel.window() + ", " + channel.story());
        int next = home % cluster.nodes() + 1;
        int third = (next + Math.floorMod(channel.id().hashCode(), cluster.nodes() - 2)) % cluster.nodes() + 1;
        Layout layout = channel.layout();
        if (layout == Layout.PEER_FIRST) {
            join("peer", Client.Kind.MOVABLE, next);
        }
        Client subject = new Client(channel.id(), Command.SUBJECT, Client.Kind.MOVABLE, history.now());
        if (channel.restricted() && !cluster.file(home).settings().getOrDefault("region", "").isEmpty()) {
            subject.forbiddenNodes = probe.nodes().filter(node -> node % 3 == (home + 1) % 3).boxed()
                    .collect(Collectors.toSet());
        }
        callers.join(subject, cluster.file(home));
        if (layout != Layout.PEER_FIRST) {
            join("peer", Client.Kind.MOVABLE, layout == Layout.ONE_NODE ? home : next);
        }
        join(GUEST, channel.guest(), layout == Layout.ONE_NODE || layout == Layout.GUEST_WITH_SUBJECT ? home : third);
        play(channel.story().before(), home);
    }

    void play(List<Step> steps, int via) throws InterruptedException {
        for (Step step : steps) {
            long sent = history.now();
            ClusterProbe.Answer answer = perform(step, via);
            Command command = new Command(channel.id(), step, via, sent, history.now(),
                    Command.outcomeOf(answer.status(), answer.body()), answer.body());
            history.commands.add(command);
            history.note(sent, channel.id(),
                    command + (answer.status() == 200 && step != Step.MOVE ? "" : " " + answer.body()));
        }
    }

    private ClusterProbe.Answer perform(Step step, int via) throws InterruptedException {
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
            case MOVE -> call(via, "Starling_20261225.MoveChannel", body().put("node_name", cluster.file(via).name()));
            case JOIN -> join(Command.LATE_JOINER, channel.late(), via);
            case REJOIN -> join(Command.SUBJECT, channel.late(), via);
            case SUBJECT_LEAVES -> leave(Command.SUBJECT::equals);
            case OTHERS_LEAVE -> leave(name -> !name.equals(Command.SUBJECT));
            case GUEST_RECONNECTS -> {
                leave(GUEST::equals);
                yield join(GUEST, channel.guest(), via);
            }
        };
    }

    /** Asks every node for the state that the story has changed, and judges the answers. */
    Stream<Finding> checkState() {
        return Stream.concat(channel.story().before().stream(), channel.story().during().stream())
                .filter(CommandJudge.STATEFUL::contains).flatMap(step -> new CommandJudge(history).state(channel.id(),
                        step, probe.nodes().mapToObj(node -> read(step, node)).toList(), history.now()).stream());
    }

    private String read(Step step, int node) {
        ClusterProbe.Answer answer = call(node, switch (step) {
            case FILTER -> "Sora_20230628.ListForwardingFilters";
            case SET_STATE -> "Starling_20261227.GetChannelState";
            default -> MODERATION + "GetModeration";
        }, body());
        return answer.status() != 200 ? answer.body() : Boolean.toString(answer.body().contains(switch (step) {
            case MUTE -> "\"muted\"";
            case BAN -> "\"enter\":false";
            case LOCK -> "\"locked\":true";
            default -> Command.SUBJECT;
        }));
    }

    private ClusterProbe.Answer join(String name, Client.Kind kind, int node) throws InterruptedException {
        boolean joined = callers.join(new Client(channel.id(), name, kind, history.now()), cluster.file(node));
        return new ClusterProbe.Answer(joined ? 200 : 400, "");
    }

    private ClusterProbe.Answer leave(Predicate<String> names) {
        callers.leave(client -> client.channel.equals(channel.id()) && names.test(client.name));
        return new ClusterProbe.Answer(200, "");
    }

    private ClusterProbe.Answer call(int node, String target, ObjectNode body) {
        return probe.call(node, target, body.toString());
    }

    private ObjectNode body() {
        return ClusterProbe.JSON.createObjectNode().put("channel_id", channel.id());
    }
}
