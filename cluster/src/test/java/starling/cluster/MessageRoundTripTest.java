package starling.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.javadsl.Adapter;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import akka.serialization.SerializerWithStringManifest;
import akka.serialization.jackson.JacksonCborSerializer;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.typesafe.config.ConfigFactory;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import starling.cluster.members.MembersActor;
import starling.cluster.node.ClusterMessage;
import starling.cluster.node.TaggedMessage;

/** What one node writes the other must be able to read: every message that crosses, with the binding of production. */
class MessageRoundTripTest {
    private static ActorTestKit kit;

    @BeforeAll
    static void startSystem() {
        kit = ActorTestKit.create(MessageExamples.SYSTEM, ConfigFactory
                .parseString("akka.actor.provider = local, akka.logger-startup-timeout = 60s")
                .withFallback(ConfigFactory.parseResources("starling-cluster.conf"))
                .withFallback(ConfigFactory.load()));
    }

    @AfterAll
    static void stopSystem() {
        kit.shutdownTestKit();
    }

    @Test
    void shouldCrossNodesUnchanged() {
        List<Object> messages = new MessageExamples(kit.system()).all();

        messages.forEach(message -> assertEquals(message, throughCbor(message)));

        Set<String> tried = messages.stream().map(message -> message.getClass().getName())
                .collect(Collectors.toCollection(TreeSet::new));
        Set<String> all = new ClassFileImporter().withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages("starling.cluster").stream()
                .filter(type -> type.isAssignableTo(ClusterMessage.class) && !type.isInterface()
                        && !type.getModifiers().contains(JavaModifier.ABSTRACT))
                .map(JavaClass::getName).collect(Collectors.toCollection(TreeSet::new));
        assertEquals(all, tried, "every message has its example here");
    }

    /** The next release may have added fields. */
    @Test
    void shouldIgnoreUnknownFields() {
        Serialization serialization = SerializationExtension.get(Adapter.toClassic(kit.system()));
        JacksonCborSerializer cbor = assertInstanceOf(JacksonCborSerializer.class,
                serialization.findSerializerFor(new MembersActor.Reached(true, 3)));
        String manifest = cbor.manifest(new MembersActor.Reached(true, 3));
        // {"found": true, "members": 3, "added": 1} in CBOR (RFC 8949 section 3)
        byte[] newer = {(byte) 0xA3, 0x65, 'f', 'o', 'u', 'n', 'd', (byte) 0xF5, 0x67, 'm', 'e', 'm', 'b', 'e', 'r',
                's',
                0x03, 0x65, 'a', 'd', 'd', 'e', 'd', 0x01};

        assertEquals(new MembersActor.Reached(true, 3), cbor.fromBinary(newer, manifest));
    }

    private static Object throughCbor(Object message) {
        Serialization serialization = SerializationExtension.get(Adapter.toClassic(kit.system()));
        SerializerWithStringManifest cbor = (SerializerWithStringManifest) serialization.findSerializerFor(message);
        assertEquals(message instanceof TaggedMessage ? MessageTags.class : JacksonCborSerializer.class,
                cbor.getClass());
        byte[] bytes = serialization.serialize(message).get();
        assertTrue(bytes.length < 1000, message + " takes " + bytes.length + " bytes");
        return serialization.deserialize(bytes, cbor.identifier(), cbor.manifest(message)).get();
    }
}
