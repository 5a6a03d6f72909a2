package starling.api.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import starling.api.invite.Inviter;
import starling.api.invite.NewKey;
import starling.api.start.Discovery;
import starling.api.start.Environment;
import starling.api.start.StartException;
import starling.core.conf.LoadedSettings;
import starling.core.settings.ClusterSettings;
import starling.core.settings.NodeSettings;

/**
 * {@code scripts/starling invite}: makes an invitation, or a key for them. Asks no node.
 *
 * @param root to which paths in the configuration are relative
 * @param out gets the token and nothing else
 * @param err gets what is for people
 */
record InviteMain(Path root, PrintStream out, PrintStream err, Instant now) {
    static final String USAGE = """
            usage: starling invite CHANNEL [--client-id ID] [--name NAME] [--role ROLES] [--rights RIGHTS] [--valid TIME]
                                           [--from MOMENT] [--lifetime TIME] [--regions LIST] [--url URL] [--meeting]
                   starling invite --new-key
                   both: [--key NAME] [--private-key FILE] [--keys FILE] [--config FILE]

            Prints an access token for the channel to standard output, and a link to join with it to standard error.
            Run --new-key once first, to create the signing key.

              --client-id ID      the client_id (default: each connection is a new participant)
              --name NAME         the display name
              --role ROLES        allowed roles, separated by commas: sendrecv, sendonly, recvonly (default: all)
              --rights RIGHTS     permissions, as in moderate,send_video=false. The names are send_audio, send_video,
                                  send_messages, moderate, hidden and waiting_room (default: the three send permissions)
              --valid TIME        how long the token is valid, as in 90s, 15m, 2h, 7d (default: 1h)
              --from MOMENT       start of validity, as in 2027-01-31T09:00Z (default: now)
              --lifetime TIME     maximum duration of each connection (default: unlimited)
              --regions LIST      the regions that may serve it, as in eu-west,eu-north (default: all)
              --url URL           the node's public URL, for the link (default: as configured)
              --meeting           two tokens and links: first the host's, then one for guests, who wait until the host
                                  admits them. --client-id and --name are the host's, --role and --rights the guests'
              --new-key           add a key to the keys file; running nodes load it within 10 s
              --key NAME          the key's name (default: the last key signs; a new one is named by the time)
              --private-key FILE  sign with this PEM file (ES256 instead of HS256); --new-key creates it
              --keys FILE         the keys file (default: invitation_keys_file, else invitation.keys beside
                                  the configuration)

            Exit codes: 0 done, 1 failed, 2 wrong arguments. See docs/invitations.md.
            """;

    /** Arguments: the root, the usual configuration or an empty word, then those of the operator. */
    public static void main(String[] arguments) {
        System.exit(new InviteMain(Path.of(arguments[0]), System.out, System.err, Instant.now()).run(arguments[1],
                List.of(arguments).subList(2, arguments.length)));
    }

    int run(String usualConfig, List<String> arguments) {
        if (arguments.contains("--help") || arguments.contains("-h")) {
            out.print(USAGE);
            return 0;
        }
        try {
            InviteOptions options = InviteOptions.parse(arguments);
            run(options, options.path("--config")
                    .or(() -> Optional.of(usualConfig).filter(name -> !name.isEmpty()).map(Path::of)));
            return 0;
        } catch (CommandException | IOException | StartException | InvalidPathException e) {
            err.println("starling: " + e.getMessage());
            return e instanceof CommandException command ? command.exitCode() : CommandException.FAILED;
        }
    }

    private void run(InviteOptions options, Optional<Path> config)
            throws CommandException, IOException, StartException {
        LoadedSettings loaded = Environment.settings(config, "");
        NodeSettings settings = loaded.settings();
        Optional<Path> configured = settings.invitations().keysFile().map(root::resolve);
        Path conf = config.orElse(root.resolve("config/sora.conf"));
        Path keys = options.path("--keys").or(() -> configured).orElse(conf.resolveSibling("invitation.keys"))
                .toAbsolutePath();
        if (options.text(InviteOptions.MEETING).isPresent()) {
            Signed guests = sign(options, options.meetingClaims(now, false), keys, loaded);
            Signed host = sign(options, options.meetingClaims(now, true), keys, loaded);
            print(options, host, "To join as the host (do not pass this link on)",
                    InviteLink.forGuests(guests.token()), loaded);
            print(options, guests, "For guests, who wait until the host admits them", "", loaded);
        } else if (options.channel().isPresent()) {
            print(options, sign(options, options.claims(now), keys, loaded), "To join", "", loaded);
        } else {
            newKey(options, keys, root.resolve(settings.dataDir()));
        }
        if (configured.isEmpty()) {
            err.println("No invitations are checked yet. Put this line into " + conf + " and start the node anew:\n"
                    + "invitation_keys_file = " + keys);
        }
    }

    private record Signed(ObjectNode claims, String token) {}

    private static Signed sign(InviteOptions options, ObjectNode claims, Path keys, LoadedSettings loaded)
            throws CommandException, IOException {
        if (Files.notExists(keys)) {
            throw new IOException(
                    keys + ": does not exist (expected: keys; starling invite --new-key makes the first)");
        }
        return new Signed(claims, Inviter.token(claims, loaded.settings().invitations().claims(), keys,
                options.text("--key"), options.path("--private-key")));
    }

    private void print(InviteOptions options, Signed signed, String purpose, String linkSuffix, LoadedSettings loaded) {
        NodeSettings settings = loaded.settings();
        ObjectNode claims = signed.claims();
        String token = signed.token();
        out.println(token);
        String node = options.text("--url").orElseGet(() -> InviteLink.node(withOwnUrl(loaded)));
        err.println("Valid until " + Instant.ofEpochSecond(claims.path("exp").longValue()) + ". " + purpose
                + (settings.callPage() ? "" : ", once the node has call_page = true") + ":\n"
                + InviteLink.call(node, token) + linkSuffix);
        if (settings.devtools()) {
            err.println("With the devtools:\n" + InviteLink.devtools(node, claims, token));
        }
    }

    /** A node with seeds derives its URL when it starts. The token is valid even if that fails here. */
    private NodeSettings withOwnUrl(LoadedSettings loaded) {
        ClusterSettings cluster = loaded.settings().cluster();
        if (!cluster.seedNodes().isEmpty() && cluster.signalingUrl().isEmpty()) {
            try {
                return Discovery.complete(loaded, err, Duration.ZERO).settings();
            } catch (StartException e) {
                err.println("The link may have the wrong address; --url sets it. " + e.getMessage());
            }
        }
        return loaded.settings();
    }

    private void newKey(InviteOptions options, Path keys, Path data) throws CommandException, IOException {
        String name = options.text("--key")
                .orElse(DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss", Locale.ROOT)
                        .format(now.atOffset(ZoneOffset.UTC)));
        CommandException.expect(name.matches("[\\w.-]{1,64}"),
                "--key " + name + ": not a name (expected: up to 64 letters, digits and . _ -)");
        boolean first = Files.notExists(keys);
        NewKey.add(keys, name, options.path("--private-key"));
        err.println("Key " + name + " is in " + keys + ". All nodes of a cluster need that line.");
        // Root makes it, and the node's user has to read it.
        if (first && Files.exists(data) && !Files.getOwner(data).equals(Files.getOwner(keys))) {
            try {
                Files.setOwner(keys, Files.getOwner(data));
            } catch (IOException e) {
                err.println("The node has to read it: chown " + Files.getOwner(data).getName() + " " + keys);
            }
        }
    }
}
