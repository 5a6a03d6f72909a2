package starling.api.upload;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What is left to do for one recording: its files, held against its ledger.
 *
 * @param tasks in the order of their items
 * @param orphans media files that are gone, and have parts in the storage
 * @param kept whether deleting waits for a recorder
 * @param over whether nothing of it is left to upload or to keep here, nor going to come
 */
record Plan(List<Task> tasks, List<String> orphans, boolean kept, boolean over) {

    enum Step {
        /** Send, verify and tell. */
        UPLOAD,
        /** It was uploaded before deleting was wished, perhaps long ago and into another bucket. */
        VERIFY, DELETE,
        /** Say that its media file is gone. Its .json stays out of the bucket, where it would say that the media is there. */
        MISS
    }

    record Task(Item item, Step step) {}

    static Plan of(RecordingFiles files, Map<String, Ledger.Line> ledger, boolean delete) throws IOException {
        List<Item> items = files.items();
        Optional<Set<String>> unfinished = delete ? files.unfinished() : Optional.empty();
        List<Task> tasks = new ArrayList<>();
        for (Item item : items) {
            Optional<Step> step = step(item, Optional.ofNullable(ledger.get(item.name())), delete);
            step.filter(due -> due != Step.DELETE || unfinished.filter(names -> needs(names, item)).isEmpty())
                    .ifPresent(due -> tasks.add(new Task(item, due)));
        }
        Set<String> media = items.stream().flatMap(item -> item.media().stream())
                .map(path -> path.getFileName().toString()).collect(Collectors.toSet());
        List<String> orphans = ledger.values().stream().filter(line -> line.state() == Ledger.State.PARTS)
                .map(Ledger.Line::name).filter(name -> !media.contains(name)).toList();
        boolean emptied = delete && !ledger.isEmpty() && unfinished.isEmpty() && files.isEmpty();
        return new Plan(tasks, orphans, unfinished.isPresent(),
                emptied || Files.notExists(files.directory(), LinkOption.NOFOLLOW_LINKS));
    }

    private static Optional<Step> step(Item item, Optional<Ledger.Line> noted, boolean delete) {
        if (item.lacksMedia()) {
            // If it was released, this node or one before it has ended between deleting the two.
            return noted.isEmpty()
                    ? Optional.of(Step.MISS)
                    : noted.filter(line -> delete && line.state() == Ledger.State.RELEASED
                            && line.stamp().startsWith(item.stamp() + " ")).map(line -> Step.DELETE);
        }
        if (noted.filter(line -> line.stamp().equals(item.stamp())).isEmpty()) {
            return Optional.of(Step.UPLOAD);
        }
        return noted.filter(line -> delete)
                .map(line -> line.state() == Ledger.State.RELEASED ? Step.DELETE : Step.VERIFY);
    }

    private static boolean needs(Set<String> unfinished, Item item) {
        return item.kind() == Item.Kind.REPORT || unfinished.contains(item.name());
    }

    /** The tasks that wait neither for their time nor for another one; what was not tried yet comes first. */
    List<Task> ready(Retries retries) {
        List<Task> ready = new ArrayList<>();
        Set<String> withParts = new HashSet<>();
        Set<String> withHopefulParts = new HashSet<>();
        boolean uploads = false;
        for (Task task : tasks) {
            Item item = task.item();
            boolean free = switch (item.kind()) {
                case PART -> task.step() != Step.UPLOAD || !withHopefulParts.contains(item.stay());
                case END -> !withParts.contains(item.stay());
                case WHOLE, COMPOSED -> true;
                case REPORT -> task.step() == Step.UPLOAD ? !uploads : tasks.size() == 1;
            };
            if (free && retries.isDue(item.json())) {
                ready.add(task);
            }
            uploads |= task.step() == Step.UPLOAD || task.step() == Step.MISS;
            if (item.kind() == Item.Kind.PART && task.step() == Step.UPLOAD) {
                withParts.add(item.stay());
                if (!retries.isStuck(item.json())) {
                    withHopefulParts.add(item.stay());
                }
            }
        }
        // Deleting first: behind a long upload the file might be another one by then.
        ready.sort(Comparator.comparing((Task task) -> task.step() != Step.DELETE)
                .thenComparing(task -> retries.last(task.item().json())));
        return ready;
    }

    boolean isDone() {
        return tasks.isEmpty() && orphans.isEmpty() && !kept && !over;
    }
}
