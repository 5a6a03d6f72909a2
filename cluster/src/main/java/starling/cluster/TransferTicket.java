package starling.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.util.Base64;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import starling.core.id.ChannelId;
import starling.core.rights.Transfer;

/**
 * Proof that a client was sent from one channel to another. The target may have no session yet, so the source's session signs it. Its text is that of a
 * {@link SessionTicket} and {@code ~source~issuer}.
 */
@NullMarked
record TransferTicket(SessionTicket holder, ChannelId source, Transfer transfer) {

    /** Does not check the signature. */
    static Optional<TransferTicket> parse(String text, ChannelId target) {
        String[] parts = text.split("~", -1);
        if (parts.length != 3) {
            return Optional.empty();
        }
        try {
            ChannelId source = new ChannelId(new String(Base64.getUrlDecoder().decode(parts[1]), UTF_8));
            return SessionTicket.parse(parts[0])
                    .map(holder -> new TransferTicket(holder, source, new Transfer(target, !parts[2].equals("api"))));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    String sign(String secret, String invitationDigest) {
        String route = "~" + SessionTicket.encode(source.value().getBytes(UTF_8))
                + (transfer.byModerator() ? "~moderator" : "~api");
        return holder.sign(secret, invitationDigest + route + "~" + transfer.target().value()) + route;
    }

    boolean matches(String text, String secret, String invitationDigest) {
        return MessageDigest.isEqual(sign(secret, invitationDigest).getBytes(UTF_8), text.getBytes(UTF_8));
    }
}
