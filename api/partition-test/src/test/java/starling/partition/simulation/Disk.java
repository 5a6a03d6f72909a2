package starling.partition.simulation;

import akka.persistence.PersistentRepr;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import starling.cluster.journal.JournalStorage;
import starling.cluster.journal.OutboxStorage;

/** The databases of one node, which outlive its processes. A write is durable at once. */
final class Disk implements JournalStorage, OutboxStorage {
    final RaftModel.Log ledger = new RaftModel.Log();
    /** The journal as of the last crash. The actors of a dead process still run while they stop, and may write more. */
    List<PersistentRepr> journal = List.of();
    private final Map<Long, Entry> outbox = new TreeMap<>();

    int storedWebhooks() {
        return outbox.size();
    }

    @Override
    public void scan(Visitor visitor) {
        outbox.values().forEach(entry -> visitor.entry(entry.id(), entry.lane(), entry.body().length));
    }

    @Override
    public void write(List<Entry> added, List<Long> removed) {
        removed.forEach(outbox::remove);
        added.forEach(entry -> outbox.put(entry.id(), entry));
    }

    @Override
    public Optional<byte[]> read(long id) {
        return Optional.ofNullable(outbox.get(id)).map(Entry::body);
    }

    @Override
    public Config config() {
        return ConfigFactory.empty();
    }

    @Override
    public boolean written(long sequence) {
        return true;
    }

    @Override
    public void disconnect() {}

    @Override
    public void close() {}
}
