package starling.media.port;

import java.net.InetAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import starling.core.agent.AgentLink;

/**
 * The way out to one client: its WebSocket, or what HTTP has instead. Called from actor threads, one call at a time; never blocks.
 */
public interface SignalingSocket {

    /**
     * Where the client is, as far as can be told: shared by all behind one NAT, and of an IPv6 address only the network's 64 bits.
     * Never changes; any thread may ask.
     */
    InetAddress client();

    /** What a proxy that is believed says of the client's way here ({@code X-Forwarded-For}); empty: nothing. Never changes. */
    default Optional<String> forwardedFor() {
        return Optional.empty();
    }

    /** The client's turn in the join queue; without one it queues when it sends {@code connect}. Never changes. */
    default Optional<JoinQueue.Ticket> ticket() {
        return Optional.empty();
    }

    /** Whether the client has made an offer, which comes with its first words, and takes one answer and nothing else. Never changes. */
    default boolean offers() {
        return false;
    }

    /** Present if the client is an agent, whose audio goes over this socket. Never changes. */
    default Optional<AgentLink> agent() {
        return Optional.empty();
    }

    /** A client that {@link #offers} asks something more; any thread may call. */
    default CompletionStage<ResourceAnswer> ask(ResourceRequest request) {
        return CompletableFuture.completedStage(ResourceAnswer.NOT_FOUND);
    }

    /**
     * Sends one text frame.
     *
     * @return false if the client does not read and the socket's bounded queue is full, or the socket is gone; the
     *         caller then closes the connection
     */
    boolean send(String text);

    /** A text frame that the client sent has been dealt with: it need not be kept. */
    void handled(String text);

    /** The client may enter: it may send longer frames from now on, and others lose first when memory is short. */
    void authorize();

    /** Sends what is queued, then a Close frame (RFC 6455 5.5.1), then ends the socket. Later calls change nothing. */
    void close(int code, String reason);
}
