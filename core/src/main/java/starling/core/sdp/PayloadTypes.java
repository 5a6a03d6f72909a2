package starling.core.sdp;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import starling.core.media.Codec;
import starling.core.media.MediaKind;

/**
 * Gives each codec format of one connection its payload type and that of its RTX. Sections of a BUNDLE share one RTP
 * session, and browsers refuse a payload type that stands for two formats there (RFC 9143 section 9.1), so a pair once
 * given is never given to another format. The client's own and the standard formats have theirs from the start, so that
 * nobody's odd formats can use them up.
 */
final class PayloadTypes {
    /** Free ones of the dynamic range, then of the range RFC 3551 leaves unassigned; 64..95 would look like RTCP. */
    private static final int[][] RANGES = {{98, 108}, {110, 119}, {35, 61}};
    /** For RED of the usual Opus, and of the only other one that a connection can have. */
    private static final int RED = 63;
    private static final int OTHER_RED = 62;
    /** Of clients that only receive, as long as nobody's odd formats need others. */
    private static final Map<CodecFormat, Pair> STANDARD = Map.copyOf(new PayloadTypes().pairs);

    private Map<CodecFormat, Pair> pairs;
    private int range;
    private int next = RANGES[0][0];

    /** {@code rtx} is -1 for audio, which is sent without RTX. */
    record Pair(int media, int rtx) {}

    private PayloadTypes() {
        pairs = new HashMap<>();
        for (Codec codec : Codec.values()) {
            pairs.put(CodecFormat.standard(codec), usual(codec));
        }
    }

    /** @param own what the client sends: these get the usual numbers of their codecs */
    PayloadTypes(List<CodecFormat> own) {
        pairs = own.isEmpty() ? STANDARD : new HashMap<>();
        if (own.isEmpty()) {
            return;
        }
        own.forEach(format -> pairs.put(format, usual(format.codec())));
        for (Codec codec : Codec.values()) {
            CodecFormat standard = CodecFormat.standard(codec);
            if (!pairs.containsValue(usual(codec))) {
                pairs.put(standard, usual(codec));
            } else {
                of(standard);
            }
        }
    }

    /** With those that another node has given. */
    static PayloadTypes resume(List<NegotiationState.Format> given) {
        PayloadTypes types = new PayloadTypes();
        types.pairs.clear();
        given.forEach(one -> types.pairs.put(one.format(), new Pair(one.media(), one.rtx())));
        return types;
    }

    List<NegotiationState.Format> state() {
        return pairs.entrySet().stream()
                .map(one -> new NegotiationState.Format(one.getKey(), one.getValue().media(), one.getValue().rtx()))
                .sorted(Comparator.comparingInt(NegotiationState.Format::media)).toList();
    }

    /** The pair of a format, or empty if the numbers have run out. */
    Optional<Pair> of(CodecFormat format) {
        Pair known = pairs.get(format);
        if (known != null) {
            return Optional.of(known);
        }
        boolean withRtx = format.codec().kind() == MediaKind.VIDEO;
        int media = draw();
        int rtx = withRtx ? draw() : -1;
        if (media < 0 || withRtx && rtx < 0) {
            return Optional.empty();
        }
        Pair drawn = new Pair(media, rtx);
        pairs = pairs == STANDARD ? new HashMap<>(pairs) : pairs;
        pairs.put(format, drawn);
        return Optional.of(drawn);
    }

    /** The payload type of RED for that of Opus; 0 if an older node has given it to a codec. */
    int red(int opus) {
        int red = opus == usual(Codec.OPUS).media() ? RED : OTHER_RED;
        return isGiven(red) ? 0 : red;
    }

    private static Pair usual(Codec codec) {
        return switch (codec) {
            case OPUS -> new Pair(109, -1);
            case VP8 -> new Pair(120, 121);
            case VP9 -> new Pair(122, 123);
            case AV1 -> new Pair(124, 125);
            case H264 -> new Pair(126, 127);
            case H265 -> new Pair(96, 97);
        };
    }

    private int draw() {
        int number = next();
        while (number >= 0 && isGiven(number)) { // by another node
            number = next();
        }
        return number;
    }

    private boolean isGiven(int number) {
        return pairs.values().stream().anyMatch(pair -> pair.media() == number || pair.rtx() == number);
    }

    private int next() {
        while (range < RANGES.length) {
            if (next <= RANGES[range][1]) {
                return next++;
            }
            range++;
            next = range < RANGES.length ? RANGES[range][0] : 0;
        }
        return -1;
    }
}
