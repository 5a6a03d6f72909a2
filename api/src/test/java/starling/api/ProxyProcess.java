package starling.api;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The machine's nginx or HAProxy in front of a node: one process in the foreground, which writes only below the test's directory. */
public final class ProxyProcess implements AutoCloseable {
    private final Process process;
    private final Path dir;

    private ProxyProcess(Process process, Path dir) {
        this.process = process;
        this.dir = dir;
    }

    /** @param http what stands in {@code http { }}; it listens on the port of 127.0.0.1 */
    public static ProxyProcess nginx(Path dir, int port, String http) throws Exception {
        Path conf = Files.writeString(dir.resolve("nginx.conf"),
                "daemon off;\nmaster_process off;\npid nginx.pid;\nevents {}\nhttp {\naccess_log off;\n"
                        + "client_body_temp_path a;\nproxy_temp_path b;\nfastcgi_temp_path c;\nuwsgi_temp_path d;\n"
                        + "scgi_temp_path e;\n" + http + "}\n");
        return start(dir, port, "nginx", "-e", dir.resolve("error.log").toString(), "-p", dir.toString(), "-c",
                conf.toString());
    }

    /** @param configuration all of it; it listens on the port of 127.0.0.1 */
    public static ProxyProcess haproxy(Path dir, int port, String configuration) throws Exception {
        Path conf = Files.writeString(dir.resolve("haproxy.cfg"), configuration);
        return start(dir, port, "haproxy", "-db", "-f", conf.toString());
    }

    /** A forward proxy on the port of 127.0.0.1, for the user {@code node} with the password {@code secret}. */
    public static ProxyProcess tinyproxy(Path dir, int port) throws Exception {
        Path conf = Files.writeString(dir.resolve("tinyproxy.conf"),
                "Listen 127.0.0.1\nPort " + port
                        + "\nTimeout 60\nMaxClients 100\nLogLevel Connect\nBasicAuth node secret\n");
        return start(dir, port, "tinyproxy", "-d", "-c", conf.toString());
    }

    private static ProxyProcess start(Path dir, int port, String tool, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(arguments));
        command.add(0, InstalledTool.find(tool).orElseThrow().toString());
        ProxyProcess started = new ProxyProcess(new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(dir.resolve("out.log").toFile()).start(), dir);
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        while (!listens(port)) {
            if (started.process.waitFor(20, TimeUnit.MILLISECONDS) || System.nanoTime() > deadline) {
                started.close();
                throw new IOException(started.said());
            }
        }
        return started;
    }

    private static boolean listens(int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress("127.0.0.1", port), 1000);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** What it has to complain about. */
    public String said() throws IOException {
        Path errors = dir.resolve("error.log");
        return Files.readString(dir.resolve("out.log")) + (Files.exists(errors) ? Files.readString(errors) : "");
    }

    @Override
    public void close() {
        // tinyproxy can miss a SIGTERM just after its start. None of these proxies has child processes.
        process.destroyForcibly();
        process.onExit().orTimeout(1, TimeUnit.MINUTES).join();
    }
}
