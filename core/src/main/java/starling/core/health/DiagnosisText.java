package starling.core.health;

import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import starling.core.media.MediaKind;

/** Says in a sentence or two what is wrong in a call: whose end it is, since when, and what the others notice. */
final class DiagnosisText {
    /** UTC, as everywhere in logs. */
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    /** Less is mostly repeated in time. */
    private static final int HEAVY_PERCENT = 15;

    private DiagnosisText() {}

    /**
     * @param who has caused it: a participant, or a node
     * @param first of the findings, with the figures of all
     */
    static String of(Trouble trouble, String who, People affected, List<Finding> findings, Finding first) {
        String since = " since " + TIME.format(first.since());
        boolean noticed = !affected.isNobody();
        String see = noticed ? " " + affected.who("sees", "see") : "";
        int lost = first.figure(ConnectionJudge.LOST_PERCENT);
        int kbps = first.figure(ConnectionJudge.KBPS);
        return switch (trouble) {
            case NODE_OVERLOADED -> "Node " + who + " is overloaded" + since
                    + ": it forwards late, or with less video. No client's network is the cause.";
            case CLIENT_SILENT -> "Nothing has come from " + who + since
                    + ", not even an answer: the browser stands still, or the line is cut."
                    + (noticed ? see + " the picture stand still." : "");
            case NOT_REACHED -> who + " has been on the way in" + since
                    + ", and no packet has found the node's media ports: a firewall is between them.";
            case RELAY_LOSS ->
                throw new IllegalArgumentException(trouble + ": of two nodes (expected: of a client or one)");
            case UPLINK_LOSS -> who + "'s line has lost " + lost + " % of what is sent from there" + since + "."
                    + (noticed
                            ? (isSound(findings)
                                    ? " " + affected.who("hears", "hear") + " gaps"
                                    : see + (lost < HEAVY_PERCENT ? " the picture falter" : " the picture stand still"))
                                    + ", and it is not their line."
                            : "")
                    + repair(first);
            case CLIENT_OVERLOADED ->
                who + "'s machine is overloaded" + since + ": it makes fewer and smaller pictures.";
            case NO_KEY_FRAME -> who + "'s browser has made no key frame" + since
                    + ", although it is asked for one: who needs one sees nothing, or a picture that stands still.";
            case B_FRAMES -> who + " has sent video with B-frames" + since
                    + ", which WebRTC receivers play jerkily or not at all: turn B-frames off in the encoder"
                    + " (OBS: B-frames 0; FFmpeg: -bf 0).";
            case CAMERA_ENDED -> first.figures().containsKey(ConnectionJudge.NEVER_SENT)
                    ? who + " has sent no picture" + since
                            + ", from the beginning: there is no camera, or the browser may not use it."
                    : who + "'s camera has sent nothing" + since
                            + ", while the line is fine: it is off, or was taken away."
                            + (noticed ? see + " the last picture." : "");
            case MICROPHONE_ENDED -> who + "'s microphone has sent nothing" + since
                    + ", while the line is fine: it is off, or was taken away."
                    + (noticed ? " " + affected.who("hears", "hear") + " nothing." : "");
            case ONE_WAY -> oneWay(who, findings, first, since);
            case UPLINK_THIN -> kbps == 0
                    ? who + "'s line has no room for a picture" + since + "." + (noticed ? see + " the last one." : "")
                    : who + "'s line takes no more than " + kbps + " kbit/s of the picture" + since + "."
                            + (noticed ? see + " it small, or jerky." : "");
            case DOWNLINK_LOSS -> lost + " % of what is sent to " + who + " has been lost" + since + ": " + who
                    + " sees the others " + (lost < HEAVY_PERCENT ? "falter" : "stand still") + ". It is " + who
                    + "'s line, not theirs." + repair(first);
            case DOWNLINK_THIN -> who + "'s line takes no more than " + kbps + " kbit/s" + since + ": " + who
                    + " gets smaller pictures of the others, or fewer.";
            case CODEC_REFUSED -> who + "'s browser cannot play what " + affected.who("sends", "send")
                    + ": it has refused the codec.";
            case HELD_BACK -> affected.who("gets", "get") + " no " + media(findings) + " of " + who + ": "
                    + reason(first) + ".";
            case MICROPHONE_MUTED -> who + "'s microphone has been muted" + since + ".";
            case UDP_BLOCKED -> who + "'s media has gone over TCP" + since
                    + ", where one lost packet holds up all behind it: the network there seems to let no UDP through.";
        };
    }

    /** @param to the node that loses it */
    static String of(RelayLoss loss, String to) {
        return loss.lostPercent() + " % of what node " + loss.from() + " sends to node " + to + " has been lost since "
                + TIME.format(loss.since())
                + ": who is connected to one sees those on the other stand still. It is the network between the nodes,"
                + " and nobody's own line.";
    }

    private static String repair(Finding first) {
        int recovered = first.figure(ConnectionJudge.AUDIO_RECOVERED_PERCENT);
        int depth = first.figure(ConnectionJudge.AUDIO_RED_DEPTH);
        if (recovered > 0) {
            return " The node recovers about " + recovered + " % of the lost audio.";
        }
        return depth == 0 ? "" : " To repair the audio, the node sends each packet " + (depth + 1) + " times (RED).";
    }

    private static String oneWay(String who, List<Finding> findings, Finding first, String since) {
        return first.other().isEmpty()
                ? who + " sends " + media(findings) + ", and none has arrived" + since + ", while all else does."
                : "No " + media(findings) + " arrives at " + who
                        + ", while all else does, although it is sent there: something on the way stops it.";
    }

    static String media(List<Finding> findings) {
        boolean sound = findings.stream()
                .anyMatch(finding -> finding.media().filter(MediaKind.AUDIO::equals).isPresent());
        boolean picture = findings.stream()
                .anyMatch(finding -> finding.media().filter(MediaKind.VIDEO::equals).isPresent());
        return sound && picture ? "sound and picture" : sound ? "sound" : "picture";
    }

    static boolean isSound(List<Finding> findings) {
        return findings.stream().allMatch(finding -> finding.media().filter(MediaKind.AUDIO::equals).isPresent());
    }

    private static String reason(Finding first) {
        if (first.figures().containsKey(Withheld.CHOICE.text())) {
            return "it was not chosen";
        }
        if (first.figures().containsKey(Withheld.MODERATION.text())) {
            return "the sender is muted for everybody, or has no right to send it";
        }
        if (first.figures().containsKey(Withheld.PAUSE.text())) {
            return "PauseRtpStream holds it back";
        }
        if (first.figures().containsKey(Withheld.FILTER.text())) {
            return "a forwarding filter holds it back";
        }
        return first.figures().containsKey(Withheld.SPOTLIGHT.text())
                ? "the spotlight shows others"
                : "it was asked for none";
    }
}
