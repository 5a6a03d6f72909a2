package starling.core.sctp;

import static starling.core.sctp.StateChecks.range;
import static starling.core.sctp.StateChecks.that;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The streams of an association that is about to go on from a state, once that is known to fit them and the limits here. */
final class ResumedStreams {
    private final Map<Integer, SctpStream> byId = new HashMap<>();

    /** @throws IllegalArgumentException if it does not fit; nothing has changed then */
    ResumedStreams(SctpState state, List<SctpStream> streams, SctpLimits limits) {
        that(streams.stream().map(SctpStream::id).toList()
                .equals(state.streams().stream().map(SctpState.Stream::id).toList()), "the same streams");
        streams.forEach(stream -> that(byId.put(stream.id(), stream) == null, "each stream once"));
        that(Stream.of(state.resets().waiting().stream(), state.resets().requested().stream(),
                state.sending().waiting().stream().map(SendingState.Message::stream)).flatMap(ids -> ids)
                .allMatch(byId::containsKey), "known streams");
        check(state.sending(), limits);
        check(state.receiving(), limits);
        for (int i = 0; i < streams.size(); i++) {
            streams.get(i).resume(state.streams().get(i));
        }
    }

    private static void check(SendingState state, SctpLimits limits) {
        long held = 0;
        for (SendingState.Message message : Stream
                .concat(state.begun().stream().map(SendingState.Begun::message), state.waiting().stream()).toList()) {
            range("message", message.bytes().length, 1, limits.messageBytes());
            held += message.bytes().length + OutgoingMessage.OVERHEAD_BYTES;
        }
        range("bytes to send", held, 0, 2L * limits.waitingBytes() + limits.reliableBytes());
    }

    private static void check(ReceivingState state, SctpLimits limits) {
        state.unfinished().forEach(begun -> range("unfinished", begun.bytes().length, 0, limits.messageBytes()));
        range("bytes behind a gap", state.fragments().stream().mapToLong(one -> one.payload().length).sum(), 0,
                IncomingData.WINDOW_BYTES);
    }

    /** One that its owner has closed and forgotten may still have chunks that are not acknowledged. */
    SctpStream get(int id) {
        return byId.computeIfAbsent(id, forgotten -> new SctpStream(forgotten, false));
    }
}
