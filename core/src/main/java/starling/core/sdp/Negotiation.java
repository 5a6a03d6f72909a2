package starling.core.sdp;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import starling.core.client.ClientQuirks;
import starling.core.ice.IceCredentials;
import starling.core.media.LocalTransport;
import starling.core.media.MediaKind;
import starling.core.media.MediaOptions.SenderRed;
import starling.core.media.ReceiveTrack;
import starling.core.media.RemoteTransport;
import starling.core.media.TrackKey;

/**
 * Offers and answers of one connection: the server always offers ({@code docs/signaling.md}, "SDP"). The caller keeps at most one
 * offer outstanding and changes nothing meanwhile. Not thread safe.
 */
public final class Negotiation {
    /** The generations that fit into DTLS record numbers. */
    private static final int MAX_STANDBYS = 3999;
    /** In {@link NegotiationState#standbys}: the client is Firefox. Older nodes write and keep this value, but would drop a new field. */
    private static final int FIREFOX = MAX_STANDBYS + 1;

    private LocalTransport transport;
    private OwnMedia own;
    private final PayloadTypes payloadTypes;
    private final SectionPlan plan;
    private final long sessionId;
    private ClientQuirks quirks;
    private long version;
    private int standbys;
    /** Of the standby whose priority the candidate in use has; 0 without a takeover. */
    private int iceGeneration;
    private List<String> standbyCandidates = List.of();
    private Optional<RemoteTransport> established = Optional.empty();

    public Negotiation(LocalTransport transport, OwnMedia own, ClientQuirks quirks, RandomGenerator random) {
        this.quirks = quirks;
        this.transport = transport;
        this.own = own;
        this.payloadTypes = new PayloadTypes(own.formats());
        this.plan = new SectionPlan(own, payloadTypes, random);
        this.sessionId = random.nextLong() >>> 2;
        protectAudio(false);
    }

    /** Goes on from what another node has negotiated. */
    public Negotiation(LocalTransport transport, NegotiationState state, ClientQuirks quirks) {
        this.quirks = state.standbys() == FIREFOX ? quirks.inFirefox() : quirks;
        this.transport = transport.showing(state.fingerprint());
        this.own = state.own();
        this.payloadTypes = PayloadTypes.resume(state.payloadTypes());
        this.plan = new SectionPlan(state.plan(), own, payloadTypes);
        this.sessionId = state.sessionId();
        this.version = state.version();
        this.standbys = state.standbys();
        this.established = Optional.of(state.established());
    }

    /** Not before the first answer. If an offer is outstanding, the next node has to repeat it. */
    public NegotiationState state() {
        return new NegotiationState(transport.fingerprint(), own, payloadTypes.state(), plan.state(), sessionId,
                version, established.orElseThrow(), quirks.firefox() ? FIREFOX : standbys);
    }

    public ClientQuirks quirks() {
        return quirks;
    }

    /** The mid of the section in which the client sends this kind; empty if it sends none. */
    public Optional<String> ownMid(MediaKind kind) {
        return plan.ownMid(kind);
    }

    /**
     * Moves to these remote tracks, in this order; true if that needs an offer.
     *
     * @param wanted all tracks the client shall receive, with their senders' formats
     */
    public boolean update(Map<TrackKey, CodecFormat> wanted) {
        return plan.update(wanted, quirks.canStopSections());
    }

    /** The client is to send none of these tracks of its own, and all others; true if that needs an offer. Answers go on naming them. */
    public boolean pause(List<ReceiveTrack> tracks) {
        return plan.pause(tracks);
    }

    /**
     * The client is to add redundancy to its audio as far as the settings say so; true if that needs an offer.
     *
     * @param lossy whether its uplink loses packets
     */
    public boolean protectAudio(boolean lossy) {
        return plan.preferRed(wantsRed(lossy));
    }

    /** Withdraws RED from the client's audio for good, unless the client has declared that it encrypts each block by itself. */
    public void onEncryptedRed() {
        if (!own.encrypted()) {
            own = own.with(own.options().withoutRedFromSender());
        }
    }

    /** Whether the settings ask the client for redundancy on such an uplink. */
    public boolean wantsRed(boolean lossy) {
        SenderRed when = own.options().redFromSender();
        return when == SenderRed.ALWAYS || when == SenderRed.ON_LOSS && lossy;
    }

    /** With the next offer ICE begins anew (RFC 8839 section 4.4.3): these are the server's credentials from then on. */
    public void restartIce(IceCredentials next) {
        transport = transport.named(next);
        withdrawStandby();
    }

