package starling.api.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.api.child.StreamUrl;

class TlsPolicyTest {
    private static final String REJECTED = "[tls @ 0x1] Peer certificate failed verification";

    @Test
    void shouldFallBackOnceAndOnlyForACertificate() throws CommandException {
        TlsPolicy tls = policy();
        tls.onError("[tls @ 0x1] Error in the pull function.");
        assertFalse(tls.fallBack());
        tls.onError(REJECTED);
        assertTrue(tls.fallBack());
        assertFalse(tls.fallBack());
    }

    @ParameterizedTest
    @CsvSource({"--tls-verify", "--ca-file pom.xml"})
    void shouldFailWithAStrictOption(String option) throws CommandException {
        TlsPolicy tls = policy(option.split(" "));
        tls.onError(REJECTED);
        assertThrows(CommandException.class, tls::fallBack);
    }

    private static TlsPolicy policy(String... options) throws CommandException {
        return new TlsPolicy(StreamUrl.parse("rtmps://localhost/live/key", List.of("rtmps"), CommandException::usage),
                StreamOptions.parse(List.of(options)));
    }
}
