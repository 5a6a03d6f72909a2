package starling.api;

import static java.util.Map.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/** Checks the class files of the product against {@code dependency-rules.txt}, and for cycles and calls that it must not make. */
@Tag("slow")
class ArchitectureTest {
    private static final int LARGEST_CYCLE = 6;
    private static final int MOST_CLASSES_IN_CYCLES = 92;

    /** The real machine, what the simulation replaces by models, and what only names log lines and directories. */
    private static final Pattern NOT_SIMULATED = Pattern.compile("^[^<]*<starling.(" + String.join("|",
            "media.port.(Clocks|SystemTimers|Threads|ConnectionLimit.<init>\\(int\\))",
            "media.recording.(WorkDirectory|MediaWriter)",
            "cluster.(link|ledger|trust|ProcessPlatform|SleepingScheduler|Repetition|node.AkkaTransport|journal.JournalStore)",
            "api.operation.RpcDispatcher",
            "api.webhook.(Auth|(Session|Stats)Webhook|Webhook(s|Client|Signer|Delivery)|ChannelWebhooks.awaitIdle)")
            + ")");
    private static final Path API = Path.of(System.getProperty("basedir", "."));
    private static final JavaClasses STARLING = new ClassFileImporter()
            .importPaths(Stream.of("../core", "../media-actors", "../cluster", "../cluster/partition", ".", "load")
                    .map(module -> API.resolve(module).resolve("target/classes")).toList());
    /** The classes that each class uses. A nested class counts as the class around it. */
    private static final Map<String, Set<String>> USES = uses();

    /** Every module of the build and the modules of ours that it may name in its pom.xml. */
    private static final Map<String, Set<String>> ALLOWED = Map.ofEntries(
            entry("core", Set.of()),
            entry("core/bench", Set.of("core", "media-actors")),
            entry("core/testing", Set.of()),
            entry("media-actors", Set.of("core", "testing")),
            entry("cluster/partition", Set.of()),
            entry("cluster", Set.of("media-actors", "partition", "testing")),
            entry("api", Set.of("cluster", "partition", "load")),
            entry("api/load", Set.of("core")),
            entry("api/browser-test", Set.of("core", "load", "partition", "testing", "api")),
            entry("api/partition-test", Set.of("partition", "api", "load")),
            entry("api/fuzz", Set.of("api")),
            entry("api/server", Set.of()),
            entry("api/server/example/spring", Set.of("starling-server")),
            entry("core/lint", Set.of()));

    static List<DependencyRule> rules() throws IOException {
        return DependencyRule.parse(Files.readString(API.resolve("src/test/resources/dependency-rules.txt")));
    }

    @Test
    void shouldFollowTheDependencyRules() throws IOException {
        List<String> violations = new ArrayList<>();
        for (DependencyRule rule : rules()) {
            USES.forEach((user, targets) -> targets.stream().filter(target -> rule.forbids(user, target))
                    .forEach(target -> violations
                            .add(user + " uses " + target + ", against the rule \"" + rule + "\". " + rule.reason())));
        }

        assertTrue(violations.isEmpty(), () -> "see dependency-rules.txt:\n" + String.join("\n", violations));
    }

