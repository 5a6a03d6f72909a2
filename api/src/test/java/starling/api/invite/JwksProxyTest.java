package starling.api.invite;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import starling.api.outgoing.ProxyCase;
import starling.core.settings.ProxySettings;

class JwksProxyTest extends ProxyCase {
    @Override
    protected void call(Optional<ProxySettings> proxy) throws Exception {
        target.answers(200, "{\"keys\":[]}");
        new JwksClient(target.url(), caFile(), proxy).download().get(60, TimeUnit.SECONDS);
    }

    @Override
    protected String authorization() {
        return "";
    }
}
