package starling.api.http;

import org.junit.jupiter.api.Tag;

/** All limits of a TLS port also hold if it is shared with TURN. */
@Tag("trial")
@Tag("network")
class HttpPortSharedTest extends HttpPortTlsTest {
    HttpPortSharedTest() {
        shared = true;
    }
}
