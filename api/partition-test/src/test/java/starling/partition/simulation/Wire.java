package starling.partition.simulation;

import akka.actor.ActorPath;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import akka.serialization.Serializer;
import akka.serialization.Serializers;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Passes messages through the real serializers. An actor reference in a message arrives as one that sends back over the network. */
final class Wire extends ActorRefResolver {
    private static final int MAX_FRAME_BYTES = 256 << 10;

    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Frame(int serializer, String manifest, byte[] bytes) {}

    /** A reference that is no actor. */
    record Reference<T>(Consumer<T> receiver) implements ActorRef<T> {
        @Override
        public void tell(T message) {
            receiver.accept(message);
        }

        @Override
        public <U extends T> ActorRef<U> narrow() {
            return unsafeUpcast();
        }

        @Override
        @SuppressWarnings("unchecked")
        public <U> ActorRef<U> unsafeUpcast() {
            return (ActorRef<U>) this;
        }

        @Override
        public String toString() {
            return "Actor[]";
        }

        @Override
        public ActorPath path() {
            throw new UnsupportedOperationException();
        }

        @Override
        public int compareTo(ActorRef<?> other) {
            throw new UnsupportedOperationException();
        }
    }

    private record Target(SimulatedTransport home, ActorRef<Object> actor) {}

    private record Remote(SimulatedTransport from, Target to) implements Consumer<Object> {
        @Override
        public void accept(Object message) {
            from.send(to.home, message, to.actor::tell);
        }
    }

    private final List<Target> targets = new ArrayList<>();
    private SimulatedTransport here;

    Frame write(SimulatedTransport from, Object message) {
        here = from;
        Serializer serializer = serialization().findSerializerFor(message);
        byte[] bytes = serialization().serialize(message).get();
        if (bytes.length > MAX_FRAME_BYTES) {
            throw new IllegalArgumentException(message.getClass() + " has " + bytes.length + " bytes");
        }
        return new Frame(serializer.identifier(), Serializers.manifestFor(serializer, message), bytes);
    }

    Object read(SimulatedTransport at, Frame frame) {
        here = at;
        return serialization().deserialize(frame.bytes, frame.serializer, frame.manifest).get();
    }

    void clear() {
        targets.clear();
        here = null;
    }

    private static Serialization serialization() {
        return SerializationExtension.get(VirtualActors.ofThread().system);
    }

    @Override
    public <T> String toSerializationFormat(ActorRef<T> actor) {
        targets.add(actor instanceof Reference<T> reference && reference.receiver instanceof Remote remote
                ? remote.to
                : new Target(here, actor.unsafeUpcast()));
        return Integer.toString(targets.size() - 1);
    }

    @Override
    public <T> ActorRef<T> resolveActorRef(String text) {
        return new Reference<>(new Remote(here, targets.get(Integer.parseInt(text)))).unsafeUpcast();
    }
}