    /** A rule about a class that was renamed would hold for ever. */
    @Test
    void shouldNameOnlyExistingClassesInTheRules() throws IOException {
        assertEquals(List.of(),
                rules().stream().flatMap(DependencyRule::names).filter(DependencyRule::isOurs).distinct().filter(
                        name -> USES.keySet().stream().noneMatch(type -> DependencyRule.Names.covers(name, type)))
                        .toList(),
                "names in dependency-rules.txt that match no class");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            api.log | uses only | core;            api.log.A;  media.B;        true
            api.log | uses only | core;            api.log.A;  api.log.B;      false
            api.log | uses only | core;            api.log.A;  akka.B;         false
            api.log | uses only | core;            api.logs.A; media.B;        false
            api | never uses | core.{ice,rtp};     api.A;      core.rtp.B;     true
            api | never uses | * except java;      api.A;      akka.B;         true
            api | never uses | * except java;      api.A;      java.util.List; false
            api.A | alone uses | media.*;          api.B;      media.actor.C;  true
            api.A | alone uses | media.*;          api.B;      media.C;        false
            api.A | alone uses | media.*;          api.A;      media.actor.C;  false""")
    void shouldReadARuleAsItIsWritten(String row, String user, String target, boolean forbidden) {
        assertEquals(forbidden, DependencyRule.parse(row).get(0).forbids(user, target));
    }

    @Test
    void shouldReadNoClockInTheCore() {
        Pattern clock = Pattern.compile("java.lang.System.(nanoTime|currentTimeMillis).*|java.time.\\w+.now\\(.*"
                + "|java.time.Clock.system.*|java.util.Date.<init>\\(\\)");

        assertEquals(List.of(), accesses("starling.core", clock), "time is a parameter");
    }

    /** The simulated cluster can repeat a seed only if the code in it takes time, threads and randomness from {@code NodePlatform}. */
    @Test
    void shouldUseNoTimerAndNoRandomnessOfTheJdkInTheSimulatedCode() {
        Pattern unrepeatable = Pattern.compile(String.join("|", "java.lang.System.(nanoTime|currentTimeMillis).*",
                "java.time.\\w+.(now|system\\w*)\\(.*", "java.lang.Thread.(<init>|sleep).*", "java.util.Timer.*",
                "java.util.concurrent.(Executors|ForkJoinPool|ThreadLocalRandom|\\w*ThreadPoolExecutor.<init>|locks.LockSupport).*",
                "java.util.concurrent.Complet\\w+.(orTimeout|completeOnTimeout|delayedExecutor|\\w+Async(?!.*Executor)).*",
                "java.util.(Splittable)?Random.<init>\\(\\)", "java.security.SecureRandom.<init>.*",
                "java.util.(UUID.randomUUID|Collections.shuffle|random.RandomGenerator.(of|getDefault))\\(.*",
                "java.lang.Math.random.*",
                "starling.media.port.Clocks.SYSTEM", "akka.actor.typed.javadsl.AskPattern.*", "akka.pattern.Patterns.*",
                "akka.actor.\\w+.actorSelection.*"));
        List<String> found = Stream
                .of("media.actor", "media.feature", "media.channel", "media.members", "media.move", "media.port",
                        "media.recording", "cluster", "api.operation", "api.webhook")
                .flatMap(simulated -> accesses("starling." + simulated, unrepeatable).stream())
                .filter(access -> !NOT_SIMULATED.matcher(access).find()).toList();

        assertEquals(List.of(), found, "use Clocks, its Timers, the node's RandomGenerator and NodeTransport");
    }

    /** Under {@code ar_EG} such calls write other digits, under {@code tr_TR} other letters, and Java 17 takes its charset from the locale. */
    @Test
    void shouldCallNothingThatDependsOnTheDefaultLocale() {
        Pattern dependent = Pattern.compile(String.join("|",
                "java.lang.String.(formatted.*|to(Lower|Upper)Case\\(\\)|getBytes\\(\\)|<init>\\(\\[B(, int, int)?\\))",
                "java.(lang.String|io.\\w+).(format|printf)\\(java.lang.String.*",
                "java.io.(InputStreamReader|OutputStreamWriter|FileReader|FileWriter).<init>(?!.*Charset).*",
                "java.time.format.DateTimeFormatter(Builder)?.(ofPattern|ofLocalized|toFormatter)(?!.*Locale).*",
                "java.(text.\\w*(Format|Collator)\\w*|util.(Formatter|Scanner|Calendar)).(<init>|get\\w*Instance|format)(?!.*Locale).*",
                "java.util.Locale.getDefault.*"));

        assertEquals(List.of(), accesses("starling", dependent), "pass Locale.ROOT or a charset");
    }

    @Test
    void shouldHaveNoCyclesBetweenPackages() {
        Map<String, Set<String>> packages = new TreeMap<>();
        USES.forEach((user, targets) -> targets.stream().filter(USES::containsKey).forEach(
                target -> packages.computeIfAbsent(packageOf(user), name -> new TreeSet<>()).add(packageOf(target))));

        assertEquals(List.of(), cycles(packages), "packages that use each other");
    }

    @Test
    void shouldHaveOnlyFewAndSmallCyclesOfClasses() {
        List<Set<String>> cycles = cycles(USES);
        int classes = cycles.stream().mapToInt(Set::size).sum();

        assertEquals(List.of(), cycles.stream().filter(cycle -> cycle.size() > LARGEST_CYCLE).toList(),
                "cycles of more than " + LARGEST_CYCLE + " classes");
        assertTrue(classes <= MOST_CLASSES_IN_CYCLES,
                () -> classes + " classes are in cycles, at most " + MOST_CLASSES_IN_CYCLES + " may be: " + cycles);
    }

    @Test
    void shouldNameModulesInOneDirection() throws Exception {
        Path root = API.toAbsolutePath().normalize().getParent();
        Set<String> modules = new TreeSet<>();
        NodeList named = pom(root.resolve("pom.xml")).getElementsByTagName("module");
        for (int i = 0; i < named.getLength(); i++) {
            modules.add(named.item(i).getTextContent().strip());
        }

        assertEquals(new TreeSet<>(ALLOWED.keySet()), modules, "modules of the build");
        for (String module : modules) {
            Set<String> refused = ourDependencies(pom(root.resolve(module).resolve("pom.xml")));
            refused.removeAll(ALLOWED.get(module));
            assertEquals(Set.of(), refused, module + " must not depend on");
        }
    }

    private static List<String> accesses(String fromPackage, Pattern target) {
        return STARLING.stream().filter(type -> type.getName().startsWith(fromPackage))
                .flatMap(type -> type.getAccessesFromSelf().stream())
                .filter(access -> target.matcher(access.getTarget().getFullName()).matches())
                .map(JavaAccess::getDescription).sorted().toList();
    }

    private static Map<String, Set<String>> uses() {
        Map<String, Set<String>> uses = new TreeMap<>();
        for (JavaClass type : STARLING) {
            Set<String> targets = uses.computeIfAbsent(nameOf(type), name -> new TreeSet<>());
            type.getDirectDependenciesFromSelf().forEach(use -> targets.add(nameOf(use.getTargetClass())));
        }
        return uses;
    }

    private static String nameOf(JavaClass type) {
        return type.getBaseComponentType().getName().replaceFirst("^starling\\.", "").replaceFirst("\\$.*", "");
    }

    private static String packageOf(String type) {
        return type.substring(0, type.lastIndexOf('.'));
    }

    /** The groups whose members all reach each other. */
    private static List<Set<String>> cycles(Map<String, Set<String>> uses) {
        Map<String, Set<String>> reached = new TreeMap<>();
        uses.keySet().forEach(name -> reached.put(name, reachedFrom(name, uses)));
        return reached.entrySet().stream()
                .<Set<String>>map(from -> from.getValue().stream().filter(to -> reached.get(to).contains(from.getKey()))
                        .collect(Collectors.toCollection(TreeSet::new)))
                .filter(cycle -> cycle.size() > 1).distinct().toList();
    }

    private static Set<String> reachedFrom(String start, Map<String, Set<String>> uses) {
        Set<String> reached = new HashSet<>();
        List<String> front = List.of(start);
        while (!front.isEmpty()) {
            front = front.stream().flatMap(name -> uses.get(name).stream()).filter(uses::containsKey)
                    .filter(reached::add).toList();
        }
        return reached;
    }

    private static Set<String> ourDependencies(Element pom) {
        Set<String> names = new TreeSet<>();
        NodeList dependencies = pom.getElementsByTagName("dependency");
        for (int i = 0; i < dependencies.getLength(); i++) {
            Element dependency = (Element) dependencies.item(i);
            if (text(dependency, "groupId").equals("starling")) {
                names.add(text(dependency, "artifactId"));
            }
        }
        return names;
    }

    private static String text(Element parent, String name) {
        return parent.getElementsByTagName(name).item(0).getTextContent().strip();
    }

    private static Element pom(Path file) throws Exception {
        DocumentBuilderFactory factory = DocumentBuilderFactory.newInstance();
        factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
        return factory.newDocumentBuilder().parse(file.toFile()).getDocumentElement();
    }
}
