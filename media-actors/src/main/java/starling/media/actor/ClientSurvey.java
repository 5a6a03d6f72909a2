package starling.media.actor;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import starling.core.health.ClientWords;
import starling.core.id.ConnectionId;
import starling.core.member.Member;
import starling.core.signaling.ClientWordsReader;
import starling.media.actor.command.ConnectionCommand;
import starling.media.port.Timers;

/**
 * Asks clients how it is for them: twice for what {@code getStats()} says, as the difference tells what happens.
 *
 * @param connections the way to their actors; false: there is none
 */
record ClientSurvey(BiPredicate<ConnectionId, ConnectionCommand> connections, Timers timers) {
    /** Of a large channel not all clients are disturbed: what is wrong for many is told by a few. */
    private static final int MAX_ASKED = 50;
    private static final Duration BETWEEN = Duration.ofSeconds(1);
    /** A client answers within a round trip, unless its line or its machine is in trouble. */
    private static final Duration ANSWER = Duration.ofSeconds(1);
    static final Answers NOBODY = new Answers(Map.of());

    /** Those of all who were asked. */
    record Answers(Map<ConnectionId, Optional<ClientWords>> known) {
        /** Empty: it was not asked, or has not answered. */
        Optional<ClientWords> of(ConnectionId client) {
            return known.getOrDefault(client, Optional.empty());
        }
    }

    /** Takes three seconds at most. */
    CompletionStage<Answers> ask(List<Member> members) {
        Map<ConnectionId, CompletableFuture<Optional<ClientWords>>> answers = new HashMap<>();
        members.stream().sorted(Comparator.comparing(member -> !member.role().sends())) // who sends can be to blame
                .limit(MAX_ASKED).forEach(member -> answers.put(member.connectionId(), ask(member.connectionId())));
        return CompletableFuture.allOf(answers.values().toArray(CompletableFuture[]::new))
                .thenApply(all -> new Answers(answers.entrySet().stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, answer -> answer.getValue().join()))));
    }

    /** Reports are large, so they are not read on the actor's thread that brings them. */
    private CompletableFuture<Optional<ClientWords>> ask(ConnectionId id) {
        return stats(id).thenCompose(first -> first.isEmpty()
                ? CompletableFuture.completedFuture(Optional.<ClientWords>empty())
                : CompletableFuture
                        .supplyAsync(() -> stats(id),
                                timers.delayed(BETWEEN))
                        .thenCompose(asked -> asked)
                        .thenApplyAsync(then -> then.map(second -> ClientWordsReader.read(first.get(), second)),
                                timers.background()))
                .exceptionally(silent -> Optional.empty());
    }

    /** Exceptionally if the client does not answer; empty: it is not asked such things. */
    private CompletableFuture<Optional<String>> stats(ConnectionId id) {
        CompletableFuture<Optional<String>> reply = new CompletableFuture<>();
        if (!connections.test(id, new ConnectionCommand.AskStats(reply))) {
            reply.complete(Optional.empty());
        }
        return timers.orTimeout(reply, ANSWER);
    }
}
