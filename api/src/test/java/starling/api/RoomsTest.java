package starling.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A package is a room that one can know. Who finds one too full, or everybody in it knowing everybody, puts up a wall: a package of its own
 * for what belongs together, or an interface for what one class needs of another.
 */
@Tag("slow")
class RoomsTest {
    private static final int MOST_FILES = 35;
    private static final int LARGEST_CIRCLE = 6;
    /** How many classes are in circles at all. Fewer are welcome, and written down here; more are a reason to look again. */
    private static final int IN_CIRCLES = 92;

    private static final JavaClasses STARLING = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPaths(Stream.of("../core", "../media-actors", "../cluster", "../cluster/partition", ".", "load")
                    .map(module -> Path.of(System.getProperty("basedir", "."), module, "target/classes")).toList());

    @Test
    void shouldHaveNoPackageWithMoreFilesThanOneCanKnow() {
        Map<String, Long> files = STARLING.stream().filter(JavaClass::isTopLevelClass)
                .filter(type -> !type.getSimpleName().equals("package-info"))
                .collect(Collectors.groupingBy(JavaClass::getPackageName, Collectors.counting()));
        files.values().removeIf(count -> count <= MOST_FILES);

        assertEquals(Map.of(), files, "packages with more than " + MOST_FILES + " files");
    }

    @Test
    void shouldHaveOnlySmallCirclesOfClasses() {
        List<Set<String>> circles = circles();

        assertEquals(List.of(), circles.stream().filter(circle -> circle.size() > LARGEST_CIRCLE).toList(),
                "circles of more than " + LARGEST_CIRCLE + " classes that need each other");
        assertEquals(IN_CIRCLES, circles.stream().mapToInt(Set::size).sum(),
                "classes in circles (if they are fewer now, write the number into this test): " + circles);
    }

    /** Classes that need each other, directly or by way of others; those inside a class count as that one. */
    private static List<Set<String>> circles() {
        Map<String, Set<String>> needs = new HashMap<>();
        STARLING.forEach(type -> type.getDirectDependenciesFromSelf().forEach(
                need -> needs.computeIfAbsent(file(type), name -> new TreeSet<>()).add(file(need.getTargetClass()))));
        Map<String, Set<String>> reached = new HashMap<>();
        needs.keySet().forEach(name -> reached.put(name, reachedFrom(name, needs)));
        return reached.entrySet().stream()
                .map(from -> from.getValue().stream()
                        .filter(to -> reached.getOrDefault(to, Set.of()).contains(from.getKey()))
                        .collect(Collectors.toCollection(TreeSet::new)))
                .filter(circle -> circle.size() > 1).map(circle -> (Set<String>) circle).distinct().toList();
    }

    private static Set<String> reachedFrom(String start, Map<String, Set<String>> needs) {
        Set<String> reached = new TreeSet<>();
        List<String> front = List.of(start);
        while (!front.isEmpty()) {
            front = front.stream().flatMap(name -> needs.getOrDefault(name, Set.of()).stream()).filter(reached::add)
                    .toList();
        }
        return reached;
    }

    private static String file(JavaClass type) {
        return type.getName().replaceFirst("[$\\[;].*", "");
    }
}
