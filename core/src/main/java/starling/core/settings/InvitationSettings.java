package starling.core.settings;

import java.util.Optional;

/**
 * Whether clients come in by signed tokens ({@code docs/invitations.md}).
 *
 * @param keysFile empty: no token is looked at
 * @param required else the auth webhook alone decides on clients whose token none of the keys has signed
 */
public record InvitationSettings(Optional<String> keysFile, boolean required) {
    public static final InvitationSettings NONE = new InvitationSettings(Optional.empty(), true);
}
