package starling.core.health;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import starling.core.allocation.PictureReason;
import starling.core.id.ConnectionId;
import starling.core.media.MediaKind;
import starling.core.media.TrackKey;

/**
 * Finds what is wrong at one connection, by what it sent and got. Losses count where they happen, so that nobody is accused of another one's line. Pure.
 */
public final class ConnectionJudge {
    /** Names of the figures. */
    public static final String LOST_PERCENT = "lost_percent";
    public static final String KBPS = "kbps";
    public static final String ROUND_TRIP_MS = "round_trip_ms";

    /** Only where audio is repaired: the share of a sender's lost audio that the node recovers, and the RED blocks that a receiver gets. */
    static final String AUDIO_RECOVERED_PERCENT = "audio_recovered_percent";
    static final String AUDIO_RED_DEPTH = "audio_red_depth";
    /** Nothing has come since the beginning. */
    static final String NEVER_SENT = "never_sent";

    /** ICE says something more often than this, whoever is silent otherwise. */
    private static final int SILENT_SECONDS = 5;
    /** What is looked at to tell how it is now. */
    private static final int LATELY = 6;
    /** As much as a picture does not survive without being seen to. */
    private static final int LOSSY_PERCENT = 4;
    private static final int STOPPED_SECONDS = 2;
    private static final int MUTED_SECONDS = 3;
    private static final int MOSTLY_PERCENT = 50;
    /** The first seconds tell little: estimates begin low, and pictures with a key frame. */
    private static final int YOUNG_SECONDS = 8;
    private static final int ALL_PERCENT = 100;
    private static final int MINUTE = 60;
    /** No other traffic on a line delays so much for long. */
    private static final int QUEUE_MILLIS = 80;
    /** No camera looks good with less. */
    private static final int POOR_KBPS = 400;
    /** Two thirds. */
    private static final int MORE = 2;
    private static final int LESS = 3;
    /** By then a client has left a way for a better one. */
    private static final int SETTLED_SECONDS = 4;
    /** So long a client may take until it finds the node: it tries several ways one after the other. */
    private static final int ARRIVING_SECONDS = 5;

    private final Witness witness;
    private final Instant now;
    private final List<Finding> found = new ArrayList<>();

    private ConnectionJudge(Witness witness, Instant now) {
        this.witness = witness;
        this.now = now;
    }

    /** @param now when all of this was so */
    public static List<Finding> judge(Witness witness, Instant now) {
        ConnectionJudge judge = new ConnectionJudge(witness, now);
        if (witness.flows().isPresent()) {
            judge.judge(witness.flows().get());
        } else if (witness.seconds() >= ARRIVING_SECONDS) {
            judge.find(Trouble.NOT_REACHED, witness.seconds(), Map.of());
        }
        return judge.found;
    }

    private void judge(FlowHistory<TrackKey> flows) {
        Flow line = new Flow(flows.line());
        int silent = line.strictlySince(stretch -> !stretch.has(LineState.HEARD));
        if (silent >= SILENT_SECONDS) {
            find(Trouble.CLIENT_SILENT, silent, Map.of());
            return;
        }
        if (line.share(LATELY, stretch -> stretch.has(LineState.NODE_LATE)) >= MOSTLY_PERCENT) {
            find(Trouble.NODE_OVERLOADED, line.since(stretch -> stretch.has(LineState.NODE_LATE)), Map.of());
            judgeWithheld(flows);
            return;
        }
        judgeMachine(flows);
        flows.flows().forEach((track, stretches) -> {
            Flow flow = new Flow(stretches);
            if (flow.isThere() && track.connection().equals(witness.connection())) {
                judgeSent(track.kind(), flow, line);
            } else if (flow.isThere()) {
                judgeReceived(track, flow);
            }
        });
        boolean poor = judgeLine(line);
        if (!poor) {
            flows.flows().forEach(this::judgeOneWay);
        }
        judgeWithheld(flows);
    }

    private void judgeWithheld(FlowHistory<TrackKey> flows) {
        witness.withheld().forEach((track, kept) -> {
            int since = new Flow(flows.flows().getOrDefault(track, List.of())).since(stretch -> stretch.kbps() == 0);
            find(kept.why() == Withheld.CODEC ? Trouble.CODEC_REFUSED : Trouble.HELD_BACK,
                    Optional.of(track.connection()), Optional.of(track.kind()), since < 0 ? kept.seconds() : since,
                    Map.of(kept.why().text(), 1));
        });
    }

