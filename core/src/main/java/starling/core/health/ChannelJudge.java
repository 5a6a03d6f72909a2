package starling.core.health;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import starling.core.id.ConnectionId;
import starling.core.media.MediaKind;

/**
 * Puts together what is wrong at the connections of a channel: who has caused it, and who only notices it. The worst comes first, and one cause is
 * said once. Pure.
 */
public final class ChannelJudge {
    /** Who is to blame for these is not who has found them. */
    private static final Set<Trouble> OF_OTHERS = EnumSet.of(Trouble.NO_KEY_FRAME, Trouble.HELD_BACK);
    /** A machine that is too busy loses packets, sends late and seldom, and takes little. */
    private static final Set<Trouble> OF_BUSY_MACHINES = EnumSet.of(Trouble.UPLINK_THIN, Trouble.UPLINK_LOSS,
            Trouble.DOWNLINK_LOSS, Trouble.DOWNLINK_THIN);

    /** The node knows these from its settings and the negotiation, so its overload cannot explain them. */
    private static final Set<Trouble> NOT_MEASURED = EnumSet.of(Trouble.HELD_BACK, Trouble.CODEC_REFUSED);

    /** @param apart what keeps it from being said in one sentence with others of its kind */
    private record Cause(Trouble trouble, ConnectionId culprit, String apart) {
        Cause(Trouble trouble, ConnectionId culprit) {
            this(trouble, culprit, "");
        }
    }

    private final Map<ConnectionId, Participant> participants;
    private final int others;

    private ChannelJudge(List<Participant> all, int others) {
        this.others = others;
        this.participants = all.stream()
                .collect(
                        Collectors.toMap(Participant::connection, one -> one, (one, again) -> one, LinkedHashMap::new));
    }

    /**
     * @param others who are in the channel, too, and of whom there is nothing to say
     * @param relay by the name of the node that loses it, what other nodes send there
     * @return empty: nothing is wrong
     */
    public static List<Diagnosis> judge(List<Participant> participants, int others,
            Map<String, List<RelayLoss>> relay) {
        ChannelJudge judge = new ChannelJudge(participants, others);
        List<Diagnosis> all = judge.judge();
        relay.forEach((node, losses) -> losses.forEach(loss -> judge.between(loss, node).ifPresent(all::add)));
        all.sort(Comparator.comparing(Diagnosis::isUsual).thenComparing(Diagnosis::trouble)
                .thenComparing(Diagnosis::since));
        return all;
    }

    /** Only where somebody there would get something of somebody here. */
    private Optional<Diagnosis> between(RelayLoss loss, String node) {
        boolean sent = participants.values().stream().anyMatch(one -> one.node().equals(loss.from()));
        List<Participant> affected = participants.values().stream()
                .filter(one -> one.node().equals(node) && one.receives()).toList();
        return sent && !affected.isEmpty()
                ? Optional.of(new Diagnosis(Trouble.RELAY_LOSS, Optional.empty(), loss.from(), affected, loss.since(),
                        Map.of(ConnectionJudge.LOST_PERCENT, loss.lostPercent()), DiagnosisText.of(loss, node)))
                : Optional.empty();
    }

    private List<Diagnosis> judge() {
        Map<Cause, List<Finding>> causes = new LinkedHashMap<>();
        Map<String, List<Finding>> busyNodes = new HashMap<>();
        for (Participant participant : participants.values()) {
            for (Finding finding : participant.findings()) {
                if (finding.trouble() == Trouble.NODE_OVERLOADED) {
                    busyNodes.computeIfAbsent(participant.node(), node -> new ArrayList<>()).add(finding);
                } else {
                    causes.computeIfAbsent(new Cause(finding.trouble(), culprit(finding), apart(participant, finding)),
                            c -> new ArrayList<>())
                            .add(finding);
                }
            }
        }
        Set<Cause> explained = explained(causes.keySet());
        List<Diagnosis> all = new ArrayList<>();
        busyNodes.forEach((node, findings) -> all.add(ofNode(node, findings)));
        causes.forEach((cause, findings) -> {
            Participant culprit = participants.get(cause.culprit());
            if (culprit != null && !explained.contains(cause)
                    && (NOT_MEASURED.contains(cause.trouble())
                            || !isMostly(culprit.node(), busyNodes.getOrDefault(culprit.node(), List.of()).size()))) {
                all.add(of(cause.trouble(), culprit, findings));
            }
        });
        return all;
    }

