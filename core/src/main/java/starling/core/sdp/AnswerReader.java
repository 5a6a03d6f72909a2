package starling.core.sdp;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import starling.core.media.ExtensionIds;
import starling.core.media.MediaKind;
import starling.core.media.NegotiatedMedia;
import starling.core.media.ParameterSets;
import starling.core.media.ReceiveTrack;
import starling.core.media.RemoteTransport;
import starling.core.media.RtcpFeedback;
import starling.core.media.RtpStream;
import starling.core.media.SendTrack;
import starling.core.media.TransportRoles;

/** Turns a client's answer into what the media session must know, section by section. */
final class AnswerReader {
    private final SectionPlan plan;
    private final PayloadTypes payloadTypes;
    private final OwnMedia own;
    private final SdpDescription answer;
    private final Optional<RemoteTransport> established;

    /** @param established by an earlier answer */
    AnswerReader(SectionPlan plan, PayloadTypes payloadTypes, OwnMedia own, SdpDescription answer,
            Optional<RemoteTransport> established) {
        this.plan = plan;
        this.payloadTypes = payloadTypes;
        this.own = own;
        this.answer = answer;
        this.established = established;
    }

    /** The result; empty, and nothing changed, if the answer cannot be one to our offer. */
    Optional<Answer> read() {
        List<Optional<ClientSection>> answered = match();
        Optional<RemoteTransport> transport = transport(dataChannels(answered));
        if (transport.isEmpty()) {
            return Optional.empty();
        }
        List<ReceiveTrack> receives = new ArrayList<>();
        List<SendTrack> sends = new ArrayList<>();
        List<RefusedTrack> refused = new ArrayList<>();
        for (int i = 0; i < answered.size(); i++) {
            Section section = plan.sections().get(i);
            Optional<ClientSection> theirs = answered.get(i).filter(ClientSection::isAccepted);
            if (section.use == Section.Use.OWN) {
                theirs.flatMap(sender -> receiveTrack(section, sender).or(() -> section.beforePause))
                        .ifPresent(receives::add);
                if (theirs.isEmpty()) {
                    refused.add(new RefusedTrack(Optional.empty(), section.format().codec()));
                }
            } else if (section.use == Section.Use.REMOTE) {
                Optional<SendTrack> track = theirs.flatMap(remote -> sendTrack(section, remote));
                track.ifPresent(sends::add);
                // Who knows the codec and does not want the track now, as a page that has paused it, need not be told.
                if (theirs.filter(remote -> payloadType(section, remote) >= 0).isEmpty()) {
                    refused.add(new RefusedTrack(Optional.of(section.source.connection()), section.format().codec()));
                }
                if (track.isEmpty()) {
                    plan.refuse(section);
                }
            }
            section.settle(theirs.isPresent());
        }
        return Optional.of(new Answer(transport.get(),
                new NegotiatedMedia(receives, sends, ExtensionIds.OURS, own.encrypted()), refused));
    }

    /** By mid; by place for answers without. A section that is missing counts as rejected. */
    private List<Optional<ClientSection>> match() {
        Map<String, SdpSection> byMid = new HashMap<>();
        for (SdpSection section : answer.sections()) {
            section.attributes().first("mid").ifPresent(mid -> byMid.putIfAbsent(mid, section));
        }
        List<Optional<ClientSection>> matched = new ArrayList<>();
        for (int i = 0; i < plan.sections().size(); i++) {
            SdpSection theirs = byMid.get(plan.sections().get(i).mid);
            if (theirs == null && i < answer.sections().size()
                    && answer.sections().get(i).attributes().first("mid").isEmpty()) {
                theirs = answer.sections().get(i);
            }
            boolean sameKind = theirs != null && theirs.media().equals(plan.sections().get(i).media());
            matched.add(sameKind ? Optional.of(new ClientSection(theirs)) : Optional.empty());
        }
        return matched;
    }

    /** The section for data channels; empty if the client wants none. */
    private Optional<ClientSection> dataChannels(List<Optional<ClientSection>> answered) {
        for (int i = 0; i < answered.size(); i++) {
            if (plan.sections().get(i).use == Section.Use.DATA_CHANNELS) {
                return answered.get(i).filter(ClientSection::isAccepted);
            }
        }
        return Optional.empty();
    }

