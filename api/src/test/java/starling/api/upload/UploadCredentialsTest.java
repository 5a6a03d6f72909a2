package starling.api.upload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.core.SdkSystemSetting;
import starling.core.conf.SettingsReader;
import starling.core.settings.IpLiteral;
import starling.core.settings.UploadSettings;

/** One mock on loopback is the storage, the instance metadata service, the container agent and STS. */
class UploadCredentialsTest {
    @TempDir
    Path directory;
    @RegisterExtension
    final LogLines log = new LogLines();

    private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private final String url = "http://127.0.0.1:" + server.getAddress().getPort();
    private final List<String> roleRequests = new CopyOnWriteArrayList<>();
    /** The only key that the storage accepts, together with {@link #token}. */
    private volatile String key = "FIRST";
    private volatile boolean hasRole = true;

    UploadCredentialsTest() throws IOException {}

    /** These properties win over the environment. They are never cleared, so that nothing in this JVM can reach a real service. */
    @BeforeEach
    void sendEveryRoleRequestToTheMock() throws Exception {
        Map.of(SdkSystemSetting.AWS_EC2_METADATA_SERVICE_ENDPOINT, url,
                SdkSystemSetting.AWS_EC2_METADATA_DISABLED, "false",
                SdkSystemSetting.AWS_CONTAINER_SERVICE_ENDPOINT, url,
                SdkSystemSetting.AWS_CONTAINER_CREDENTIALS_RELATIVE_URI, "/container",
                SdkSystemSetting.AWS_CONTAINER_CREDENTIALS_FULL_URI, url + "/container",
                SdkSystemSetting.AWS_CONTAINER_AUTHORIZATION_TOKEN, "mock",
                SdkSystemSetting.AWS_IGNORE_CONFIGURED_ENDPOINT_URLS, "false",
                SdkSystemSetting.AWS_ROLE_ARN, "arn:aws:iam::123456789012:role/calls",
                SdkSystemSetting.AWS_WEB_IDENTITY_TOKEN_FILE, write("identity", "jwt").toString())
                .forEach((setting, value) -> System.setProperty(setting.property(), value));
        System.setProperty("aws.endpointUrlSts", url);
        UploadSettings settings = settings("archive_upload_credentials = web_identity");
        assertEquals(Optional.of(URI.create(url)),
                new UploadCredentials(settings, new UploadAccess(settings), BucketCase.PATIENCE).sts()
                        .serviceClientConfiguration().endpointOverride());
        server.createContext("/", this::serve);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @ParameterizedTest
    @CsvSource({"instance, /latest/, metadata hop limit", "container, /container, task role",
            "web_identity, STS, AWS_ROLE_ARN"})
    void shouldAskOnlyTheNamedSourceAndAgainWhenItsKeyIsRevoked(String source, String path, String remedy)
            throws Exception {
        Bucket bucket = bucket(settings("archive_upload_credentials = " + source));
        hasRole = false;
        String missing = assertThrows(StorageException.class, () -> bucket.lists("")).getMessage();
        assertTrue(missing.startsWith("no credentials: ") && missing.contains(remedy), missing);

        hasRole = true;
        assertTrue(bucket.lists(""));
        int asked = roleRequests.size();
        assertTrue(bucket.lists(""));
        assertEquals(asked, roleRequests.size(), "cached");

        key = "SECOND";
        assertThrows(StorageException.class, () -> bucket.lists(""));
        assertTrue(bucket.lists(""));
        assertTrue(roleRequests.stream().allMatch(request -> request.startsWith(path)), roleRequests::toString);
    }

    @Test
    void shouldUseReplacedKeyFilesAndNeverARole() throws Exception {
        Bucket bucket = bucket(keyFiles());
        assertTrue(bucket.lists(""));

        key = "SECOND";
        assertThrows(StorageException.class, () -> bucket.lists(""));
        keyFiles();
        assertTrue(bucket.lists(""));

        write("id", "");
        Files.delete(directory.resolve("token"));
        assertTrue(bucket.lists(""));
        assertTrue(bucket.lists(""));
        assertEquals(2, log.of("UPLOAD-KEYS").size());
        assertEquals(List.of(), roleRequests);
    }

    @Test
    void shouldResolveAHostWithAnUnderscoreForEachRequest() throws Exception {
        UploadSettings keys = keyFiles();
        UploadSettings settings = new UploadSettings(URI.create(url.replace("127.0.0.1", "minio_1") + "/s3"), "bucket",
                keys.region(), "", false, keys.source(), keys.keys(), Optional.empty(), Optional.empty(), 1, false,
                Optional.empty());
        List<String> resolved = new CopyOnWriteArrayList<>();
        Bucket bucket = new Bucket(S3Clients.of(settings, new UploadAccess(settings), BucketCase.PATIENCE, host -> {
            resolved.add(host);
            return IpLiteral.parse("127.0.0.1");
        }), settings);

        assertTrue(bucket.lists(""));
        resolved.clear();
        assertTrue(bucket.lists(""));
        assertTrue(resolved.contains("minio_1"));
    }

    private UploadSettings keyFiles() throws Exception {
        return settings("archive_upload_access_key_id_file = " + write("id", key + "\n")
                + "\narchive_upload_secret_access_key_file = " + write("secret", "secret")
                + "\narchive_upload_session_token_file = " + write("token", token()));
    }

    /** Longer than a key may be. */
    private String token() {
        return "token-" + key.repeat(200);
    }

    private Path write(String name, String content) throws IOException {
        return Files.writeString(directory.resolve(name), content);
    }

    private UploadSettings settings(String more) throws Exception {
        return SettingsReader
                .read("archive_upload_bucket = bucket\narchive_upload_endpoint = " + url + "/s3\n" + more, "")
                .settings().recording().upload().orElseThrow();
    }

    private static Bucket bucket(UploadSettings settings) throws IOException {
        return new Bucket(S3Clients.of(settings, new UploadAccess(settings), BucketCase.PATIENCE), settings);
    }

    private void serve(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        if (path.startsWith("/s3/bucket")) {
            boolean known = exchange.getRequestHeaders().getFirst("Authorization").contains("Credential=" + key + "/")
                    && token().equals(exchange.getRequestHeaders().getFirst("x-amz-security-token"));
            answer(exchange, known ? 200 : 403, known
                    ? "<ListBucketResult><Contents><Key>a</Key></Contents></ListBucketResult>"
                    : "<Error><Code>InvalidAccessKeyId</Code></Error>");
            return;
        }
        roleRequests.add(body.contains("Action=AssumeRoleWithWebIdentity") ? "STS" : path);
        Instant end = Instant.now().plus(Duration.ofHours(6));
        if (!hasRole) {
            answer(exchange, 404, "none");
        } else if (body.contains("WebIdentityToken=jwt")) {
            answer(exchange, 200, "<Response><AssumeRoleWithWebIdentityResult><Credentials><AccessKeyId>" + key
                    + "</AccessKeyId><SecretAccessKey>secret</SecretAccessKey><SessionToken>" + token()
                    + "</SessionToken><Expiration>" + end
                    + "</Expiration></Credentials></AssumeRoleWithWebIdentityResult></Response>");
        } else if (path.equals("/container") || path.endsWith("/calls")) {
            answer(exchange, 200,
                    "{\"AccessKeyId\":\"" + key + "\",\"SecretAccessKey\":\"secret\",\"Token\":\"" + token()
                            + "\",\"Expiration\":\"" + end + "\"}");
        } else {
            answer(exchange, 200, "calls"); // the metadata session's token, and the role's name
        }
    }

    private static void answer(HttpExchange exchange, int status, String text) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Connection", "close");
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }
}
