package starling.core.sdp;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.media.ReceiveTrack;
import starling.core.media.TrackKey;

/**
 * The {@code m=} sections of one connection and who uses them ({@code docs/signaling.md}, "SDP"): audio first, then video, the client's
 * own or, for a client that only receives, inactive; then one section per remote
 * track. A section whose track has gone is used again, but not within the same offer: a client notices a new track only when the
 * section carried none before.
 *
 * <p>No remote track goes into a section of the first offer. Such a section creates a receiver without a {@code track} event,
 * and Chromium ignores an encoded transform that is set later than in the task that created the receiver. libwebrtc also gives its track a
 * random id for good, while the Flutter SDK takes the sender from that id. Viewers other than web pages still get the unused video section, from which
 * simple clients read the payload types and header extensions.
 */
final class SectionPlan {
    /** Bound for what a channel can make of one client's SDP; a browser's answer to it is half of {@link SdpParser#MAX_LENGTH}. */
    static final int MAX_SECTIONS = 400;
    /** SSRCs that a standby leaves to the former owner, which needs an answered offer for each few hundred. */
    private static final int SSRC_RESERVE = 1 << 20;
    private static final List<CodecFormat> ANY_VIDEO = Stream
            .of(Codec.VP8, Codec.VP9, Codec.H264, Codec.AV1, Codec.H265).map(CodecFormat::standard).toList();

    private final PayloadTypes payloadTypes;
    private final List<Section> sections = new ArrayList<>();
    private final Map<TrackKey, CodecFormat> refused = new HashMap<>();
    /** Odd, so that all numbers come before one comes again. */
    private final int ssrcStep;
    private int latestSsrc;
    private int nextMid;

    SectionPlan(OwnMedia own, PayloadTypes payloadTypes, RandomGenerator random) {
        this.latestSsrc = random.nextInt();
        this.ssrcStep = random.nextInt() | 1;
        this.payloadTypes = payloadTypes;
        // The first section carries the transport of all, so a client cannot refuse it and keep the others (RFC 9143 section 7.3.3). Every
        // client knows Opus, but not every video codec: those without audio have an audio section for that alone.
        if (own.hasMedia() && !own.sends(MediaKind.AUDIO)) {
            append(MediaKind.AUDIO, Section.Use.INACTIVE, List.of(CodecFormat.standard(Codec.OPUS)), true);
        }
        for (CodecFormat format : own.formats()) {
            append(format.codec().kind(), Section.Use.OWN, List.of(format), true);
        }
        if (own.formats().isEmpty() && own.receivesVideo() && !own.browser()) {
            append(MediaKind.VIDEO, Section.Use.INACTIVE, ANY_VIDEO, true);
        }
        if (own.dataChannels()) {
            appendDataChannels();
        }
    }

    SectionPlan(NegotiationState.Plan state, OwnMedia own, PayloadTypes payloadTypes) {
        this.payloadTypes = payloadTypes;
        this.ssrcStep = state.ssrcStep();
        this.latestSsrc = state.latestSsrc();
        this.nextMid = state.nextMid();
        state.sections().forEach(section -> sections.add(new Section(section)));
        state.refused().forEach(track -> refused.put(track.source(), track.format()));
    }

    NegotiationState.Plan state() {
        return new NegotiationState.Plan(
                sections.stream().map(Section::state).toList(), refused.entrySet().stream()
                        .map(track -> new NegotiationState.Track(track.getKey(), track.getValue())).toList(),
                ssrcStep, latestSsrc, nextMid);
    }

    /** After the client's own, which have to be the first of their kind, and before all others, which come and go. */
    private void appendDataChannels() {
        append(null, Section.Use.DATA_CHANNELS, List.of(), true);
    }

    List<Section> sections() {
        return Collections.unmodifiableList(sections);
    }

    /** The mid of the client's own section of a kind. */
    Optional<String> ownMid(MediaKind kind) {
        return sections.stream().filter(section -> section.use == Section.Use.OWN && section.kind == kind)
                .map(section -> section.mid).findFirst();
    }

    /** Moves the sections to these remote tracks; true if the client must be told. */
    boolean update(Map<TrackKey, CodecFormat> wanted, boolean canStop) {
        refused.entrySet().removeIf(entry -> !entry.getValue().equals(wanted.get(entry.getKey())));
        boolean changed = false;
        Set<TrackKey> carried = new HashSet<>();
        for (Section section : sections) {
            if (section.use != Section.Use.REMOTE) {
                continue;
            }
            if (section.sourceFormat.equals(wanted.get(section.source))) {
                carried.add(section.source);
            } else {
                section.release(canStop);
                changed = true;
            }
        }
        for (Map.Entry<TrackKey, CodecFormat> track : wanted.entrySet()) {
            boolean open = !carried.contains(track.getKey()) && !refused.containsKey(track.getKey());
            if (open && bind(track.getKey(), track.getValue())) {
                changed = true;
            }
        }
        return changed;
    }

