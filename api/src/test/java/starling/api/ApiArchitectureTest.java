package starling.api;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.Map.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/** Modules depend in one direction: core, media-actors, cluster, api; the api sees no packet. */
@Tag("slow")
class ApiArchitectureTest {
    private static final JavaClasses STARLING = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("starling");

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
            entry("core/lint", Set.of()));

    @Test
    void shouldDependInOneDirection() {
        layeredArchitecture().consideringOnlyDependenciesInLayers()
                .layer("core").definedBy("starling.core..")
                .layer("media-actors").definedBy("starling.media..")
                .layer("cluster").definedBy("starling.cluster..")
                .layer("api").definedBy("starling.api..")
                .whereLayer("core").mayNotAccessAnyLayer()
                .whereLayer("media-actors").mayOnlyAccessLayers("core")
                .whereLayer("cluster").mayOnlyAccessLayers("core", "media-actors")
                .whereLayer("api").mayNotBeAccessedByAnyLayer()
                .check(STARLING);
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

        assertEquals(List.of(), STARLING.stream().flatMap(type -> type.getAccessesFromSelf().stream())
                .filter(access -> dependent.matcher(access.getTarget().getFullName()).matches())
                .map(JavaAccess::getDescription).sorted().toList(), "pass Locale.ROOT or a charset");
    }

    @Test
    void shouldHaveNoCyclesBetweenPackages() {
        slices().matching("starling.api.(**)").should().beFreeOfCycles().check(STARLING);
    }

    @ParameterizedTest
    @ValueSource(strings = {"starling.core.srtp..", "starling.core.rtp..", "starling.core.rtcp..",
            "starling.core.stream..", "starling.core.dtls..", "starling.core.turn..", "starling.core.ice..",
            "starling.media.actor.*..", "starling.load.."})
    void shouldSeeConnectionsOnlyThroughActors(String packages) {
        noClasses().that().resideInAPackage("starling.api..").should().dependOnClassesThat()
                .resideInAPackage(packages).check(STARLING);
    }

    /** {@link EventLoopNodeStart} starts it; all others know its contract. */
    @Test
    void shouldSeeOfTheEngineOnlyItsContract() {
        noClasses().that().resideInAPackage("starling.api..").and()
                .doNotHaveFullyQualifiedName(EventLoopNodeStart.class.getName()).should().dependOnClassesThat()
                .resideInAPackage("starling.media.engine.*..").check(STARLING);
    }

    @Test
    void shouldNameModulesInOneDirection() throws Exception {
        Path root = Path.of(System.getProperty("basedir", ".")).toAbsolutePath().normalize().getParent();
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
