package starling.core.sdp;

import java.util.List;
import java.util.Locale;
import starling.core.datachannel.DataChannels;
import starling.core.media.Codec;
import starling.core.media.HeaderExtension;

/** A section of a client's SDP and the questions asked about it. Payload types may come in any order. */
final class ClientSection {
    private static final long MAX_SSRC = 0xFFFFFFFFL;
    private static final int USUAL_MESSAGE_BYTES = 65_536;
    private final SdpSection section;

    ClientSection(SdpSection section) {
        this.section = section;
    }

    /** Of an answer. */
    boolean isAccepted() {
        return section.port() != 0;
    }

    /** Of an offer, where port 0 may also stand for a section that is to have no transport of its own (RFC 9143 section 6). */
    boolean isOffered() {
        return section.port() != 0 || section.attributes().has("bundle-only");
    }

    /** RFC 8841 section 5; a client that does not say means the usual one. */
    int sctpPort() {
        int port = section.attributes().first("sctp-port").map(text -> Decimal.parse(text.strip(), 65_535)).orElse(-1);
        return port > 0 ? port : DataChannels.LOCAL_PORT;
    }

    /** The largest message the client takes by data channel (RFC 8841 section 6); it says 0 if it takes any. */
    int maxMessageBytes() {
        int bytes = section.attributes().first("max-message-size")
                .map(text -> Decimal.parseBound(text.strip(), Integer.MAX_VALUE)).orElse(-1);
        if (bytes < 0) {
            return USUAL_MESSAGE_BYTES;
        }
        return bytes == 0 ? Integer.MAX_VALUE : bytes;
    }

    /** Whether the client will send here; a section without a direction is {@code sendrecv} (RFC 8866 section 6.7). */
    boolean sends() {
        return !section.attributes().has("recvonly") && !section.attributes().has("inactive");
    }

    boolean receives() {
        return !section.attributes().has("sendonly") && !section.attributes().has("inactive");
    }

    /** The payload type of a codec: the offered one if it is there, else the client's own; -1 if it does not take it. */
    int payloadType(Codec codec, int offered) {
        int found = -1;
        for (String map : section.attributes().all("rtpmap")) {
            int space = map.indexOf(' ');
            String format = space < 0 ? map : map.substring(0, space);
            boolean same = space >= 0 && isOf(map.substring(space + 1).strip(), codec);
            int payloadType = Decimal.parse(format, 127);
            if (same && payloadType >= 0 && section.formats().contains(format)
                    && (found < 0 || payloadType == offered)) {
                found = payloadType;
            }
        }
        return found;
    }

    /** Whether an {@code a=rtpmap} names the codec, with whatever number of channels. */
    static boolean isOf(String encoding, Codec codec) {
        String name = codec.encodingName() + "/" + codec.clockRate() + "/";
        return (encoding + "/").toLowerCase(Locale.ROOT).startsWith(name.toLowerCase(Locale.ROOT));
    }

    /** The payload type of the RTX that repairs another one (RFC 4588 section 8.6), or -1. */
    int rtxPayloadType(int repaired) {
        for (String parameters : section.attributes().all("fmtp")) {
            String[] words = Words.split(parameters, 2);
            if (words.length == 2 && comparable(words[1]).contains(";apt=" + repaired + ";")
                    && section.formats().contains(words[0])) {
                return Decimal.parse(words[0], 127);
            }
        }
        return -1;
    }

    /** The payload type of RED (RFC 2198) that carries this one of Opus; 0 if there is none. */
    int redPayloadType(int opus) {
        for (String map : section.attributes().all("rtpmap")) {
            String[] words = Words.split(map, 2);
            if (words.length == 2 && words[1].strip().equalsIgnoreCase("red/48000/2")
                    && section.formats().contains(words[0])
                    && section.attributes().all("fmtp").contains(words[0] + " " + opus + "/" + opus)) {
                return Math.max(0, Decimal.parse(words[0], 127));
            }
        }
        return 0;
    }

    /** Those of an {@code a=fmtp} in a form in which each is found by {@code ";name=value;"}. */
    static String comparable(String parameters) {
        return ";" + parameters.replace(" ", "").toLowerCase(Locale.ROOT) + ";";
    }

    /** Whether a kind of feedback was accepted for a payload type (RFC 4585 section 4.2). */
    boolean hasFeedback(int payloadType, String feedback) {
        List<String> accepted = section.attributes().all("rtcp-fb");
        return accepted.contains(payloadType + " " + feedback) || accepted.contains("* " + feedback);
    }

    /** The accepted header extensions that kept their number (RFC 8285 section 6), as bits. */
    int extensionBits() {
        int bits = 0;
        for (String map : section.attributes().all("extmap")) {
            String[] words = Words.split(map, 3);
            int slash = words[0].indexOf('/');
            int id = Decimal.parse(slash < 0 ? words[0] : words[0].substring(0, slash), 255);
            for (HeaderExtension extension : HeaderExtension.values()) {
                if (words.length > 1 && extension.id() == id && extension.uri().equals(words[1])) {
                    bits |= extension.bit();
                }
            }
        }
        return bits;
    }

    /** Those of the offered encodings that the client will send, paused ones included (RFC 8853 section 5.1). */
    List<String> rids(List<String> offered) {
        String[] words = Words.split(section.attributes().first("simulcast").orElse(""), 5);
        for (int i = 0; i + 1 < words.length; i += 2) {
            if (words[i].equals("send")) {
                String sent = ";" + words[i + 1].replace("~", "").replace(',', ';') + ";";
                return offered.stream().filter(rid -> sent.contains(";" + rid + ";")).toList();
            }
        }
        return List.of();
    }

    /** The SSRC the client announces for its media, or -1. */
    long ssrc() {
        long grouped = flow(0);
        if (grouped >= 0) {
            return grouped;
        }
        return section.attributes().first("ssrc").map(line -> Decimal.parseLong(line.split(" ", 2)[0], MAX_SSRC))
                .orElse(-1L);
    }

    /** The SSRC the client announces for its RTX, or -1. */
    long rtxSsrc() {
        return flow(1);
    }

    /** {@code a=ssrc-group:FID <media> <rtx>} (RFC 5576 section 4.2). */
    private long flow(int index) {
        for (String group : section.attributes().all("ssrc-group")) {
            String[] words = Words.split(group, 0);
            if (words.length == 3 && words[0].equals("FID")) {
                return Decimal.parseLong(words[1 + index], MAX_SSRC);
            }
        }
        return -1;
    }
}
