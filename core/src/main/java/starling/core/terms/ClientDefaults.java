package starling.core.terms;

import java.util.Optional;
import starling.core.media.Codec;
import starling.core.media.MediaOptions;
import starling.core.media.WantedEncodings;
import starling.core.member.Member;
import starling.core.member.SessionSpotlight;
import starling.core.member.SessionTerms;
import starling.core.member.SimulcastTerms;
import starling.core.member.SpotlightSettings;

/**
 * What holds for clients whose {@code connect} does not say.
 *
 * @param audioBitRate kbit/s; 0 = the client's own choice
 * @param videoBitRate kbit/s
 * @param videoStartBitRate kbit/s that senders begin with, 0: what they think best
 * @param dataChannelSignaling whether signaling moves to data channels
 * @param ignoreDisconnectWebSocket whether the connection outlives its WebSocket then
 * @param simulcastEncoding the largest of others' simulcast encodings that they get, or {@link WantedEncodings#NONE}
 * @param sharesVideoBitRate whether all who send video in a channel share the bit rate
 * @param spotlight of sessions that have one
 * @param options what they are offered
 * @param playoutDelay whether the auth webhook may add that to the options
 */
public record ClientDefaults(int audioBitRate, Codec videoCodec, int videoBitRate, int videoStartBitRate,
        boolean dataChannelSignaling, boolean ignoreDisconnectWebSocket, int simulcastEncoding,
        boolean sharesVideoBitRate, SpotlightSettings spotlight, MediaOptions options, boolean playoutDelay,
        ScalabilityMode scalabilityMode, boolean sendrecvReceivesAll, Optional<SimulcastEncodings> simulcastEncodings,
        Optional<SimulcastEncodings> spotlightEncodings) {
    /** The defaults of {@code sora.conf}. */
    public static final ClientDefaults STANDARD = new ClientDefaults(0, Codec.VP9, 500, 600, false, false,
            SimulcastTerms.STANDARD.wanted(), true, SpotlightSettings.STANDARD, MediaOptions.STANDARD, true,
            ScalabilityMode.L1T1, false, Optional.empty(), Optional.empty());

    /** Completes the terms of a session with what its first participant brings. */
    public SessionTerms sessionTerms(SessionTerms given, Optional<Member> first) {
        return given.begunWith(first.flatMap(member -> SessionSpotlight.of(member, spotlight)));
    }
}
