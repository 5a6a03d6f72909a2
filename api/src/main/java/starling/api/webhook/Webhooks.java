package starling.api.webhook;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.SplittableRandom;
import starling.api.invite.Invitations;
import starling.api.log.LogFiles;
import starling.cluster.NodeListeners;
import starling.cluster.node.NodeStartException;
import starling.core.id.ChannelId;
import starling.core.settings.NodeSettings;
import starling.media.port.AuthPort;
import starling.media.port.Clocks;

/** All webhooks of a node, from before its start until after its end. */
public final class Webhooks implements AutoCloseable {
    private final WebhookCounters counters = new WebhookCounters();
    private final WebhookClient client;
    private final ChannelWebhooks channels;
    private final StatsWebhook stats;
    private final NodeListeners listeners;

    private Webhooks(NodeSettings settings, String version, LogFiles files) throws IOException {
        client = new WebhookClient(settings.webhooks());
        // Before what would have to be closed: the keys may be wrong.
        AuthPort auth = Invitations.before(AuthWebhook.start(settings, version, client, files), settings.invitations());
        channels = ChannelWebhooks.start(settings, version, client, files, counters, Clocks.SYSTEM,
                new SplittableRandom());
        counters.undeliveredFrom(channels::undelivered);
        stats = StatsWebhook.start(settings, version, client, files, counters);
        listeners = channels.listeners().asking(auth,
                SessionWebhook.start(settings, version, client, files, counters)).and(stats.events(), vanished -> {});
    }

    /**
     * Tells from now on what happens.
     *
     * @throws IOException if a file of the settings cannot be used; the message is one line for the operator
     * @throws NodeStartException if there is to be an outbox that cannot be opened; with one line for the operator
     */
    public static Webhooks start(NodeSettings settings, String version, LogFiles files) throws IOException {
        return new Webhooks(settings, version, files);
    }

    /** Are to be told what happens on the node, and to be asked. */
    public NodeListeners listeners() {
        return listeners;
    }

    /**
     * Sends what an earlier process had no time for. Not long before somebody is there to call {@link #close}: until then a signal would
     * end this process with them, too.
     */
    public void resume() {
        channels.resume();
    }

    /** @param members of the event that tells that a file has arrived in the bucket, or of a job */
    public void uploaded(ChannelId channel, ObjectNode members) {
        channels.uploaded(channel, members);
    }

    public WebhookCounters counters() {
        return counters;
    }

    /** Tells what has happened by now, or keeps it for the next start; returns after some seconds at most. */
    @Override
    public void close() {
        channels.close();
        stats.close();
        client.close();
    }
}
