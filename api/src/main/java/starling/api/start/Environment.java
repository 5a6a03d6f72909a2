package starling.api.start;

import java.io.File;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import starling.api.http.PortInUseException;
import starling.cluster.node.ClusterPortAdvice;
import starling.cluster.node.NodeAddressCheck;
import starling.cluster.node.NodeName;
import starling.core.conf.InvalidSettingException;
import starling.core.conf.LoadedSettings;
import starling.core.conf.SettingVariables;
import starling.core.conf.SettingWarning;
import starling.core.conf.SettingsReader;
import starling.core.settings.ClusterSettings;
import starling.core.settings.MediaIpv6;
import starling.core.settings.NodeSettings;
import starling.core.settings.TurnTcpSettings;
import starling.core.text.SavedText;

/**
 * What a node needs from its machine, tried before anything is started, so that a mistake is told in one line within a
 * second: the configuration, its directories, its ports.
 */
public final class Environment {
    private static final int CLUSTER_TCP_PORTS = 2;
    private static final int MAX_VALUE_BYTES = 65_536;

    private Environment() {}

    /** Reads the configuration: the environment, then the file, then the defaults. */
    public static LoadedSettings settings(Optional<Path> file, String version) throws StartException {
        SettingVariables variables = variables(System.getenv());
        if (file.isPresent()) {
            addDefaults(file.get(), variables);
        }
        try {
            return SettingsReader.read(file.isEmpty() ? "" : read("--config", file.get()), version, Environment::exists,
                    variables);
        } catch (InvalidSettingException e) {
            throw new StartException(file.map(f -> f + ": ").orElse("") + e.getMessage());
        }
    }

    /** Reads {@code CONFIG.defaults}, if it exists. The Debian package writes it, so that the configuration stays the operator's alone. */
    public static void addDefaults(Path config, SettingVariables variables) throws StartException {
        Path file = Path.of(config + ".defaults");
        if (Files.exists(file)) {
            variables.addDefaults(file.toString(), read("defaults", file));
        }
    }

    /** The settings among these variables, with the values of the files that they name. */
    public static SettingVariables variables(Map<String, String> environment) {
        return new SettingVariables(environment, path -> {
            File file = new File(path);
            if (!file.canRead()) {
                throw new IOException(Files.notExists(file.toPath()) ? "does not exist" : "permission denied");
            }
            if (!file.isFile() || file.length() > MAX_VALUE_BYTES) {
                throw new IOException("not a regular file of at most " + MAX_VALUE_BYTES + " bytes");
            }
            return SavedText.of(Files.readAllBytes(file.toPath()));
        });
    }

    /** Whether there is a file or directory of this name, from where the node is started. */
    public static boolean exists(String path) {
        return new File(path).exists();
    }

    /**
     * The text of a configuration.
     *
     * @param argument where the operator named the file
     */
    public static String read(String argument, Path file) throws StartException {
        try {
            return SavedText.of(Files.readAllBytes(file));
        } catch (NoSuchFileException e) {
            throw unreadable(argument, file, "does not exist");
        } catch (AccessDeniedException e) {
            throw unreadable(argument, file, "permission denied");
        } catch (IOException e) {
            throw unreadable(argument, file, e.getMessage());
        }
    }

    private static StartException unreadable(String argument, Path file, String why) {
        return new StartException(argument + " " + file + ": " + why + " (expected: a readable UTF-8 text file)");
    }

    /** Creates a directory if it is missing and tries to write into it. */
    public static Path directory(String key, String value) throws StartException {
        Path dir = Path.of(value).toAbsolutePath().normalize();
        try {
            Files.createDirectories(dir);
            Files.delete(Files.createTempFile(dir, ".write", ".test"));
            return dir;
        } catch (IOException e) {
            throw new StartException(unwritable(key, value, dir));
        }
    }

    /** What {@link #directory} would say, as far as it can be told without touching anything. */
    public static Optional<String> directoryProblem(String key, String value) {
        Path dir = Path.of(value).toAbsolutePath().normalize();
        Path there = nearest(dir);
        return Files.isDirectory(there) && Files.isWritable(there)
                ? Optional.empty()
                : Optional.of(unwritable(key, value, dir));
    }

    /** Whether another user, such as the node's own, may do there what this one may not. */
    public static boolean isForOthers(String directory) {
        return Files.isDirectory(nearest(Path.of(directory).toAbsolutePath().normalize()));
    }

