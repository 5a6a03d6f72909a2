package starling.partition.system;

import static starling.partition.system.Command.Step.ADMIT;
import static starling.partition.system.Command.Step.BAN;
import static starling.partition.system.Command.Step.DISCONNECT;
import static starling.partition.system.Command.Step.DISCONNECT_CHANNEL;
import static starling.partition.system.Command.Step.FILTER;
import static starling.partition.system.Command.Step.GUEST_RECONNECTS;
import static starling.partition.system.Command.Step.JOIN;
import static starling.partition.system.Command.Step.KICK;
import static starling.partition.system.Command.Step.KNOCK;
import static starling.partition.system.Command.Step.LOCK;
import static starling.partition.system.Command.Step.MOVE;
import static starling.partition.system.Command.Step.MUTE;
import static starling.partition.system.Command.Step.OTHERS_LEAVE;
import static starling.partition.system.Command.Step.REJOIN;
import static starling.partition.system.Command.Step.SET_STATE;
import static starling.partition.system.Command.Step.START_RECORDING;
import static starling.partition.system.Command.Step.STOP_RECORDING;
import static starling.partition.system.Command.Step.SUBJECT_LEAVES;
import static starling.partition.system.Command.Step.TERMINATE;
import static starling.partition.system.Command.Step.UNMUTE;
import static starling.partition.system.Command.Step.WAITING_ROOM;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** What happens in one channel: before the fault, in the chosen {@link Window}, and after the repair. */
@NullMarked
public record Story(List<Command.Step> before, List<Command.Step> during, List<Command.Step> after) {
    /** The session of this story has a connection limit, which its first clients reach. */
    static final Story LIMITED = new Story(List.of(), List.of(JOIN, JOIN), List.of());
    /** These end connections. */
    static final List<Story> ENDING = Stream.of(DISCONNECT_CHANNEL, DISCONNECT_CHANNEL, TERMINATE, DISCONNECT, KICK)
            .map(step -> new Story(List.of(), List.of(step), List.of())).toList();
    static final List<Story> OTHERS = List.of(LIMITED,
            new Story(List.of(), List.of(BAN, REJOIN), List.of(REJOIN)),
            new Story(List.of(SET_STATE, MUTE, UNMUTE), List.of(JOIN, BAN), List.of(REJOIN)),
            new Story(List.of(), List.of(MUTE), List.of(REJOIN)),
            new Story(List.of(MUTE), List.of(UNMUTE), List.of()),
            new Story(List.of(), List.of(LOCK, JOIN), List.of(JOIN)),
            new Story(List.of(LOCK, MUTE), List.of(JOIN), List.of(JOIN)),
            new Story(List.of(), List.of(FILTER), List.of(JOIN)),
            new Story(List.of(FILTER), List.of(SET_STATE, SET_STATE), List.of()),
            new Story(List.of(START_RECORDING), List.of(MUTE), List.of()),
            new Story(List.of(START_RECORDING), List.of(STOP_RECORDING), List.of()),
            new Story(List.of(MUTE), List.of(MOVE), List.of()),
            new Story(List.of(), List.of(SUBJECT_LEAVES), List.of(REJOIN)),
            new Story(List.of(START_RECORDING, OTHERS_LEAVE), List.of(SET_STATE), List.of(JOIN)),
            new Story(List.of(SET_STATE), List.of(GUEST_RECONNECTS), List.of()));

    /** Only the simulation plays these. Without {@code WAITING_ROOM}, the auth webhook tells the guests to wait. */
    static final List<Story> WAITING = List.of(
            new Story(List.of(), List.of(WAITING_ROOM, KNOCK), List.of(KNOCK)),
            new Story(List.of(KNOCK), List.of(KNOCK), List.of(KNOCK, ADMIT)),
            new Story(List.of(SET_STATE, KNOCK), List.of(ADMIT), List.of()));

    /** Whether the auth webhook tells late joiners to wait. */
    boolean tellsToWait() {
        List<Command.Step> steps = Stream.of(before, during, after).flatMap(List::stream).toList();
        return steps.contains(KNOCK) && !steps.contains(WAITING_ROOM);
    }

    /** One of {@link #ENDING} as it is, called again as the manual advises, and followed by a client that begins the next session. */
    List<Story> variants() {
        Command.Step end = during.get(0);
        return List.of(this, new Story(before, List.of(end, end), after), new Story(before, List.of(end, JOIN), after));
    }

    public boolean isLimited() {
        return equals(LIMITED);
    }

    @Override
    public String toString() {
        return (isLimited() ? "full session, " : "") + "before " + before + ", during " + during + ", after " + after;
    }
}