    /** @return whether what goes to the client suffers */
    private boolean judgeLine(Flow line) {
        int lost = line.mean(LATELY, Stretch::lostPercent);
        int thin = line.since(stretch -> stretch.has(LineState.THIN));
        Map<String, Integer> figures = Map.of(LOST_PERCENT, lost, KBPS, line.mean(LATELY, Stretch::kbps), ROUND_TRIP_MS,
                line.mean(LATELY, Stretch::rate));
        boolean isThin = thin >= patience(line.mean(LATELY, Stretch::kbps)) && line.age() >= YOUNG_SECONDS;
        if (isThin && (lost < LOSSY_PERCENT || isQueueing(line))) {
            find(Trouble.DOWNLINK_THIN, thin, figures);
        } else if (lost >= LOSSY_PERCENT) {
            find(Trouble.DOWNLINK_LOSS, line.since(stretch -> stretch.lostPercent() >= LOSSY_PERCENT / 2),
                    with(figures, AUDIO_RED_DEPTH, line.mean(1, LineState::redDepth)));
        }
        int overTcp = line.since(stretch -> stretch.has(LineState.TCP));
        if (overTcp >= SETTLED_SECONDS) {
            find(Trouble.UDP_BLOCKED, overTcp, figures);
        }
        return isThin || lost >= LOSSY_PERCENT;
    }

    /** With how long a thin line counts: estimates begin low, and what carries a picture may carry more in a moment. */
    private static int patience(int kbps) {
        return kbps < POOR_KBPS ? STOPPED_SECONDS : YOUNG_SECONDS + YOUNG_SECONDS;
    }

    /** What a line cannot take waits before it, until there is no more room: other losses delay nothing. */
    private static boolean isQueueing(Flow line) {
        int before = line.mean(MINUTE, LATELY + LATELY, Stretch::rate);
        return line.mean(LATELY, Stretch::rate) >= before + QUEUE_MILLIS;
    }

    /** A machine that is too busy makes less sound than there is, and fewer pictures, and loses nothing on the way. */
    private void judgeMachine(FlowHistory<TrackKey> flows) {
        Flow sound = sent(flows, MediaKind.AUDIO);
        Flow picture = sent(flows, MediaKind.VIDEO);
        int loudness = sound.mean(LATELY, Stretch::rate);
        boolean loses = sound.mean(LATELY, Stretch::lostPercent) >= LOSSY_PERCENT;
        boolean paused = wasPaused(sound) || wasPaused(picture);
        if (loudness > 0 && !loses && !paused && isLess(sound, Stretch::kbps) && isLess(picture, Stretch::rate)) {
            int usual = sound.mean(MINUTE, LATELY + LATELY, Stretch::kbps);
            find(Trouble.CLIENT_OVERLOADED, sound.since(stretch -> LESS * stretch.kbps() < MORE * usual),
                    Map.of(KBPS, picture.mean(LATELY, Stretch::kbps)));
        }
    }

    private Flow sent(FlowHistory<TrackKey> flows, MediaKind kind) {
        return new Flow(flows.flows().getOrDefault(new TrackKey(witness.connection(), kind), List.of()));
    }

    /** Then what is missing of it is the node's doing. */
    private static boolean wasPaused(Flow flow) {
        return flow.share(LATELY, stretch -> stretch.has(SentState.PAUSED)) > 0;
    }

    private static int sinceUnpaused(Flow flow, Predicate<Stretch> holds) {
        return flow.since(holds.and(stretch -> !stretch.has(SentState.PAUSED)));
    }

    /** Than two thirds of what it was, and more than nothing. */
    private static boolean isLess(Flow flow, ToIntFunction<Stretch> value) {
        int now = flow.mean(LATELY, value);
        return now > 0 && LESS * now < MORE * flow.mean(MINUTE, LATELY + LATELY, value);
    }

