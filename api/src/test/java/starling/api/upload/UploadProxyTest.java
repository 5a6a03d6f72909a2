package starling.api.upload;

import java.util.Optional;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import starling.api.outgoing.ProxyCase;
import starling.core.settings.ProxySettings;
import starling.core.settings.UploadSettings;

class UploadProxyTest extends ProxyCase {
    @Override
    protected void call(Optional<ProxySettings> proxy) throws Exception {
        target.answers(200, "");
        UploadSettings read = UploadingNode.settings(target.url(), "bucket", "key", "");
        UploadSettings settings = new UploadSettings(read.endpoint(), read.bucket(), read.region(), "", true,
                read.source(), read.keys(), Optional.empty(), caFile(), read.maxMbps(), false, proxy);
        try (S3Client s3 = S3Clients.of(settings, new UploadAccess(settings), BucketCase.PATIENCE)) {
            s3.putObject(put -> put.bucket("bucket").key("a"), RequestBody.fromString("{}"));
        }
    }

    @Override
    protected String authorization() {
        return "AWS4-HMAC-SHA256";
    }
}
