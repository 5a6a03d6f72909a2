package starling.api.upload;

import java.time.Duration;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import starling.core.settings.UploadSettings;

/** Sets the SDK up so that {@code sora.conf} alone decides: it asks no profile, no environment and no metadata service. */
final class S3Clients {
    private S3Clients() {}

    /** @param patience for a request without a body */
    static S3Client of(UploadSettings settings, UploadAccess access, Duration patience) {
        return S3Client.builder().endpointOverride(settings.endpoint()).region(Region.of(settings.region()))
                .credentialsProvider(
                        StaticCredentialsProvider.create(AwsBasicCredentials.create(access.keyId, access.secret)))
                .defaultsMode(DefaultsMode.STANDARD).dualstackEnabled(false).fipsEnabled(false)
                .disableS3ExpressSessionAuth(true).forcePathStyle(settings.pathStyle())
                // Checksums in trailers and signed chunks are AWS's own; Content-MD5 is what all storages check.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false))
                .overrideConfiguration(own -> own.defaultProfileFile(ProfileFile.aggregator().build())
                        .retryStrategy(AwsRetryStrategy.doNotRetry()))
                .httpClient(new JdkHttp(access.tls, settings.maxMbps(), patience)).build();
    }
}
