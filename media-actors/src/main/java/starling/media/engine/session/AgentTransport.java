package starling.media.engine.session;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import starling.core.agent.AgentDownlink;
import starling.core.agent.AgentFault;
import starling.core.agent.AgentFrames;
import starling.core.agent.AgentLink;
import starling.core.agent.Playout;
import starling.core.buffer.PacketBuffer;
import starling.core.media.NegotiatedMedia;
import starling.core.media.TransportKind;
import starling.core.messaging.MessagingTerms;
import starling.core.srtp.SrtpProfile;
import starling.media.engine.loop.LoopTools;
import starling.media.engine.loop.TimerWheel;
import starling.media.engine.messaging.DeclaredLabels;
import starling.media.engine.messaging.LoopMessages;
import starling.media.engine.track.SessionMedia;
import starling.media.engine.way.SessionTools;

/**
 * Stands in for ICE, DTLS and SCTP in the session of an agent. To {@link SessionMedia} the agent looks like any client that sends and
 * receives RTP. Used by the loop's thread alone.
 */
@NullMarked
final class AgentTransport implements AgentLink.Listener, AgentFrames.Requests {
    /** The framing around the null cipher. These packets never reach a network. */
    static final SrtpProfile PROFILE = SrtpProfile.AEAD_AES_128_GCM;

    /** All agents of a loop read, play and write on one tick. So the loop wakes once for all, and several speakers share a write. */
    private static final long TICK_NANOS = 10_000_000L;
    private static final long PING_NANOS = 1_000_000_000L;
    private static final int MAX_UNANSWERED_PINGS = 20;

    private final SessionTools session;
    private final LoopTools tools;
    private final SessionMedia media;
    private final AgentLink link;
    private final Playout playout;
    private final AgentDownlink downlink;
    private final AgentMessages messages;
    private final TimerWheel.Timer timer = new TimerWheel.Timer(this::onTick);
    private final long attachedNanos;
    private long pingNanos;
    private int unansweredPings;
    private boolean sends;
    private boolean connected;
    private boolean failed;

    AgentTransport(SessionTools session, LoopMessages loop, DeclaredLabels labels, SessionMedia media, AgentLink link,
            Optional<MessagingTerms> messaging) {
        this.session = session;
        this.tools = session.loop();
        this.media = media;
        this.link = link;
        this.attachedNanos = tools.nowNanos();
        this.pingNanos = attachedNanos;
        AgentFrames frames = new AgentFrames(link);
        this.playout = new Playout(frames, latestTick(attachedNanos));
        this.downlink = new AgentDownlink(frames);
        this.messages = new AgentMessages(session, loop, labels, frames, messaging);
        session.out().divert(downlink);
        link.acquire();
        tools.timers().schedule(timer, attachedNanos);
    }

    void onTracks(NegotiatedMedia tracks, long nowNanos) {
        sends = !tracks.receives().isEmpty();
        downlink.onTracks(tracks.sends(), nowNanos);
    }

    private static long latestTick(long nowNanos) {
        return nowNanos - Math.floorMod(nowNanos, TICK_NANOS);
    }

    private void onTick(long nowNanos) {
        long tickNanos = latestTick(nowNanos);
        tools.timers().schedule(timer, tickNanos + TICK_NANOS);
        if (failed || !link.isOpen()) {
            return;
        }
        if (!connected) {
            connected = true;
            session.events().connected(TransportKind.TURN_TCP, nowNanos - attachedNanos);
        }
        link.receive(this);
        boolean pings = nowNanos >= pingNanos;
        if (sends) {
            play(pings, tickNanos, nowNanos);
        }
        if (pings) {
            pingNanos = tickNanos + PING_NANOS;
            unansweredPings++;
            link.ping();
        }
        downlink.reportSpeakers(nowNanos);
        if (!link.flush(playout.heldBytes()) || unansweredPings > MAX_UNANSWERED_PINGS) {
            fail(AgentFault.NOT_READING);
        }
    }

    private void play(boolean withReport, long tickNanos, long nowNanos) {
        PacketBuffer packet = tools.packets().take();
        while (playout.poll(packet, session.session().sending().audio(), tickNanos)) {
            packet.length += PROFILE.rtpOverhead();
            packet.arrivalNanos = nowNanos;
            if (!media.onRtp(packet, nowNanos)) {
                tools.packets().give(packet);
            }
            packet = tools.packets().take();
        }
        if (withReport) {
            playout.writeSenderReport(packet, nowNanos);
            media.onRtcp(packet.bytes, packet.offset,
                    session.out().srtp().protectRtcp(packet.bytes, packet.offset, packet.length), nowNanos);
        }
        tools.packets().give(packet);
    }

    @Override
    public void onBinary(byte[] message, int length) {
        if (!failed) {
            AgentFrames.read(message, length, this);
        }
    }

    @Override
    public void onPong() {
        unansweredPings = 0;
        session.counters().heardCheck();
    }

    @Override
    public void enqueue(byte[] frame, int length) {
        if (!sends) {
            fail(AgentFault.NOT_SENDING);
        } else if (!playout.add(frame, length)) {
            fail(AgentFault.QUEUE_FULL);
        }
    }

    @Override
    public void clear() {
        playout.clear();
    }

    @Override
    public void message(String label, byte[] data) {
        if (!messages.send(label, data)) {
            fail(AgentFault.UNKNOWN_LABEL);
        }
    }

    @Override
    public void fail(AgentFault fault) {
        failed = true;
        session.events().agentFailed(fault);
    }

    void close() {
        tools.timers().end(timer);
        link.release();
        messages.close();
    }
}
