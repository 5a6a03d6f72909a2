package starling.core.conf;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import starling.core.settings.AddressRange;
import starling.core.settings.ProxySettings;

/** Reads the {@code outgoing_proxy_...} keys. */
@NullMarked
final class ProxyReader {
    private ProxyReader() {}

    static Optional<ProxySettings> read(SoraConf conf) throws InvalidSettingException {
        Optional<InetSocketAddress> address = conf.find(SettingKeys.OUTGOING_PROXY_URL);
        Optional<String> user = conf.find(SettingKeys.OUTGOING_PROXY_USER);
        Optional<String> password = conf.find(SettingKeys.OUTGOING_PROXY_PASSWORD);
        if (user.isPresent() || password.isPresent()) {
            conf.require(SettingKeys.OUTGOING_PROXY_URL, SettingKeys.OUTGOING_PROXY_USER,
                    SettingKeys.OUTGOING_PROXY_PASSWORD);
        }
        List<String> domains = new ArrayList<>(List.of("localhost"));
        List<AddressRange> networks = new ArrayList<>(AddressRange.THIS_MACHINE);
        for (String exception : conf.find(SettingKeys.OUTGOING_PROXY_EXCEPTIONS).orElse(List.of())) {
            AddressRange.parse(exception).ifPresentOrElse(networks::add, () -> domains.add(exception));
        }
        return address.map(proxy -> new ProxySettings(proxy,
                user.flatMap(name -> password.map(secret -> new ProxySettings.Credentials(name, secret))),
                List.copyOf(domains), List.copyOf(networks)));
    }
}
