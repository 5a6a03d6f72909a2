package starling.api.upload;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsWebIdentityTokenFileCredentialsProvider;
import starling.core.settings.UploadSettings;

/**
 * Provides the credentials of the one source that {@code archive_upload_credentials} names. The SDK's default chain is not used: it would
 * ask metadata services that the operator did not choose.
 */
final class UploadCredentials implements AwsCredentialsProvider, ExecutionInterceptor {
    private final UploadSettings settings;
    private final UploadAccess access;
    private final Duration timeout;
    /** Made on first use, so that a missing variable is logged like any other upload failure. */
    private @Nullable AwsCredentialsProvider provider;
    private @Nullable StsClient sts;

    /** The source gave no credentials. */
    static final class UnavailableException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        final String remedy;

        UnavailableException(RuntimeException cause, String remedy) {
            super("no credentials: " + cause.getMessage(), cause);
            this.remedy = remedy;
        }
    }

    UploadCredentials(UploadSettings settings, UploadAccess access, Duration timeout) {
        this.settings = settings;
        this.access = access;
        this.timeout = timeout;
    }

    @Override
    public synchronized AwsCredentials resolveCredentials() {
        try {
            if (provider == null) {
                provider = create();
            }
            return provider.resolveCredentials();
        } catch (RuntimeException e) {
            throw new UnavailableException(e, remedy());
        }
    }

    /**
     * The SDK caches a role's credentials until they expire, even revoked ones, so a refusal discards the cache. A refused HEAD does not:
     * it may only mean that the object is missing.
     */
    @Override
    public synchronized void afterTransmission(Context.AfterTransmission context, ExecutionAttributes attributes) {
        int status = context.httpResponse().statusCode();
        if ((status == 400 || status == 401 || status == 403) && context.httpRequest().method() != SdkHttpMethod.HEAD) {
            provider = null; // holds no thread: it refreshes during a request
        }
    }

    private AwsCredentialsProvider create() {
        return switch (settings.source()) {
            case KEYS -> this::keys;
            case ENVIRONMENT -> EnvironmentVariableCredentialsProvider.create();
            case INSTANCE -> InstanceProfileCredentialsProvider.builder().profileFile(ProfileFile.aggregator().build())
                    .build();
            case CONTAINER -> ContainerCredentialsProvider.create();
            case WEB_IDENTITY -> StsWebIdentityTokenFileCredentialsProvider.builder().stsClient(sts()).build();
        };
    }

    private AwsCredentials keys() {
        UploadAccess.Keys keys = access.keys();
        return keys.sessionToken().isEmpty()
                ? AwsBasicCredentials.create(keys.id(), keys.secret())
                : AwsSessionCredentials.create(keys.id(), keys.secret(), keys.sessionToken());
    }

    /** Calls {@code AWS_ENDPOINT_URL_STS}, or else AWS in the bucket's region. */
    synchronized StsClient sts() {
        if (sts == null) {
            sts = StsClient.builder().region(Region.of(settings.region())).defaultsMode(DefaultsMode.STANDARD)
                    .credentialsProvider(AnonymousCredentialsProvider.create())
                    .overrideConfiguration(own -> own.defaultProfileFile(ProfileFile.aggregator().build())
                            .retryStrategy(AwsRetryStrategy.doNotRetry()))
                    .httpClient(new JdkHttp(Optional.empty(), settings.proxy(), settings.maxMbps(), timeout)).build();
        }
        return sts;
    }

    private String remedy() {
        return switch (settings.source()) {
            case KEYS -> "archive_upload_access_key_id and archive_upload_secret_access_key";
            case ENVIRONMENT -> "AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY in the node's environment";
            case INSTANCE -> "an instance with a role, and a metadata hop limit of 2 if the node is in a container";
            case CONTAINER ->
                "a task role or pod identity, which sets AWS_CONTAINER_CREDENTIALS_RELATIVE_URI or _FULL_URI";
            case WEB_IDENTITY ->
                "AWS_WEB_IDENTITY_TOKEN_FILE, an AWS_ROLE_ARN that trusts this token, and a reachable STS";
        };
    }
}
