package starling.partition.simulation;

import akka.actor.AbstractScheduler;
import akka.actor.ActorPath;
import akka.actor.BootstrapSetup;
import akka.actor.Cancellable;
import akka.actor.RootActorPath;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolverSetup;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Adapter;
import akka.dispatch.DispatcherPrerequisites;
import akka.dispatch.ExecutorServiceConfigurator;
import akka.dispatch.ExecutorServiceFactory;
import akka.dispatch.Mailbox;
import akka.event.LoggingAdapter;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;
import starling.partition.simulation.EventQueue.Event;

/**
 * A real Akka actor system whose mailboxes and timers are events of a simulation. Starting one takes longer than a schedule, so all nodes of all
 * schedules on a thread share it. Each top-level actor, with its children, belongs to a {@link Host}.
 */
public final class VirtualActors {
    private static final ThreadLocal<VirtualActors> OF_THREAD = new ThreadLocal<>();
    private static final Config CONFIG = ConfigFactory.parseString("""
            akka {
              loggers = ["akka.event.Logging$StandardOutLogger"]
              use-slf4j = off
              library-extensions = []
              loglevel = OFF
              scheduler.implementation = "starling.partition.simulation.VirtualActors$Scheduler"
              actor.provider = local
              actor.default-dispatcher.executor = "starling.partition.simulation.VirtualActors$Executor"
              actor.default-dispatcher.throughput = 1
              actor.internal-dispatcher = akka.actor.default-dispatcher
              persistence.journal.plugin = memory-journal
              persistence.snapshot-store.plugin = akka.persistence.no-snapshot-store
              persistence.no-snapshot-store.plugin-dispatcher = akka.actor.default-dispatcher
            }
            memory-journal {
              class = starling.partition.simulation.MemoryJournal
              plugin-dispatcher = akka.actor.default-dispatcher
              replay-dispatcher = akka.actor.default-dispatcher
            }
            """).withFallback(ConfigFactory.parseResources("starling-cluster.conf"))
            .withFallback(ConfigFactory.defaultReference()).resolve();

    private record Owner(Host host, boolean priority) {}

    final MemoryJournal.Records journals = new MemoryJournal.Records();
    final Wire wire = new Wire();
    final ActorSystem<Void> system;
    /** The running simulation. */
    EventQueue queue;
    private final Map<String, Owner> owners = new HashMap<>();
    /** The work of Akka's own actors. It takes no time and draws no random number, so it is the same to a fresh system and a used one. */
    private final Queue<Runnable> shared = new ArrayDeque<>();
    private boolean inShared = true;
    private long started;

    private VirtualActors() {
        OF_THREAD.set(this);
        system = Adapter.toTyped(akka.actor.ActorSystem.create("simulation", ActorSystemSetup
                .create(BootstrapSetup.create(CONFIG), new ActorRefResolverSetup(any -> wire))));
        runShared();
    }

    static VirtualActors ofThread() {
        VirtualActors known = OF_THREAD.get();
        return known == null ? new VirtualActors() : known;
    }

    /** @param priority whether an overload spares it */
    <T> ActorRef<T> start(Host host, Behavior<T> behavior, boolean priority) {
        String name = Long.toString(started++);
        owners.put(name, new Owner(host, priority));
        ActorRef<T> actor = Adapter.spawn(system.classicSystem(), behavior, name);
        host.atEnd(() -> system.classicSystem().stop(Adapter.toClassic(actor)));
        return actor;
    }

    void runShared() {
        inShared = true;
        for (Runnable task = shared.poll(); task != null; task = shared.poll()) {
            task.run();
        }
        inShared = false;
    }

    /** Call it when all hosts have ended, and their actors have stopped. */
    void reset() {
        owners.clear();
        journals.clear();
        wire.clear();
    }

    private void execute(Runnable task) {
        Owner owner = task instanceof Mailbox mailbox
                ? owners.get(topLevel(mailbox.actor().self().path()).name())
                : inShared ? null : new Owner(queue.current, false);
        if (owner == null) {
            shared.add(task);
        } else {
            queue.add(new Event(owner.host, task, task instanceof Mailbox),
                    owner.host.isAlive() ? owner.host.cpuDelay(owner.priority) : 0);
        }
    }

    private static ActorPath topLevel(ActorPath path) {
        return path.parent().parent() instanceof RootActorPath ? path : topLevel(path.parent());
    }

    /** Created by Akka. */
    public static final class Executor extends ExecutorServiceConfigurator {
        private final VirtualActors actors = OF_THREAD.get();

        public Executor(Config config, DispatcherPrerequisites prerequisites) {
            super(config, prerequisites);
        }

        @Override
        public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory threads) {
            return () -> new ThreadPoolExecutor(0, 1, 0, TimeUnit.SECONDS, new SynchronousQueue<>()) {
                @Override
                public void execute(Runnable task) {
                    actors.execute(task);
                }
            };
        }
    }

    /** Created by Akka. A timer belongs to the host that sets it. */
    public static final class Scheduler extends AbstractScheduler {
        private final VirtualActors actors = OF_THREAD.get();

        public Scheduler(Config config, LoggingAdapter log, ThreadFactory threads) {}

        @Override
        public double maxFrequency() {
            return 1_000;
        }

        @Override
        public Cancellable scheduleOnce(FiniteDuration delay, Runnable task, ExecutionContext executor) {
            // Akka's own actors set only timeouts, and their work takes no time here.
            Event event = actors.inShared
                    ? new Event(null, task, false)
                    : actors.queue.current.post(Math.max(EventQueue.MILLI, delay.toNanos()), task);
            return new Cancellable() {
                @Override
                public boolean cancel() {
                    event.cancelled = true;
                    return true;
                }

                @Override
                public boolean isCancelled() {
                    return event.cancelled;
                }
            };
        }

        @Override
        @SuppressWarnings("deprecation") // deprecated for callers only
        public Cancellable schedule(FiniteDuration first, FiniteDuration interval, Runnable task,
                ExecutionContext executor) {
            throw new UnsupportedOperationException("nothing in a node runs at a fixed rate");
        }
    }
}
