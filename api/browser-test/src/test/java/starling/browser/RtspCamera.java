package starling.browser;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** An RTSP server for one client at a time. It announces H.264 and G.711, and passes on the RTP that arrives at its port by UDP. */
@NullMarked
final class RtspCamera implements AutoCloseable {
    private static final String SDP = "v=0\r\nm=video 0 RTP/AVP 96\r\na=rtpmap:96 H264/90000\r\nm=audio 0 RTP/AVP 0\r\n";

    volatile boolean sendsAudio = true;
    volatile boolean sendsVideo = true;
    volatile int videoShiftSeconds;

    private final ServerSocket server;
    private final DatagramSocket rtp;
    private volatile @Nullable Socket playing;

    RtspCamera(int port) throws IOException {
        server = new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
        rtp = new DatagramSocket(port, InetAddress.getLoopbackAddress());
        new Thread(this::serve, "camera-rtsp").start();
        new Thread(this::relay, "camera-rtp").start();
    }

    private void serve() {
        while (!server.isClosed()) {
            try (Socket client = server.accept()) {
                var in = new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
                for (String request = in.readLine(); request != null; request = in.readLine()) {
                    String body = request.startsWith("DESCRIBE") ? SDP : "";
                    client.getOutputStream().write(in.lines().takeWhile(line -> !line.isEmpty())
                            .filter(line -> line.matches("(CSeq|Transport):.*"))
                            .collect(Collectors.joining("\r\n", "RTSP/1.0 200 OK\r\n",
                                    "\r\nSession: 1\r\nContent-Length: " + body.length() + "\r\n\r\n" + body))
                            .getBytes(StandardCharsets.UTF_8));
                    if (request.startsWith("PLAY")) {
                        playing = client;
                        in.skip(Long.MAX_VALUE);
                    }
                }
            } catch (IOException e) {
                // the client has left
            }
        }
    }

    private void relay() {
        ByteBuffer frame = ByteBuffer.allocate(1_504);
        while (!rtp.isClosed()) {
            try {
                DatagramPacket packet = new DatagramPacket(frame.array(), 4, 1_500);
                rtp.receive(packet);
                boolean video = (frame.get(5) & 0x7F) != 0;
                Socket client = playing;
                if (client != null && (video ? sendsVideo : sendsAudio)) {
                    frame.clear().put((byte) '$').put((byte) (video ? 0 : 2)).putShort((short) packet.getLength())
                            .putInt(8, frame.getInt(8) + (video ? videoShiftSeconds * 90_000 : 0));
                    client.getOutputStream().write(frame.array(), 0, 4 + packet.getLength());
                }
            } catch (IOException e) {
                // the client has left
            }
        }
    }

    @Override
    public void close() throws IOException {
        rtp.close();
        server.close();
    }
}
