package starling.core.signaling;

import starling.core.member.Member;
import starling.core.terms.SignalingSettings;
import starling.core.terms.Terms;

/** Whether a client could follow to another node now. */
public enum Mobility {
    READY(""), //
    NOT_YET("it is still being set up, looks for another path, or is being moved already"), //
    SWITCHED_OFF("its node moves no calls: cluster_move, cluster_relay and ice_host_candidate have to be true"), //
    OFFERS("it has come by WHIP or WHEP, and cannot be told of another node"), //
    NEEDS_WEBSOCKET("it needs its WebSocket: data_channel_signaling and ignore_disconnect_websocket are not both true"), //
    AGENT("it is an agent, whose audio goes over its WebSocket"), //
    NEEDS_TURN("the auth webhook has confined it to this node's TURN server (turn_tcp_only, turn_tls_only)"), //
    NO_ICE_RESTART("its software (Momo) crashes on an ICE restart without a WebSocket"), //
    RELAY_ONLY("its SDK (Sora iOS SDK) connects only through this node's TURN server");

    private final String why;

    Mobility(String why) {
        this.why = why;
    }

    /** What holds for a client that speaks by WebSocket for as long as it stays. */
    static Mobility of(Terms terms, Member member, SignalingSettings settings) {
        if (!terms.request().capabilities().ignoreDisconnectWebSocket()) {
            return NEEDS_WEBSOCKET;
        }
        if (terms.overrides().reached().requiresTurn()) {
            return NEEDS_TURN;
        }
        if (member.quirks().isRelayOnly()) {
            return RELAY_ONLY;
        }
        return settings.moves() ? READY : SWITCHED_OFF;
    }

    /** A takeover needs what a migration needs, except for the ICE restart. */
    public boolean allowsStandby() {
        return this == READY || this == NO_ICE_RESTART;
    }

    /** Why not, for operators. */
    public String why() {
        return why;
    }
}
