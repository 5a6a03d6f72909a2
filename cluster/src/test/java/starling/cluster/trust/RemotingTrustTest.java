package starling.cluster.trust;

import static org.junit.jupiter.api.Assertions.assertEquals;

import akka.actor.BootstrapSetup;
import akka.actor.ExtendedActorSystem;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The port that Akka's remoting listens on, as a stranger sees it. */
class RemotingTrustTest {
    private final ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "trusting",
            ActorSystemSetup.create(BootstrapSetup.create(ConfigFactory.parseString("""
                    akka.actor.provider = remote
                    akka.remote.warn-about-direct-use = off
                    akka.remote.use-unsafe-remote-features-outside-cluster = off
                    akka.remote.artery.transport = tls-tcp
                    akka.remote.artery.canonical { hostname = 127.0.0.1, port = 0 }
                    """).withFallback(ConfigFactory.load())),
                    RemotingTrust.setup(ClusterTrust.of(List.of("the-secret-of-the-test"), new SecureRandom()))));

    @AfterEach
    void end() throws Exception {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().get(30, TimeUnit.SECONDS);
    }

    private int port() {
        return (int) ((ExtendedActorSystem) Adapter.toClassic(system)).provider().getDefaultAddress().port().get();
    }

    /** Akka keeps on looking for the end of a frame that claims two gigabytes, with all its processor. */
    @Test
    void shouldNotLetAkkaReadWhatAStrangerSends() throws Exception {
        ByteBuffer hello = ByteBuffer.allocate(100).order(ByteOrder.LITTLE_ENDIAN).put("AKKA".getBytes())
                .put((byte) 1).putInt(Integer.MAX_VALUE);
        try (Socket stranger = new Socket(InetAddress.getLoopbackAddress(), port())) {
            stranger.setSoTimeout(60_000);
            stranger.getOutputStream().write(hello.array());

            assertEnds(stranger);
        }
    }

    @Test
    void shouldNotLetInWhoShowsNoCertificate() throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[]{new Credulous()}, new SecureRandom());
        try (SSLSocket stranger = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port())) {
            stranger.setSoTimeout(60_000);

            assertEnds(stranger);
        }
    }

    /** Alerts of TLS may come first. */
    private static void assertEnds(Socket stranger) throws IOException {
        try {
            stranger.getInputStream().readAllBytes();
        } catch (SocketException | javax.net.ssl.SSLException refused) {
            return;
        }
        assertEquals(-1, stranger.getInputStream().read());
    }

    private static final class Credulous implements X509TrustManager {
        @Override
        public void checkClientTrusted(java.security.cert.X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(java.security.cert.X509Certificate[] chain, String type) {}

        @Override
        public java.security.cert.X509Certificate[] getAcceptedIssuers() {
            return new java.security.cert.X509Certificate[0];
        }
    }
}
