package starling.browser;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Locale;

/** What happened in one audio call between two readings of its statistics (audio.mjs). NaN is what the browser does not count. */
record AudioFigures(JsonNode before, JsonNode after) {
    static final String HEADER = "| case | concealed % | with silent % | buffer ms | kbit/s received | kbit/s sent | packets/s received "
            + "| played % | peak dBFS | packets lost | NACKs of receiver | FEC packets | NACKs to sender | resent by sender "
            + "| sender's codec | payload bytes |\n" + "|---".repeat(16) + "|";
    private static final int SAMPLES_PER_SECOND = 48_000;

    double concealedPercent() {
        return 100 * (received("concealedSamples") - received("silentConcealedSamples"))
                / received("totalSamplesReceived");
    }

    /** Concealment fades to silence when nothing can be decoded. */
    double concealedOrSilentPercent() {
        return 100 * received("concealedSamples") / received("totalSamplesReceived");
    }

    double bufferMillis() {
        return 1000 * received("jitterBufferDelay") / received("jitterBufferEmittedCount");
    }

    double receivedKbps() {
        return 8 * (received("bytesReceived") + received("headerBytesReceived")) / received("timestamp");
    }

    /** Far below 100 if the machine was too busy to play the audio. */
    double playedPercent() {
        return 100 * perSecond("totalSamplesReceived") / SAMPLES_PER_SECOND;
    }

    String summary() {
        return String.format(Locale.ROOT, "%.1f %% (%.0f ms, %.0f kbit/s)", concealedPercent(), bufferMillis(),
                receivedKbps());
    }

    /** Chromium names Opus as the codec while it sends RED, which shows only in the size of the payload. Packets include padding. */
    String row(String name) {
        return String.format(Locale.ROOT,
                "| %s | %.2f | %.2f | %.0f | %.1f | %.1f | %.1f | %.0f | %.0f | %.0f | %.0f | %.0f | %.0f | %.0f | %s | %.0f |",
                name,
                concealedPercent(), concealedOrSilentPercent(),
                bufferMillis(),
                receivedKbps(), 8 * (sent("bytesSent") + sent("headerBytesSent")) / sent("timestamp"),
                perSecond("packetsReceived"), playedPercent(),
                10 * Math.log10(received("totalAudioEnergy") / received("totalSamplesDuration")),
                received("packetsLost"),
                received("nackCount"), received("fecPacketsReceived"), sent("nackCount"),
                sent("retransmittedPacketsSent"),
                after.at("/sent/codec").asText(), sent("bytesSent") / sent("packetsSent")).replace("NaN", "-");
    }

    private double perSecond(String counter) {
        return 1000 * received(counter) / received("timestamp");
    }

    private double received(String counter) {
        return growth("/received/" + counter);
    }

    private double sent(String counter) {
        return growth("/sent/" + counter);
    }

    private double growth(String pointer) {
        return after.at(pointer).asDouble(Double.NaN) - before.at(pointer).asDouble(0);
    }
}
