package starling.media;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.media.actor.LocalRegistry;
import starling.media.actor.NodeActor;

/** The engine knows no actor, the ports neither, the actors know no socket, and none knows cluster or HTTP. */
@Tag("slow")
class MediaArchitectureTest {
    private static final JavaClasses MEDIA = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("starling.media");

    @ParameterizedTest
    @ValueSource(strings = {"akka..", "scala..", "starling.media.actor..", "starling.media.port..",
            "starling.media.channel..", "starling.media.members..", "com.fasterxml.jackson..", "java.net.http.."})
    void shouldKeepOutOfTheEngine(String packages) {
        noClasses().that().resideInAPackage("starling.media.engine..").should().dependOnClassesThat()
                .resideInAPackage(packages).check(MEDIA);
    }

    @ParameterizedTest
    @ValueSource(strings = {"akka.cluster..", "akka.http..", "akka.stream..", "akka.persistence..",
            "java.nio.channels..", "java.net.http..", "starling.core.srtp..", "starling.core.rtp..",
            "starling.core.rtcp..", "starling.core.turn..", "starling.core.stun..", "starling.core.dtls.."})
    void shouldKeepOutOfTheActors(String packages) {
        noClasses().that().resideInAPackage("starling.media.actor..").should().dependOnClassesThat()
                .resideInAPackage(packages).allowEmptyShould(true).check(MEDIA);
    }

    @ParameterizedTest
    @ValueSource(strings = {"akka..", "scala..", "starling.media.actor.."})
    void shouldKeepOutOfWhatKnowsNoActors(String packages) {
        noClasses().that()
                .resideInAnyPackage("starling.media.port..", "starling.media.channel..", "starling.media.members..",
                        "starling.media.tls..", "starling.media.forwarding..", "starling.media.capture..",
                        "starling.media.streaming..")
                .should()
                .dependOnClassesThat().resideInAPackage(packages).check(MEDIA);
    }

    /** What lies below the engine's own package is its inside. */
    @Test
    void shouldShowOfTheEngineOnlyItsContract() {
        noClasses().that()
                .resideInAnyPackage("starling.media.actor..", "starling.media.port..", "starling.media.channel..",
                        "starling.media.members..", "starling.media.forwarding..", "starling.media.capture..",
                        "starling.media.streaming..")
                .should().dependOnClassesThat().resideInAPackage("starling.media.engine.*..").check(MEDIA);
    }

    /** Whoever puts a node together needs these two; all others talk to the actors through the ports. */
    @Test
    void shouldShowOfTheActorsOnlyWhatStartsThem() {
        noClasses().that().resideInAPackage("starling.media.actor").and().areTopLevelClasses().and()
                .doNotBelongToAnyOf(NodeActor.class, LocalRegistry.class).should().bePublic().check(MEDIA);
        noClasses().that().resideOutsideOfPackage("starling.media.actor..").should().dependOnClassesThat()
                .resideInAPackage("starling.media.actor.*..").check(MEDIA);
    }

    /** All they know of each other is what they say. */
    @Test
    void shouldKeepConnectionsAndBranchesApart() {
        slices().matching("starling.media.actor.(connection|branch)..").should().notDependOnEachOther().check(MEDIA);
    }

    /** Another protocol comes in where its clients are accepted; nothing behind that is to tell them apart. */
    @Test
    void shouldKnowSignalingByWebSocketOnlyWhereItsClientsAreAccepted() {
        noClasses().that().doNotHaveFullyQualifiedName("starling.media.actor.NodeActor").should()
                .dependOnClassesThat().haveFullyQualifiedName("starling.core.signaling.SignalingSession").check(MEDIA);
    }

    @Test
    void shouldHaveNoCircleBetweenPackages() {
        slices().matching("starling.media.(**)").should().beFreeOfCycles().check(MEDIA);
    }

    @ParameterizedTest
    @ValueSource(strings = {"starling.cluster..", "starling.api..", "starling.load.."})
    void shouldNotKnowWhatIsBuiltOnIt(String packages) {
        noClasses().should().dependOnClassesThat().resideInAPackage(packages).check(MEDIA);
    }
}
