package starling.cluster;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.properties.HasName;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.id.ChannelId;
import starling.media.channel.HubNews;
import starling.media.port.BranchPort;

/** The cluster places and finds channels; it serves no HTTP and touches no packet. */
@Tag("slow")
class ClusterArchitectureTest {
    private static final JavaClasses CLUSTER = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("starling.cluster");
    private static final DescribedPredicate<HasName> FACADE = nameMatching("starling\\.media\\.engine\\."
            + "(MediaNode|MediaAddresses|MediaEvents|MediaCloseReason|MediaStats|NodeMediaStats|LabelStats|RelayEndpoint"
            + "|RelayPeerStats)(\\$.*)?");
    /** Each package is a slice, the one that puts all together included. */
    private static final SliceAssignment PACKAGES = new SliceAssignment() {
        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
            return SliceIdentifier.of(type.getPackageName());
        }

        @Override
        public String getDescription() {
            return "packages";
        }
    };

    @ParameterizedTest
    @ValueSource(strings = {"akka.http..", "starling.api..", "starling.load..", "starling.core.srtp..",
            "starling.core.rtp..", "starling.core.rtcp..", "starling.core.stun..", "starling.core.turn..",
            "starling.core.dtls..", "starling.core.sdp..", "starling.media.actor.*.."})
    void shouldNotDependOn(String packages) {
        noClasses().should().dependOnClassesThat().resideInAPackage(packages).check(CLUSTER);
    }

    @Test
    void shouldHaveNoCircleBetweenPackages() {
        slices().assignedFrom(PACKAGES).should().beFreeOfCycles().check(CLUSTER);
    }

    /** Who is a member does not depend on who talks to whom. */
    @Test
    void shouldKeepChannelsOutOfTheMembership() {
        noClasses().that().resideInAPackage("starling.cluster.membership..").should()
                .dependOnClassesThat(assignableTo(ChannelId.class).or(assignableTo(HubNews.class))
                        .or(assignableTo(BranchPort.class)))
                .check(CLUSTER);
    }

    @Test
    void shouldSeeOnlyTheFacadeOfTheEngine() {
        noClasses().should().dependOnClassesThat(resideInAPackage("starling.media.engine..").and(not(FACADE)))
                .check(CLUSTER);
    }
}
