package starling.api.streaming;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.apache.hc.core5.concurrent.DefaultThreadFactory;
import org.apache.hc.core5.concurrent.FutureCallback;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.HttpRequest;
import org.apache.hc.core5.http.Method;
import org.apache.hc.core5.http.message.BasicHttpRequest;
import org.apache.hc.core5.http.nio.ssl.TlsStrategy;
import org.apache.hc.core5.http2.HttpVersionPolicy;
import org.apache.hc.core5.http2.config.H2Config;
import org.apache.hc.core5.http2.impl.nio.bootstrap.H2MultiplexingRequester;
import org.apache.hc.core5.http2.impl.nio.bootstrap.H2MultiplexingRequesterBootstrap;
import org.apache.hc.core5.http2.ssl.H2ClientTlsStrategy;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.reactor.IOReactorConfig;
import org.apache.hc.core5.reactor.IOSession;
import org.apache.hc.core5.reactor.ssl.TransportSecurityLayer;
import org.apache.hc.core5.ssl.SSLContexts;
import org.apache.hc.core5.util.Timeout;
import starling.core.id.SessionId;
import starling.core.member.Member;
import starling.core.settings.UrlHost;

/**
 * HTTP/2 to the speech gateway, with prior knowledge or over TLS. Each request has a connection of its own: one that the gateway does not
 * read holds up no other, and a balancer spreads them (ADR 53). Thread safe; nothing blocks but {@link #close}.
 */
final class GatewayClient implements AutoCloseable {
    /** So much of an answer may be on its way. */
    static final int WINDOW_BYTES = 65_535;
    /** Old sound is to be dropped in the queue, not kept by the kernel. */
    private static final int SOCKET_BYTES = 8 << 10;
    private static final int MAX_HEADER_BYTES = 16 << 10;

    private final URI url;
    private final HttpHost host;
    private final Timeout timeout;
    private final Optional<TlsStrategy> tls;
    private final H2MultiplexingRequester requester;
    /** Looking up a name blocks. Each stream has one attempt at a time, and those that have timed out here are skipped. */
    private final ExecutorService connector = Executors
            .newSingleThreadExecutor(new DefaultThreadFactory("speech-connect", true));

    /** @param trust empty: the machine's */
    GatewayClient(URI url, Optional<SSLContext> trust, Duration timeout) {
        boolean secure = url.getScheme().equals("https");
        this.url = url;
        UrlHost gateway = UrlHost.of(url).orElseThrow();
        this.host = new HttpHost(url.getScheme(), gateway.name(),
                gateway.port() >= 0 ? gateway.port() : secure ? 443 : 80);
        this.timeout = Timeout.of(timeout);
        this.tls = secure
                ? Optional.of(new H2ClientTlsStrategy(trust.orElseGet(SSLContexts::createSystemDefault),
                        (endpoint, engine) -> {
                            SSLParameters parameters = engine.getSSLParameters();
                            parameters.setEndpointIdentificationAlgorithm("HTTPS");
                            engine.setSSLParameters(parameters);
                        }, null))
                : Optional.empty();
        this.requester = H2MultiplexingRequesterBootstrap.bootstrap()
                .setIOReactorConfig(IOReactorConfig.custom().setIoThreadCount(1).setTcpNoDelay(true)
                        .setSndBufSize(SOCKET_BYTES).build())
                .setH2Config(H2Config.custom().setPushEnabled(false).setInitialWindowSize(WINDOW_BYTES)
                        .setMaxFrameSize(16 << 10).setMaxHeaderListSize(MAX_HEADER_BYTES).build())
                .setIOSessionDecorator(secure ? null : DirectWrites::decorate).create();
        requester.start();
    }

    /** What the original's gateway expects, and what tells ours how the body is made. */
    HttpRequest request(Member speaker, SessionId session, String language, boolean header) {
        HttpRequest request = new BasicHttpRequest(Method.POST, url);
        request.addHeader("sora-channel-id", visible(speaker.channelId().value()));
        request.addHeader("sora-session-id", session.value());
        request.addHeader("sora-client-id", visible(speaker.clientId().value()));
        request.addHeader("sora-connection-id", speaker.connectionId().value());
        request.addHeader("sora-audio-streaming-language-code", visible(language));
        request.addHeader("starling-audio-streaming-header", header);
        return request;
    }

    /** Clients choose these texts: what is no visible ASCII is written as in a URL. */
    private static String visible(String text) {
        StringBuilder value = new StringBuilder();
        for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
            value.append(each > ' ' && each < 0x7F
                    ? String.valueOf((char) each)
                    : String.format(Locale.ROOT, "%%%02X", each & 0xFF));
        }
        return value.toString();
    }

    /** What goes wrong is the end of the link's exchange. */
    @SuppressWarnings("FutureReturnValueIgnored") // the callback hears the same
    void open(GatewayLink link) {
        connector.execute(() -> {
            try {
                if (link.exchange().end().isEmpty()) {
                    requester.requestSession(host, timeout, null,
                            then(link, (IOSession session) -> opened(link, session)));
                }
            } catch (RuntimeException e) { // the library has been closed
                link.exchange().failed(e);
            }
        });
    }

    private void opened(GatewayLink link, IOSession session) {
        link.opened(session);
        tls.ifPresentOrElse(strategy -> strategy.upgrade((TransportSecurityLayer) session, host,
                HttpVersionPolicy.FORCE_HTTP_2, timeout, then(link, secured -> link.ready(session))),
                () -> link.ready(session));
    }

    private static <T> FutureCallback<T> then(GatewayLink link, Consumer<T> next) {
        return new FutureCallback<>() {
            @Override
            public void completed(T result) {
                next.accept(result);
            }

            @Override
            public void failed(Exception cause) {
                link.exchange().failed(cause);
            }

            @Override
            public void cancelled() {
                link.exchange().cancel();
            }
        };
    }

    @Override
    public void close() {
        connector.shutdownNow();
        requester.close(CloseMode.IMMEDIATE);
    }
}