    private void judgeSent(MediaKind kind, Flow flow, Flow line) {
        if (wasPaused(flow)) {
            return;
        }
        Optional<ClientWords.Sent> told = witness.words().map(words -> words.sent().get(kind));
        int stopped = sinceUnpaused(flow, stretch -> stretch.kbps() == 0);
        boolean unwatched = kind == MediaKind.VIDEO && flow.share(LATELY, s -> s.has(SentState.UNWATCHED)) > 0;
        if (stopped >= STOPPED_SECONDS && !unwatched) {
            if (kind == MediaKind.VIDEO && isQueueing(line)) { // browsers pause a picture for which there is no room
                find(Trouble.UPLINK_THIN, stopped, Map.of(KBPS, 0));
                return;
            }
            boolean neverSent = flow.since(stretch -> stretch.kbps() == 0) >= flow.age();
            boolean underWay = told.filter(words -> words.packets() > 0).isPresent();
            find(underWay
                    ? Trouble.ONE_WAY
                    : kind == MediaKind.AUDIO ? Trouble.MICROPHONE_ENDED : Trouble.CAMERA_ENDED, Optional.empty(),
                    Optional.of(kind), stopped, neverSent ? Map.of(NEVER_SENT, 1) : Map.of());
            return;
        }
        int lost = flow.mean(LATELY, Stretch::lostPercent);
        if (lost >= LOSSY_PERCENT) {
            Predicate<Stretch> isLossy = stretch -> stretch.lostPercent() >= LOSSY_PERCENT / 2;
            find(isQueueing(line) ? Trouble.UPLINK_THIN : Trouble.UPLINK_LOSS, Optional.empty(), Optional.of(kind),
                    flow.since(isLossy), with(Map.of(LOST_PERCENT, lost, KBPS, flow.mean(LATELY, Stretch::kbps)),
                            AUDIO_RECOVERED_PERCENT, flow.mean(LATELY / 2, SentState::recoveredPercent)));
        }
        if (kind == MediaKind.AUDIO) {
            int muted = sinceUnpaused(flow, stretch -> stretch.rate() == 0);
            if (muted >= MUTED_SECONDS) {
                find(Trouble.MICROPHONE_MUTED, Optional.empty(), Optional.of(kind), muted, Map.of());
            }
            return;
        }
        int reordered = flow.strictlySince(stretch -> stretch.has(SentState.B_FRAMES));
        if (reordered > 0) {
            find(Trouble.B_FRAMES, Optional.empty(), Optional.of(kind), reordered, Map.of());
        }
        int lacks = flow.since(stretch -> stretch.has(SentState.NO_KEY_FRAME));
        if (lacks >= STOPPED_SECONDS && lost < LOSSY_PERCENT) {
            find(Trouble.NO_KEY_FRAME, lacks, Map.of());
        }
        judgeLimit(flow, told.map(ClientWords.Sent::limit).orElse(""));
    }

    /** Why the sender's picture is smaller than it could be, in its browser's own words. */
    private void judgeLimit(Flow flow, String limit) {
        int kbps = flow.mean(LATELY, Stretch::kbps);
        int since = sinceUnpaused(flow, stretch -> stretch.kbps() <= kbps + kbps / 2);
        if (limit.equals("cpu")) {
            find(Trouble.CLIENT_OVERLOADED, since, Map.of(KBPS, kbps));
        } else if (limit.equals("bandwidth") && flow.age() >= YOUNG_SECONDS && since >= patience(kbps)
                && flow.share(LATELY, stretch -> stretch.has(SentState.LIMITED)) < MOSTLY_PERCENT) {
            find(Trouble.UPLINK_THIN, since, Map.of(KBPS, kbps));
        }
    }

    /** It is sent all the time, and nothing arrives. */
    private void judgeOneWay(TrackKey track, List<Stretch> stretches) {
        Optional<ClientWords.Received> told = witness.words().map(words -> words.received().get(track));
        if (told.filter(ClientWords.Received::isSilent).isPresent() && !witness.withheld().containsKey(track)
                && new Flow(stretches).share(LATELY, stretch -> stretch.kbps() > 0) == ALL_PERCENT) {
            find(Trouble.ONE_WAY, Optional.of(track.connection()), Optional.of(track.kind()),
                    (int) TimeUnit.MILLISECONDS.toSeconds(Math.max(0, told.get().silentMillis())), Map.of());
        }
    }

    private void judgeReceived(TrackKey track, Flow flow) {
        int waits = flow.since(
                stretch -> ReceivedState.reason(stretch) == PictureReason.WAITING_FOR_KEY_FRAME && stretch.kbps() == 0);
        if (track.kind() == MediaKind.VIDEO && waits > STOPPED_SECONDS) {
            find(Trouble.NO_KEY_FRAME, Optional.of(track.connection()), Optional.of(track.kind()), waits, Map.of());
        }
    }

    private static Map<String, Integer> with(Map<String, Integer> figures, String name, int unlessZero) {
        Map<String, Integer> all = new HashMap<>(figures);
        if (unlessZero > 0) {
            all.put(name, unlessZero);
        }
        return all;
    }

    private void find(Trouble trouble, int ago, Map<String, Integer> figures) {
        find(trouble, Optional.empty(), Optional.empty(), ago, figures);
    }

    private void find(Trouble trouble, Optional<ConnectionId> other, Optional<MediaKind> media, int ago,
            Map<String, Integer> figures) {
        found.add(new Finding(trouble, witness.connection(), other, media, now.minusSeconds(Math.max(0, ago)),
                Optional.empty(), figures));
    }
}
