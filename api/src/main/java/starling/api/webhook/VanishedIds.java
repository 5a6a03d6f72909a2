package starling.api.webhook;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.SplittableRandom;
import starling.cluster.journal.SessionVanished;
import starling.core.id.SessionId;

/** Webhook ids for what died with a node: the same each time it is told, so that a receiver knows a repetition. */
final class VanishedIds {
    private VanishedIds() {}

    static String of(SessionVanished vanished, String type, String subject) {
        return hash(type + '|' + vanished.node() + '|' + vanished.session() + '|' + subject);
    }

    /** The same on all nodes: one that was cut off does not know that the others have ended the session. */
    static String ofEnd(SessionId session) {
        return hash("session.destroyed|" + session);
    }

    private static String hash(String text) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return SessionId.random(new SplittableRandom(ByteBuffer.wrap(hash).getLong())).value();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java runtime has SHA-256", e);
        }
    }
}