    /** The client is to send none of these tracks of its own, and all others; true if it must be told. */
    boolean pause(List<ReceiveTrack> tracks) {
        boolean changed = false;
        for (Section section : sections) {
            Optional<ReceiveTrack> paused = tracks.stream().filter(track -> track.mid().equals(section.mid)).findAny();
            changed |= section.paused != paused.isPresent();
            section.paused = paused.isPresent();
            section.beforePause = paused.or(() -> section.beforePause);
        }
        return changed;
    }

    /** The client is to add redundancy to its audio, or to stop that; true if it must be told. */
    boolean preferRed(boolean prefers) {
        boolean changed = false;
        for (Section section : sections) {
            boolean now = prefers && section.use == Section.Use.OWN && section.kind == MediaKind.AUDIO;
            changed |= now != section.prefersRed && section.acceptsRed;
            section.prefersRed = now;
        }
        return changed;
    }

    void skipOwnersSsrcs() {
        latestSsrc += SSRC_RESERVE * ssrcStep;
    }

    /** Gives new SSRCs to each remote track, unless all of its own are to be kept; true if there was one. */
    boolean renumber(Set<Integer> kept) {
        List<Section> changed = sections.stream().filter(section -> section.use == Section.Use.REMOTE)
                .filter(section -> !kept.contains((int) section.ssrc)
                        || (section.rtxSsrc >= 0 && !kept.contains((int) section.rtxSsrc)))
                .toList();
        changed.forEach(this::assignSsrcs);
        return !changed.isEmpty();
    }

    private void assignSsrcs(Section section) {
        section.ssrc = newSsrc();
        section.rtxSsrc = section.kind == MediaKind.VIDEO ? newSsrc() : -1;
    }

    /** The client does not take this track: not offered again while it stays as it is. */
    void refuse(Section section) {
        refused.put(section.source, section.sourceFormat);
        section.release(true); // the answer shows whether it stays alive
    }

    private boolean bind(TrackKey source, CodecFormat format) {
        CodecFormat offered = forReceivers(format);
        if (payloadTypes.of(offered).isEmpty()) {
            return false;
        }
        Section section = free(source.kind());
        if (section == null) {
            return false;
        }
        if (section.use == Section.Use.STOPPED) {
            section.mid = newMid();
            section.midIsNew = true;
        }
        section.use = Section.Use.REMOTE;
        section.formats = List.of(offered);
        section.source = source;
        section.sourceFormat = format;
        assignSsrcs(section);
        section.settled = false;
        return true;
    }

    /** What a sender was asked to do with Opus is no receiver's concern, and would cost a payload type per variant. */
    private static CodecFormat forReceivers(CodecFormat format) {
        return format.codec() == Codec.OPUS ? CodecFormat.standard(Codec.OPUS) : format;
    }

    private Section free(MediaKind kind) {
        Section stopped = null;
        for (Section section : sections) {
            if (section.kind == kind && section.isFree()) {
                if (section.use == Section.Use.INACTIVE) {
                    return section;
                }
                stopped = stopped == null ? section : stopped;
            }
        }
        if (stopped != null) {
            return stopped;
        }
        return sections.size() < MAX_SECTIONS ? append(kind, Section.Use.INACTIVE, List.of(), false) : null;
    }

    private Section append(MediaKind kind, Section.Use use, List<CodecFormat> formats, boolean permanent) {
        String mid = newMid();
        // SDKs of 2021 look for the section of their own video by this word.
        boolean own = use == Section.Use.OWN;
        Section section = new Section(kind, own ? kind.text() + "_" + mid : mid, use, formats, permanent);
        section.midIsNew = true;
        sections.add(section);
        return section;
    }

    private String newMid() {
        return Integer.toString(nextMid++);
    }

    /**
     * Unique in this connection, for ever: a receiver must never mix two tracks, and the cipher begins anew with each. Takes no
     * memory however many come and go.
     */
    private long newSsrc() {
        latestSsrc += ssrcStep;
        if (latestSsrc == 0) {
            latestSsrc += ssrcStep;
        }
        return Integer.toUnsignedLong(latestSsrc);
    }
}
