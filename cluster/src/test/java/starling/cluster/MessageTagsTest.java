package starling.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import akka.actor.ExtendedActorSystem;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.javadsl.Adapter;
import akka.serialization.SerializationExtension;
import com.typesafe.config.ConfigFactory;
import java.io.NotSerializableException;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import starling.cluster.node.TaggedMessage;

class MessageTagsTest {

    record Before(String text, Optional<Long> number) implements TaggedMessage {}

    record Renamed(String text) implements TaggedMessage {}

    @Test
    void shouldFindTheTypeByItsTagAndNotByItsName() throws Exception {
        ActorTestKit kit = ActorTestKit
                .create(ConfigFactory.parseString("akka.actor.provider = local, akka.logger-startup-timeout = 60s")
                        .withFallback(ConfigFactory.parseResources("starling-cluster.conf"))
                        .withFallback(ConfigFactory.load()));
        try {
            ExtendedActorSystem system = (ExtendedActorSystem) Adapter.toClassic(kit.system());
            MessageTags writer = new MessageTags(system, Map.of("example", Before.class));
            MessageTags reader = new MessageTags(system, Map.of("example", Renamed.class));
            Before message = new Before("text", Optional.of(1L));
            byte[] bytes = writer.toBinary(message);

            assertInstanceOf(MessageTags.class, SerializationExtension.get(system).findSerializerFor(message));
            assertEquals(message, writer.fromBinary(bytes, writer.manifest(message)));
            assertEquals(new Renamed("text"), reader.fromBinary(bytes, writer.manifest(message)));
            assertThrows(NotSerializableException.class, () -> reader.fromBinary(bytes, "of-the-next-version"));
            assertThrows(IllegalArgumentException.class, () -> reader.manifest(message));
        } finally {
            kit.shutdownTestKit();
        }
    }
}
