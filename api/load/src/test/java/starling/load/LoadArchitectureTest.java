package starling.load;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The load tool is a client: of ours it knows the protocol cores and nothing of the server. */
@Tag("slow")
class LoadArchitectureTest {
    private static final JavaClasses LOAD = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests()).importPackages("starling.load");

    @ParameterizedTest
    @ValueSource(strings = {"akka..", "starling.media..", "starling.cluster..", "starling.api.."})
    void shouldNotDependOn(String packages) {
        noClasses().should().dependOnClassesThat().resideInAPackage(packages).check(LOAD);
    }

    @Test
    void shouldHaveNoCircleBetweenPackages() {
        slices().matching("starling.(**)").should().beFreeOfCycles().check(LOAD);
    }
}
