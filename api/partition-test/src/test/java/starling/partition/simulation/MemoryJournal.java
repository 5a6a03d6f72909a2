package starling.partition.simulation;

import akka.persistence.AtomicWrite;
import akka.persistence.PersistentRepr;
import akka.persistence.journal.japi.AsyncWriteJournal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;

/** A journal for Akka Persistence that writes at once, and outlives the simulated processes. Created by Akka. */
public final class MemoryJournal extends AsyncWriteJournal {
    /** By persistence id. */
    static final class Records {
        private final Map<String, List<PersistentRepr>> written = new HashMap<>();

        List<PersistentRepr> of(String id) {
            return written.computeIfAbsent(id, any -> new ArrayList<>());
        }

        void clear() {
            written.clear();
        }
    }

    private final Records records = VirtualActors.ofThread().journals;

    @Override
    public Future<Iterable<Optional<Exception>>> doAsyncWriteMessages(Iterable<AtomicWrite> writes) {
        List<Optional<Exception>> results = new ArrayList<>();
        for (AtomicWrite write : writes) {
            records.of(write.persistenceId()).addAll(CollectionConverters.asJava(write.payload()));
            results.add(Optional.empty());
        }
        return Future.successful(results);
    }

    @Override
    public Future<Void> doAsyncReplayMessages(String id, long from, long to, long max,
            Consumer<PersistentRepr> replay) {
        records.of(id).stream().filter(each -> each.sequenceNr() >= from && each.sequenceNr() <= to).limit(max)
                .forEach(replay);
        return Future.successful(null);
    }

    @Override
    public Future<Long> doAsyncReadHighestSequenceNr(String id, long from) {
        return Future.successful((long) records.of(id).size());
    }

    @Override
    public Future<Void> doAsyncDeleteMessagesTo(String id, long to) {
        throw new UnsupportedOperationException("there are no snapshots");
    }
}
