package starling.browser;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The machine's nginx or HAProxy with a sample from {@code config/}, at other ports and paths. */
final class ReverseProxy implements AutoCloseable {
    private static final Path NGINX = Path.of("/usr/sbin/nginx");
    private static final Path HAPROXY = Path.of("/usr/sbin/haproxy");
    private static final Path STREAM_MODULE = Path.of("/usr/lib/nginx/modules/ngx_stream_module.so");
    private static final long START_LIMIT_NANOS = 20_000_000_000L;

    private final Process process;

    private ReverseProxy(Process process) {
        this.process = process;
    }

    static boolean hasNginx() {
        return Files.isExecutable(NGINX) && Files.exists(STREAM_MODULE);
    }

    static boolean hasHaproxy() {
        return Files.isExecutable(HAPROXY);
    }

    /**
     * @param directory where the proxy may write
     * @param host where it listens for clients
     * @param loopback replaces 127.0.0.1 in the samples
     * @param ports each by the one that stands in the samples
     */
    record Setup(Path directory, SiteCertificate certificate, String host, String loopback,
            Map<Integer, Integer> ports) {
        ReverseProxy nginx443() throws IOException, InterruptedException {
            return nginx(sample("nginx-443.conf.sample"), sample("nginx.conf.sample")
                    .replace("listen 443 ssl;", "listen 127.0.0.1:8443 ssl;")
                    .replaceAll("(?m)^ *limit_(conn|req) .*$", ""));
        }

        /** @param block may include {@code nginx.conf.sample} as {@code /etc/nginx/conf.d/starling.conf} */
        ReverseProxy nginx(String block) throws IOException, InterruptedException {
            return nginx("load_module " + STREAM_MODULE + ";\nevents {}\n" + block, sample("nginx.conf.sample"));
        }

        ReverseProxy haproxy(String configuration) throws IOException, InterruptedException {
            prepare();
            Files.writeString(directory.resolve("sfu.example.com.pem"),
                    Files.readString(directory.resolve("fullchain.pem"))
                            + Files.readString(directory.resolve("privkey.pem")));
            Path main = Files.writeString(directory.resolve("haproxy.cfg"), moved(configuration));
            return run(HAPROXY.toString(), "-db", "-f", main.toString());
        }

        private ReverseProxy nginx(String configuration, String signaling) throws IOException, InterruptedException {
            prepare();
            Files.writeString(directory.resolve("starling.conf"), writingIn(directory) + moved(signaling));
            Path main = Files.writeString(directory.resolve("nginx.conf"), moved(configuration));
            return run(NGINX.toString(), "-c", main.toString(), "-e", log().toString(), "-g",
                    "daemon off; master_process off; pid " + directory.resolve("pid") + ";");
        }

        private void prepare() throws IOException {
            Cluster.delete(directory);
            Files.createDirectories(directory);
            certificate.writePemFiles(directory);
        }

        private Path log() {
            return directory.resolve("proxy.log");
        }

        private ReverseProxy run(String... command) throws IOException, InterruptedException {
            Process process = new ProcessBuilder(command).redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile())).start();
            Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly, "proxy-killer"));
            long end = System.nanoTime() + START_LIMIT_NANOS;
            while (!listens(host, ports.get(443))) {
                if (process.waitFor(50, TimeUnit.MILLISECONDS) || System.nanoTime() > end) {
                    process.destroyForcibly();
                    throw new IOException(command[0] + " does not serve: " + Files.readString(log()));
                }
            }
            return new ReverseProxy(process);
        }

        private String moved(String sample) {
            String moved = sample.replaceAll("/etc/(nginx|haproxy)/(tls|conf\\.d)/", directory + "/")
                    .replaceAll("(listen |bind ):?443\\b", "$1" + host + ":" + ports.get(443));
            for (Map.Entry<Integer, Integer> port : ports.entrySet()) {
                moved = moved.replaceAll("127\\.0\\.0\\.1:" + port.getKey() + "\\b", loopback + ":" + port.getValue());
            }
            return moved;
        }
    }

    static String sample(String name) throws IOException {
        return Files.readString(Directories.root().resolve("config").resolve(name));
    }

    /** Debian's own directories are for root alone. */
    private static String writingIn(Path directory) {
        return Stream.of("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
                .map(kind -> kind + "_temp_path " + directory.resolve(kind) + ";\n")
                .collect(Collectors.joining("", "access_log off;\n", ""));
    }

    private static boolean listens(String host, int port) {
        try (Socket socket = new Socket(host, port)) {
            return socket.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void close() throws InterruptedException {
        process.destroy();
        if (!process.waitFor(10, TimeUnit.SECONDS)) {
            process.destroyForcibly();
        }
    }
}