    /** Where one loop of a node is late, what is wrong on the others has its own causes. */
    private boolean isMostly(String node, int late) {
        return late > 0 && 2L * late >= participants.values().stream().filter(one -> one.node().equals(node)).count();
    }

    private static ConnectionId culprit(Finding finding) {
        return OF_OTHERS.contains(finding.trouble())
                ? finding.other().orElse(finding.connection())
                : finding.connection();
    }

    /** One has left out somebody's sound, another one his picture, and a filter keeps both from a third. */
    private static String apart(Participant at, Finding finding) {
        if (finding.isFor(Withheld.CHOICE)) {
            return DiagnosisText.media(at.findings().stream()
                    .filter(each -> each.other().equals(finding.other()) && each.isFor(Withheld.CHOICE)).toList());
        }
        return finding.isFor(Withheld.MODERATION) ? Withheld.MODERATION.text() : "";
    }

    /** Who does not take a track notices nothing of what is wrong with it. Of who leaves out more than is told, it is not known. */
    private static boolean leavesOut(Participant receiver, Participant sender, List<Finding> wrong) {
        Optional<MediaKind> kind = Optional.of(DiagnosisText.isSound(wrong) ? MediaKind.AUDIO : MediaKind.VIDEO);
        boolean cut = receiver.findings().size() >= Finding.MAX_TOLD;
        return receiver.findings().stream().filter(finding -> finding.isFor(Withheld.CHOICE)).anyMatch(
                finding -> cut
                        || finding.other().equals(Optional.of(sender.connection())) && finding.media().equals(kind));
    }

    /** Consequences of something else at the same end. */
    private static Set<Cause> explained(Set<Cause> causes) {
        Set<Cause> explained = new HashSet<>();
        for (Cause cause : causes) {
            boolean silent = cause.trouble() != Trouble.CLIENT_SILENT
                    && causes.contains(new Cause(Trouble.CLIENT_SILENT, cause.culprit()));
            boolean busy = OF_BUSY_MACHINES.contains(cause.trouble())
                    && causes.contains(new Cause(Trouble.CLIENT_OVERLOADED, cause.culprit()));
            boolean ended = cause.trouble() == Trouble.NO_KEY_FRAME
                    && (causes.contains(new Cause(Trouble.CAMERA_ENDED, cause.culprit()))
                            || causes.contains(new Cause(Trouble.UPLINK_LOSS, cause.culprit())));
            if (silent || busy || ended) {
                explained.add(cause);
            }
        }
        return explained;
    }

    private Diagnosis ofNode(String node, List<Finding> findings) {
        List<Participant> affected = participants.values().stream().filter(one -> one.node().equals(node)).toList();
        Finding first = first(findings);
        return new Diagnosis(Trouble.NODE_OVERLOADED, Optional.empty(), node, affected, first.since(), first.figures(),
                DiagnosisText.of(Trouble.NODE_OVERLOADED, node, new People(affected, 0), findings, first));
    }

    private Diagnosis of(Trouble trouble, Participant culprit, List<Finding> findings) {
        Finding first = first(findings);
        People affected = switch (trouble) {
            case HELD_BACK -> people(findings.stream().map(Finding::connection));
            case CODEC_REFUSED, ONE_WAY -> people(findings.stream().flatMap(finding -> finding.other().stream()));
            case DOWNLINK_LOSS, DOWNLINK_THIN, UDP_BLOCKED, NOT_REACHED -> People.NOBODY;
            default ->
                new People(participants.values().stream()
                        .filter(one -> one.receives() && !one.connection().equals(culprit.connection()))
                        .filter(one -> !leavesOut(one, culprit, findings)).toList(),
                        others);
        };
        return new Diagnosis(trouble, Optional.of(culprit), culprit.node(), affected.known(), first.since(),
                first.figures(), DiagnosisText.of(trouble, culprit.called(), affected, findings, first));
    }

    private People people(Stream<ConnectionId> ids) {
        return new People(ids.distinct().filter(participants::containsKey).map(participants::get).toList(), 0);
    }

    /** The earliest, with the worst figures. */
    private static Finding first(List<Finding> findings) {
        return findings.stream().sorted(Comparator.comparing(Finding::since)).reduce(Finding::and).orElseThrow();
    }
}
