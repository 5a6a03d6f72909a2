package starling.api.upload;

import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.endpoints.S3EndpointProvider;
import starling.cluster.node.NodeAddressCheck;
import starling.core.settings.IpLiteral;
import starling.core.settings.ProxySettings;
import starling.core.settings.UploadSettings;
import starling.core.settings.UrlHost;

/** Sets the SDK up so that {@code sora.conf} alone decides: it reads no profile, and asks only the named source of credentials. */
final class S3Clients {
    private S3Clients() {}

    /** @param patience for a request without a body */
    static S3Client of(UploadSettings settings, UploadAccess access, Duration patience) {
        return of(settings, access, patience, NodeAddressCheck.SYSTEM.resolver());
    }

    static S3Client of(UploadSettings settings, UploadAccess access, Duration patience,
            Function<String, Optional<InetAddress>> resolver) {
        UploadCredentials credentials = new UploadCredentials(settings, access, patience);
        // The client sees only the address of a host such as minio_1, so it could not tell that this one is direct.
        Optional<ProxySettings> proxy = settings.proxy().filter(any -> settings.endpoint().getHost() != null);
        return builder(settings.endpoint(), resolver).region(Region.of(settings.region()))
                .credentialsProvider(credentials)
                .defaultsMode(DefaultsMode.STANDARD).dualstackEnabled(false).fipsEnabled(false)
                .disableS3ExpressSessionAuth(true).forcePathStyle(settings.pathStyle())
                // Checksums in trailers and signed chunks are AWS's own; Content-MD5 is what all storages check.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false))
                .overrideConfiguration(own -> own.defaultProfileFile(ProfileFile.aggregator().build())
                        .retryStrategy(AwsRetryStrategy.doNotRetry()).addExecutionInterceptor(credentials))
                .httpClient(new JdkHttp(access.tls, proxy, settings.maxMbps(), patience)).build();
    }

    /**
     * The SDK, the JDK's client and MinIO all refuse a host such as {@code minio_1}, so requests are sent to and signed for its IP
     * address. Each request resolves the name again, because containers change their address.
     */
    private static S3ClientBuilder builder(URI endpoint, Function<String, Optional<InetAddress>> resolver) {
        if (endpoint.getHost() != null) {
            return S3Client.builder().endpointOverride(endpoint);
        }
        UrlHost host = UrlHost.of(endpoint).orElseThrow();
        S3EndpointProvider rules = S3EndpointProvider.defaultProvider();
        return S3Client.builder().endpointOverride(host.replaceIn(endpoint, "unresolved.invalid"))
                .endpointProvider(request -> {
                    InetAddress address = resolver.apply(host.name())
                            .orElseThrow(() -> SdkClientException.create("unknown host " + host.name()));
                    return rules.resolveEndpoint(request.toBuilder()
                            .endpoint(host.replaceIn(endpoint, IpLiteral.host(address)).toString()).forcePathStyle(true)
                            .build());
                });
    }
}
