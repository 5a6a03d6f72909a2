package starling.browser;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bouncycastle.crypto.util.PrivateKeyInfoFactory;
import starling.core.cert.DtlsCertificate;

/** The machine's nginx with {@code config/nginx-443.conf.sample}, at other ports and paths. */
final class Nginx implements AutoCloseable {
    private static final Path PROGRAM = Path.of("/usr/sbin/nginx");
    private static final Path STREAM_MODULE = Path.of("/usr/lib/nginx/modules/ngx_stream_module.so");
    private static final long START_LIMIT_NANOS = 20_000_000_000L;

    private final Process process;

    private Nginx(Process process) {
        this.process = process;
    }

    static boolean isInstalled() {
        return Files.isExecutable(PROGRAM) && Files.exists(STREAM_MODULE);
    }

    static void writePemFiles(Path directory, DtlsCertificate certificate) throws IOException {
        Files.writeString(directory.resolve("fullchain.pem"), pem("CERTIFICATE", certificate.encoded()));
        Files.writeString(directory.resolve("privkey.pem"), pem("PRIVATE KEY",
                PrivateKeyInfoFactory.createPrivateKeyInfo(certificate.privateKey()).getEncoded()));
    }

    /**
     * Starts it.
     *
     * @param directory where it may write
     * @param ports of the host, each by the one that stands in the samples
     */
    static Nginx start(Path directory, DtlsCertificate certificate, String host, Map<Integer, Integer> ports)
            throws IOException, InterruptedException {
        Cluster.delete(directory);
        Files.createDirectories(directory);
        writePemFiles(directory, certificate);
        UnaryOperator<String> here = sample -> moved(sample, directory, host, ports);
        Files.writeString(directory.resolve("starling.conf"), writingIn(directory) + here.apply(signaling()));
        Path main = Files.writeString(directory.resolve("nginx.conf"), here.apply(sample("nginx-443.conf.sample")));
        Path log = directory.resolve("nginx.log");
        Process process = new ProcessBuilder(PROGRAM.toString(), "-c", main.toString(), "-e", log.toString(), "-g",
                "daemon off; master_process off; pid " + directory.resolve("pid") + ";").redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile())).start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly, "nginx-killer"));
        long end = System.nanoTime() + START_LIMIT_NANOS;
        while (!listens(host, ports.get(443))) {
            if (process.waitFor(50, TimeUnit.MILLISECONDS) || System.nanoTime() > end) {
                process.destroyForcibly();
                throw new IOException("nginx does not serve: " + Files.readString(log));
            }
        }
        return new Nginx(process);
    }

    /** As the sample for port 443 wants it. */
    private static String signaling() throws IOException {
        return sample("nginx.conf.sample").replace("listen 443 ssl;", "listen 127.0.0.1:8443 ssl;")
                .replaceAll("(?m)^ *limit_(conn|req) .*$", "");
    }

    private static String sample(String name) throws IOException {
        return Files.readString(Directories.root().resolve("config").resolve(name));
    }

    private static String moved(String sample, Path directory, String host, Map<Integer, Integer> ports) {
        String moved = sample.replaceAll("/etc/nginx/(tls|conf\\.d)/", directory + "/");
        for (Map.Entry<Integer, Integer> port : ports.entrySet()) {
            moved = moved.replaceAll("(127\\.0\\.0\\.1:|(?<=listen ))" + port.getKey() + "\\b",
                    host + ":" + port.getValue());
        }
        return moved;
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

    private static String pem(String type, byte[] content) {
        return "-----BEGIN " + type + "-----\n" + Base64.getMimeEncoder(64, new byte[]{'\n'}).encodeToString(content)
                + "\n-----END " + type + "-----\n";
    }

    @Override
    public void close() throws InterruptedException {
        process.destroy();
        if (!process.waitFor(10, TimeUnit.SECONDS)) {
            process.destroyForcibly();
        }
    }
}
