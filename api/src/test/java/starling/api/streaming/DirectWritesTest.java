package starling.api.streaming;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.util.List;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.nio.DataStreamChannel;
import org.apache.hc.core5.reactor.IOSession;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DirectWritesTest {
    private int wakeUps;

    @ParameterizedTest
    @CsvSource({"80, 0", "79, 1", "0, 1"})
    void shouldWakeTheLibraryOnlyForWhatTheSocketHasLeftAndForOthers(int room, int expected) throws IOException {
        DataStreamChannel channel = channel(DirectWrites.decorate(socket(room)));

        DirectWrites.write(channel, ByteBuffer.allocate(80));

        assertEquals(expected, wakeUps);
        channel.requestOutput();
        assertEquals(expected + 1, wakeUps);
    }

    private IOSession socket(int room) {
        return (IOSession) Proxy.newProxyInstance(IOSession.class.getClassLoader(), new Class<?>[]{IOSession.class},
                (proxy, method, arguments) -> method.getName().equals("write")
                        ? ((ByteBuffer) arguments[0]).position(room).position()
                        : ++wakeUps);
    }

    /** Does with its session what the library's does. */
    private static DataStreamChannel channel(IOSession session) {
        return new DataStreamChannel() {
            @Override
            public int write(ByteBuffer bytes) throws IOException {
                int written = session.write(bytes);
                requestOutput();
                return written;
            }

            @Override
            public void requestOutput() {
                session.setEvent(SelectionKey.OP_WRITE);
            }

            @Override
            public void endStream() {
                throw new AssertionError("no end is written");
            }

            @Override
            public void endStream(List<? extends Header> trailers) {
                endStream();
            }
        };
    }
}
