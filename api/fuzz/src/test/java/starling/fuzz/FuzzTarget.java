package starling.fuzz;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.List;

/**
 * Everything that reads bytes from the network. Each name stands for a class beside the parser's tests, which has valid inputs
 * ({@code seeds}) and takes one input ({@code fuzzerTestOneInput}); whatever that throws is a finding.
 */
public enum FuzzTarget {
    STUN("core.stun.StunFuzz"), TURN("core.turn.TurnFuzz"), ICE("core.ice.IceFuzz"), DTLS("core.dtls.RecordFuzz"), //
    SCTP("core.sctp.SctpFuzz"), RTP("core.rtp.RtpFuzz"), RTCP("core.rtcp.RtcpFuzz"), BWE("core.bwe.FeedbackFuzz"), //
    RESULTS("core.streaming.ResultFuzz"), LAYER("media.engine.layer.LayerFuzz"), //
    FRAME("core.frame.FrameFuzz"), MP4("core.mp4.Mp4Fuzz"), MESSAGING("core.relay.MessagingFuzz"), //
    SDP("core.sdp.SdpFuzz"), SIGNALING("core.signaling.SignalingFuzz"), WEBHOOK("core.signaling.AnswerFuzz"), //
    LOOP("media.engine.node.LoopFuzz"), RELAY("media.engine.node.RelayFuzz"), LINK("cluster.link.LinkFuzz"), //
    MEMBERSHIP("cluster.formation.MembershipFuzz"), WEBSOCKET("api.websocket.FrameFuzz"), //
    PROXY("media.tls.ProxyHeaderFuzz"), //
    STRANGER("media.engine.node.StrangerFuzz"), API("api.operation.RequestFuzz"), AGENT("core.agent.AgentFuzz");

    private final String className;
    private MethodHandle seeds;
    private MethodHandle input;

    FuzzTarget(String className) {
        this.className = "starling." + className;
    }

    String className() {
        return className;
    }

    /** Valid inputs. */
    @SuppressWarnings("unchecked")
    List<byte[]> seeds() {
        find();
        try {
            return (List<byte[]>) seeds.invokeExact();
        } catch (Throwable e) {
            throw new IllegalStateException("no seeds of " + className, e);
        }
    }

    void run(byte[] bytes) throws Throwable {
        find();
        input.invokeExact(bytes);
    }

    private void find() {
        if (input != null) {
            return;
        }
        try {
            Class<?> type = Class.forName(className);
            seeds = MethodHandles.publicLookup().findStatic(type, "seeds", MethodType.methodType(List.class));
            input = MethodHandles.publicLookup().findStatic(type, "fuzzerTestOneInput",
                    MethodType.methodType(void.class, byte[].class));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(className + " has changed its form", e);
        }
    }
}
