package starling.media.actor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.lang.reflect.ParameterizedType;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.media.actor.branch.BranchActor;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.connection.ConnectionActor;
import starling.media.actor.connection.ConnectionPart;
import starling.media.actor.connection.migration.ArrivalActor;
import starling.media.actor.connection.standby.StandbyActor;

/** Java does not check that a receive builder is complete: this does, from the class files. */
class HandlersTest {
    private static final JavaClasses ACTORS = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("starling.media.actor");

    @ParameterizedTest
    @ValueSource(classes = {ConnectionActor.class, BranchActor.class, NodeActor.class})
    void shouldHandleEveryMessage(Class<?> actor) {
        Class<?> command = (Class<?>) ((ParameterizedType) actor.getGenericSuperclass()).getActualTypeArguments()[0];
        List<String> own = handledBy(Stream.of(actor), command);
        // A connection that comes from another node begins as an arrival or a standby.
        List<String> early = actor == ConnectionActor.class
                ? handledBy(Stream.of(ArrivalActor.class, StandbyActor.class), command)
                : own;
        List<String> ofParts = ACTORS.stream()
                .filter(type -> actor == ConnectionActor.class && type.isAssignableTo(ConnectionPart.class))
                .flatMap(part -> part.getMethod("onMessage", command).getInstanceofChecks().stream())
                .map(check -> check.getRawType().getName()).toList();

        assertEquals(List.of(), ACTORS.stream().filter(type -> type.isAssignableTo(command) && !type.isInterface())
                .filter(message -> Stream
                        .concat((message.isAssignableTo(ConnectionCommand.BeforeArrival.class) ? early : own).stream(),
                                ofParts.stream())
                        .noneMatch(message::isAssignableTo))
                .toList());
    }

    private static List<String> handledBy(Stream<Class<?>> actors, Class<?> command) {
        return actors.flatMap(actor -> ACTORS.get(actor).getCodeUnits().stream())
                .filter(method -> Set.of("createReceive", "handlers", "<clinit>").contains(method.getName()))
                .flatMap(method -> method.getReferencedClassObjects().stream())
                .filter(literal -> !literal.getValue().isEquivalentTo(command)) // a catch-all proves nothing
                .map(literal -> literal.getValue().getName()).toList();
    }
}