    /** The directory, or what it would be made below. */
    private static Path nearest(Path dir) {
        Path there = dir;
        while (Files.notExists(there) && there.getParent() != null) {
            there = there.getParent();
        }
        return there;
    }

    private static String unwritable(String key, String value, Path dir) {
        return key + " = " + value + ": cannot write into " + dir
                + " (expected: a directory this user may create or write)";
    }

    /** Binds every port once and lets it go. The real listeners come later and name the key as well. */
    static void checkPorts(NodeSettings settings, Optional<MediaIpv6> ipv6, int loops) throws StartException {
        checkTcp("signaling_port", settings.network().signalingAddress(), settings.network().signalingPort());
        checkTcp("signaling_tls_port", settings.network().listenAddress(), settings.tls().signalingPort());
        checkTcp("turn_tls_listen_port", settings.network().mediaIpv4Address(),
                settings.media().turnTcp().filter(turn -> !turn.sharesTlsPort())
                        .flatMap(TurnTcpSettings::tlsListenPort));
        checkTcp("api_port", settings.network().apiAddress(), settings.network().apiPort());
        if (settings.cluster().enabled()) {
            checkClusterPorts(settings.cluster(), nodeAddress(settings), loops);
        }
        for (int i = 0; i < loops && settings.media().udpPort() > 0; i++) {
            checkUdp(settings.network().mediaIpv4Address(), settings.media().udpPort() + i);
            if (ipv6.isPresent()) {
                checkUdp(ipv6.get().listen(), settings.media().udpPort() + i);
            }
        }
    }

    private static void checkUdp(InetAddress address, int port) throws StartException {
        if (!bindsUdp(address, port)) {
            throw new StartException(
                    PortInUseException.message("media_udp_port", new InetSocketAddress(address, port)));
        }
    }

    private static boolean bindsUdp(InetAddress address, int port) {
        try (DatagramSocket udp = new DatagramSocket(port, address)) {
            return udp.isBound();
        } catch (IOException e) {
            return false;
        }
    }

    private static void checkTcp(String key, InetAddress address, Optional<Integer> port) throws StartException {
        if (port.isPresent()) {
            checkTcp(key, address, port.get());
        }
    }

    /** The machine may be given the address a moment after it has started. */
    private static void checkTcp(String key, InetAddress address, int port) throws StartException {
        if (!binds(address, port)) {
            throw new StartException(PortInUseException.message(key, new InetSocketAddress(address, port)),
                    !binds(address, 0));
        }
    }

    /** The same; and the kernel lends ports of this height to outgoing connections, too: what holds one may be gone at the next start. */
    private static void checkClusterPorts(ClusterSettings cluster, InetAddress address, int loops)
            throws StartException {
        int relayPorts = cluster.relay().enabled() ? loops : 0;
        for (int i = 0; cluster.listenMinPort() + i <= cluster.listenMaxPort(); i++) {
            int port = cluster.listenMinPort() + i;
            if ((i < CLUSTER_TCP_PORTS && !binds(address, port)) || (i < relayPorts && !bindsUdp(address, port))) {
                InetSocketAddress socket = new InetSocketAddress(address, port);
                throw new StartException(
                        PortInUseException.message("cluster_listen_min_port" + (i == 0 ? "" : " + " + i), socket) + ". "
                                + ClusterPortAdvice.of(socket, cluster.listenMinPort(), cluster.listenMaxPort()),
                        true);
            }
        }
    }

    /** A warning if other machines cannot reach this node of a cluster by its name. Blocks on the name server. */
    public static Optional<SettingWarning> nodeNameWarning(NodeSettings settings, NodeAddressCheck addresses) {
        return NodeName.parse(settings.nodeName()).filter(name -> settings.cluster().enabled())
                .flatMap(addresses::loopbackWarning).map(text -> new SettingWarning("NODE-ADDRESS-LOOPBACK", text));
    }

    private static boolean binds(InetAddress address, int port) {
        try (ServerSocket tcp = new ServerSocket()) {
            tcp.setReuseAddress(true);
            tcp.bind(new InetSocketAddress(address, port));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static InetAddress nodeAddress(NodeSettings settings) throws StartException {
        try {
            return InetAddress.getByName(settings.nodeHost());
        } catch (UnknownHostException e) {
            throw new StartException("node_name = " + settings.nodeName() + ": " + settings.nodeHost()
                    + " is not known (expected: name@address of this machine)", true); // or the name server is not yet
        }
    }
}