    /** The server's credentials, which a standby shares; empty if the client cannot get another standby. */
    public Optional<IceCredentials> standbyCredentials() {
        return quirks.canUseStandby() && standbys < MAX_STANDBYS ? Optional.of(transport.ice()) : Optional.empty();
    }

    /** The following offers have the candidates of this standby, too. Returns its generation. */
    public int offerStandby(LocalTransport standby) {
        standbyCandidates = OfferBuilder.standbyCandidates(standby, ++standbys);
        return standbys;
    }

    public void resumeIn(int generation) {
        iceGeneration = generation;
        standbys = Math.max(standbys, generation); // the previous release forgets the count
    }

    public boolean offersStandby() {
        return !standbyCandidates.isEmpty();
    }

    public void withdrawStandby() {
        standbyCandidates = List.of();
    }

    /** Outgoing tracks without {@code reserved} SRTP indices get SSRCs that the former owner never uses, so that no index can repeat. */
    public void takeOver(Set<Integer> reserved) {
        plan.skipOwnersSsrcs();
        plan.renumber(reserved);
    }

    /** Gives all outgoing tracks new SSRCs; true if that needs an offer. */
    public boolean renumber() {
        return plan.renumber(Set.of());
    }

    /** The next offer. */
    public String offer() {
        return offer(transport);
    }

    /**
     * The next offer, by which ICE begins anew with another node. It names this one, too, and from now on both have the same credentials: if the
     * other one does not take the client, this one answers its checks. A second offer could not call it back, as Firefox gives up the path that
     * works when ICE begins anew twice.
     */
    public String offerTowards(LocalTransport there) {
        restartIce(there.ice());
        plan.preferRed(false); // an older node would drop RED
        return offer(transport.behind(there));
    }

    /** Whether that answer names the client as the last one did, so that it cannot be the answer to an offer by which ICE begins anew. */
    public boolean keepsIce(String sdp) {
        Optional<String> ufrag = SdpParser.parse(sdp).flatMap(said -> new TransportReader(said).attribute("ice-ufrag"));
        return ufrag.equals(established.map(RemoteTransport::iceUfrag));
    }

    /** Whether that answer has the sections of the last offer, as far as it names them. */
    public boolean hasSections(String sdp) {
        return hasSections(sections(sdp));
    }

    private static List<SdpSection> sections(String sdp) {
        return SdpParser.parse(sdp).map(SdpDescription::sections).orElse(List.of());
    }

    private boolean hasSections(List<SdpSection> said) {
        return said.size() == plan.sections().size() && IntStream.range(0, said.size()).allMatch(
                i -> said.get(i).attributes().first("mid").map(plan.sections().get(i).mid::equals).orElse(true));
    }

    /**
     * Whether that answer shows the changes of the last offer. If not, it answers an earlier offer, or the client declines them in an unusual way.
     *
     * @param restartsIce whether the offer does
     */
    public boolean reflectsOffer(String sdp, boolean restartsIce) {
        List<SdpSection> said = sections(sdp);
        if (!hasSections(said)) {
            return said.isEmpty(); // malformed, and to be rejected at once
        }
        if (plan.sections().stream().anyMatch(section -> section.midIsNew)) {
            return true;
        }
        return !(restartsIce && quirks.renewsIceCredentials() && keepsIce(sdp)) && IntStream.range(0, said.size())
                .allMatch(i -> reflects(plan.sections().get(i), new ClientSection(said.get(i))));
    }

    private static boolean reflects(Section offered, ClientSection theirs) {
        return offered.settled || !theirs.isAccepted() || theirs.receives() == (offered.use == Section.Use.REMOTE);
    }

    private String offer(LocalTransport ways) {
        List<String> candidates = new ArrayList<>(standbyCandidates);
        candidates.addAll(OfferBuilder.candidates(ways.candidates(), ways.tcpCandidates(), iceGeneration));
        return OfferBuilder.build(ways, candidates, payloadTypes, own, plan.sections(), sessionId, version++);
    }

    /** Reads the answer to the last offer; empty, and nothing changed, if it cannot be one. */
    public Optional<Answer> answer(String sdp) {
        Optional<SdpDescription> parsed = SdpParser.parse(sdp);
        Optional<Answer> answer = parsed
                .flatMap(said -> new AnswerReader(plan, payloadTypes, own, said, established).read());
        quirks = quirks.withOrigin(parsed.map(SdpDescription::origin).orElse(""));
        // Mostly it is as before: then others have what is there already.
        established = answer.map(Answer::transport).filter(now -> !established.equals(Optional.of(now)))
                .or(() -> established);
        return answer;
    }
}
