package starling.core.conf;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.core.settings.AddressRange;
import starling.core.settings.ProxyBypass;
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
        List<String> given = conf.find(SettingKeys.OUTGOING_PROXY_EXCEPTIONS).orElse(List.of());
        List<ProxyBypass> exceptions = Stream.concat(AddressRange.THIS_MACHINE.stream().map(ProxyBypass::of),
                Stream.concat(Stream.of("localhost"), given.stream()).flatMap(text -> ProxyBypass.parse(text).stream()))
                .toList();
        return address.map(proxy -> new ProxySettings(proxy,
                user.flatMap(name -> password.map(secret -> new ProxySettings.Credentials(name, secret))),
                exceptions));
    }
}
