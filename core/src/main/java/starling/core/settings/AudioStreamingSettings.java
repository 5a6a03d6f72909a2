package starling.core.settings;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/**
 * Where and how the sound of speakers goes to a speech gateway ({@code docs/speech.md}).
 *
 * @param url empty: there is no gateway
 * @param header whether each packet has its time, number and length before it
 * @param language of connections that name none; empty: these are not streamed
 * @param resultPush whether a connection gets results until the application says otherwise
 * @param timeout how long the gateway may take to answer, or to take sound
 * @param maxRetries attempts after a failure, in a row; empty: no limit
 * @param retryInterval the longest pause between them
 */
public record AudioStreamingSettings(Optional<URI> url, boolean header, String language, boolean resultPush,
        Duration timeout, Optional<Integer> maxRetries, Duration retryInterval, WebhookTlsSettings tls) {
    /** What counts without a word in the configuration. */
    public static final AudioStreamingSettings STANDARD = new AudioStreamingSettings(Optional.empty(), false, "", true,
            Duration.ofSeconds(15), Optional.empty(), Duration.ofSeconds(5), WebhookTlsSettings.SYSTEM);
}