    private Optional<ReceiveTrack> receiveTrack(Section section, ClientSection theirs) {
        PayloadTypes.Pair pair = pair(section);
        CodecFormat format = section.format();
        // The client sends with our numbers, whatever it likes to receive (RFC 3264 section 6.1).
        int accepted = theirs.payloadType(format.codec(), pair.media());
        if (accepted < 0 || !theirs.sends()) {
            return Optional.empty();
        }
        List<String> rids = section.kind == MediaKind.VIDEO ? rids(theirs) : List.of();
        boolean single = rids.isEmpty();
        RtpStream media = new RtpStream(pair.media(), single ? theirs.ssrc() : -1);
        boolean repaired = pair.rtx() >= 0 && theirs.rtxPayloadType(accepted) >= 0;
        RtpStream rtx = repaired ? new RtpStream(pair.rtx(), single ? theirs.rtxSsrc() : -1) : RtpStream.NONE;
        boolean audio = section.kind == MediaKind.AUDIO;
        section.acceptsRed = audio && theirs.redPayloadType(accepted) > 0;
        // libwebrtc answers audio NACKs, but leaves them out of its answer.
        boolean nack = audio ? own.options().audioNack() : theirs.hasFeedback(accepted, "nack");
        RtcpFeedback feedback = new RtcpFeedback(nack,
                theirs.hasFeedback(accepted, "transport-cc"), theirs.hasFeedback(accepted, "goog-remb"));
        return Optional.of(new ReceiveTrack(section.mid, format.codec(), media, rtx, feedback,
                section.kind == MediaKind.VIDEO ? own.videoBitRateKbps() * 1000L : 0, theirs.extensionBits(), rids,
                ParameterSets.NONE, section.acceptsRed ? payloadTypes.red(pair.media()) : 0));
    }

    /** Of the encodings that the client sends. The C SDK tells them at the end of its answer, whichever section that is. */
    private List<String> rids(ClientSection theirs) {
        List<String> offered = own.encodings().stream().map(OfferedEncoding::rid).toList();
        List<String> rids = theirs.rids(offered);
        return rids.isEmpty()
                ? new ClientSection(answer.sections().get(answer.sections().size() - 1)).rids(offered)
                : rids;
    }

    private Optional<SendTrack> sendTrack(Section section, ClientSection theirs) {
        int payloadType = payloadType(section, theirs);
        if (payloadType < 0 || !theirs.receives()) {
            return Optional.empty();
        }
        RtpStream media = new RtpStream(payloadType, section.ssrc);
        int repair = section.rtxSsrc >= 0 ? theirs.rtxPayloadType(payloadType) : -1;
        RtpStream rtx = repair >= 0 ? new RtpStream(repair, section.rtxSsrc) : RtpStream.NONE;
        return Optional.of(new SendTrack(section.source, section.mid, section.format().codec(), media, rtx,
                theirs.hasFeedback(payloadType, "nack"), theirs.extensionBits())
                .with(own.options(), theirs.redPayloadType(payloadType)));
    }

    private int payloadType(Section section, ClientSection theirs) {
        return theirs.payloadType(section.format().codec(), pair(section).media());
    }

    private PayloadTypes.Pair pair(Section section) {
        return payloadTypes.of(section.format())
                .orElseThrow(() -> new IllegalStateException("an offered section has payload types"));
    }

    /**
     * A client that waits for us to begin the handshake would wait for ever: we have offered, and await it. One that refuses everything names
     * no transport; whether that of before lives on, ICE will show.
     */
    private Optional<RemoteTransport> transport(Optional<ClientSection> dataChannels) {
        List<SdpSection> sections = answer.sections();
        if (established.isPresent() && !sections.isEmpty() && sections.stream().allMatch(each -> each.port() == 0)) {
            return established;
        }
        TransportReader transport = new TransportReader(answer);
        return transport.attribute("setup").filter(setup -> setup.equals("passive")).isPresent()
                ? Optional.empty()
                : transport.read(dataChannels.map(ClientSection::sctpPort).orElse(0),
                        dataChannels.map(ClientSection::maxMessageBytes).orElse(0), TransportRoles.ANSWERED);
    }
}
