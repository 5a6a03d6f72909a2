package starling.cluster.journal;

import static java.util.Objects.requireNonNull;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Props;
import akka.persistence.typed.PersistenceId;
import com.typesafe.config.Config;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.cluster.node.NodeName;
import starling.cluster.node.NodeTransport;
import starling.cluster.node.RandomIds;
import starling.media.port.NodeEvents;

/**
 * Remembers over the end of the process which sessions and connections were open on this node, so that those that nobody
 * has closed are told once ({@link SessionVanished}). Thread safe.
 */
public final class SessionsJournal {
    private static final Logger LOG = LoggerFactory.getLogger(SessionsJournal.class);
    private static final Duration FLUSH_LIMIT = Duration.ofSeconds(2);

    private final NodeName node;
    private final JournalStorage store;
    private final OpenSessions open;
    private final VanishedSessions vanished = new VanishedSessions();
    private final String life;
    private volatile @Nullable NodeTransport system;
    private volatile @Nullable ActorRef<JournalActor.Command> actor;

    public SessionsJournal(NodeName node, JournalStorage store, InstantSource clock, RandomGenerator random) {
        this.life = RandomIds.uuid(random);
        this.node = node;
        this.store = store;
        this.open = new OpenSessions(clock);
    }

    static PersistenceId persistenceId(NodeName node) {
        return PersistenceId.ofUniqueId("sessions|" + node.value());
    }

    /** What the local actor system must be started with. */
    public Config config() {
        return store.config();
    }

    /** Is to be told what happens on this node, also before {@link #start}. */
    public NodeEvents events() {
        return open;
    }

    /** From now on the journal also stores which connections have come from other nodes. */
    public StoredArrivals storeArrivals() {
        return open.storeArrivals();
    }

    public VanishedSessions vanished() {
        return vanished;
    }

    /**
     * Begins to write, and to tell what an earlier process left open.
     *
     * @param mayReport whether it may be told now: a node that may have been purged must first know that it was not
     * @param failing is told, on any thread and perhaps repeatedly, whether the journal cannot be written
     */
    public void start(NodeTransport localSystem, BooleanSupplier mayReport, Consumer<Boolean> failing) {
        system = localSystem;
        actor = localSystem.start(
                JournalActor.create(persistenceId(node),
                        new JournalWork(node, open, vanished, mayReport, store::written, now -> {
                            if (now) {
                                store.disconnect();
                            }
                            failing.accept(now);
                        }),
                        life),
                "/system/sessions-journal", Props.empty());
    }

    /** This node was purged: another one tells what it had open. */
    public void purged() {
        if (actor != null) {
            actor.tell(new JournalActor.Purged());
        }
    }

    /** The node ends properly: what is still open counts as closed. Completes when that is written, or after two seconds. */
    public CompletionStage<Void> end() {
        open.end();
        if (actor == null) {
            return CompletableFuture.completedFuture(null);
        }
        return flush(FLUSH_LIMIT).handle((done, late) -> {
            if (late != null) {
                LOG.warn("JOURNAL | not written within {} s: the next start will tell of sessions that were"
                        + " closed", FLUSH_LIMIT.toSeconds());
            }
            return null;
        });
    }

    /** Completes when everything known by now is written. */
    CompletionStage<JournalActor.Done> flush(Duration limit) {
        return requireNonNull(system).ask(requireNonNull(actor), JournalActor.Flush::new, limit);
    }

    /** After the local actor system has ended. */
    public void close() {
        store.close();
    }
}
