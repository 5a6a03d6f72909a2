package starling.core.conf;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import starling.core.rights.Identity;
import starling.core.settings.InvitationSettings;
import starling.core.settings.InvitationSettings.ClaimRules;

/** Reads the {@code invitation_} keys, and rejects the combinations that would admit clients by mistake. */
final class InvitationReader {
    private InvitationReader() {}

    static InvitationSettings read(SoraConf conf) throws InvalidSettingException {
        Optional<String> keys = conf.find(SettingKeys.INVITATION_KEYS_FILE);
        Optional<URI> jwks = conf.find(SettingKeys.INVITATION_JWKS_URL);
        boolean required = !conf.get(SettingKeys.INVITATION_OPTIONAL);
        boolean hasKeys = keys.isPresent() || jwks.isPresent();
        if (hasKeys && !required && conf.find(SettingKeys.AUTH_WEBHOOK_URL).isEmpty()) {
            throw conf.contradiction(SettingKeys.INVITATION_OPTIONAL,
                    "false, or auth_webhook_url: else everybody comes in", SettingKeys.AUTH_WEBHOOK_URL);
        }
        for (SettingKey<?> key : List.of(SettingKeys.INVITATION_ISSUER, SettingKeys.INVITATION_AUDIENCE)) {
            if (!hasKeys && conf.gives(key)) {
                throw conf.contradiction(key,
                        "invitation_jwks_url or invitation_keys_file too: else no token is checked",
                        SettingKeys.INVITATION_JWKS_URL, SettingKeys.INVITATION_KEYS_FILE);
            }
        }
        boolean scoped = conf.gives(SettingKeys.INVITATION_ISSUER) && conf.gives(SettingKeys.INVITATION_AUDIENCE);
        for (SettingKey<?> key : List.of(SettingKeys.INVITATION_JWKS_URL, SettingKeys.INVITATION_CHANNELS)) {
            if (!scoped && conf.gives(key)) {
                throw conf.contradiction(key,
                        "invitation_issuer and invitation_audience too: else tokens for other applications are accepted");
            }
        }
        return new InvitationSettings(keys, jwks, conf.find(SettingKeys.INVITATION_JWKS_CACERT_FILE),
                new ClaimRules(conf.find(SettingKeys.INVITATION_ISSUER).orElse(List.of()),
                        conf.find(SettingKeys.INVITATION_AUDIENCE).orElse(List.of()),
                        conf.find(SettingKeys.INVITATION_CLAIM_PREFIX).orElse(""),
                        conf.find(SettingKeys.INVITATION_CHANNELS).orElse(List.of())),
                required, ProxyReader.read(conf),
                conf.find(SettingKeys.INVITATION_TICKET_CONNECTIONS).orElse(Identity.UNLIMITED));
    }
}
