package starling.server;

import java.io.IOException;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Collects a response body, and closes the connection if it exceeds a limit. Java 25 has {@code BodySubscribers.limiting} for this. */
@NullMarked
final class BoundedBody implements BodySubscriber<byte[]> {
    static final class TooLongException extends IOException {
        private static final long serialVersionUID = 1L;
    }

    private final BodySubscriber<byte[]> bytes = BodySubscribers.ofByteArray();
    private Flow.@Nullable Subscription subscription;
    private long remainingBytes;

    BoundedBody(int maxBytes) {
        remainingBytes = maxBytes;
    }

    @Override
    public CompletionStage<byte[]> getBody() {
        return bytes.getBody();
    }

    @Override
    public void onSubscribe(Flow.Subscription given) {
        subscription = given;
        bytes.onSubscribe(given);
    }

    @Override
    public void onNext(List<ByteBuffer> buffers) {
        remainingBytes -= buffers.stream().mapToLong(ByteBuffer::remaining).sum();
        if (remainingBytes >= 0) {
            bytes.onNext(buffers);
        } else if (subscription != null) {
            bytes.onError(new TooLongException());
            subscription.cancel();
        }
    }

    @Override
    public void onError(Throwable failure) {
        bytes.onError(failure);
    }

    @Override
    public void onComplete() {
        bytes.onComplete();
    }
}
