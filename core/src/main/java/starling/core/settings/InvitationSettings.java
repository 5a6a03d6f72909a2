package starling.core.settings;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import starling.core.rights.Identity;

/**
 * Whether clients come in by signed tokens ({@code docs/invitations.md}). Without a keys file and a JWKS URL no token is looked at.
 *
 * @param jwksCaFile verifies an https {@code jwksUrl}; empty: the machine's CA certificates do
 * @param required else the auth webhook alone decides on clients whose token none of the keys has signed
 * @param ticketConnections see {@link Identity}
 */
public record InvitationSettings(Optional<String> keysFile, Optional<URI> jwksUrl, Optional<String> jwksCaFile,
        ClaimRules claims, boolean required, Optional<ProxySettings> proxy, int ticketConnections) {
    public static final InvitationSettings NONE = new InvitationSettings(Optional.empty(), true);

    public InvitationSettings(Optional<String> keysFile, boolean required) {
        this(keysFile, Optional.empty(), Optional.empty(), ClaimRules.NONE, required, Optional.empty(),
                Identity.UNLIMITED);
    }

    /**
     * How the claims of a token are checked and read.
     *
     * @param issuers accepted values of {@code iss}; empty: not set
     * @param audiences accepted values of {@code aud}; empty: not set
     * @param prefix of the names of Starling's own claims; may be empty
     * @param channels that a token without {@code channel_id} opens; a final {@code *} matches any text
     */
    public record ClaimRules(List<String> issuers, List<String> audiences, String prefix, List<String> channels) {
        public static final ClaimRules NONE = new ClaimRules(List.of(), List.of(), "", List.of());

        public boolean opens(String channel) {
            return channels.stream().anyMatch(pattern -> pattern.endsWith("*")
                    ? channel.startsWith(pattern.substring(0, pattern.length() - 1))
                    : channel.equals(pattern));
        }
    }
}
