package starling.core.conf;

import java.util.regex.Pattern;
import starling.core.settings.SharedSetting;

/** Text of a configuration made fit for one line of a log: bounded, without secrets, nothing that steers a terminal. */
final class ShownText {
    private static final String MASK = SharedSetting.MASK;

    private static final int LENGTH = 120;
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");
    private static final Pattern USER_INFO = Pattern.compile("://[^/?#\\s]*@");
    private static final Pattern SECRET_PARAMETER = Pattern
            .compile("([?&;][^=&;\\s]*(?:password|secret|token|key)[^=&;\\s]*=)[^&;\\s]*", Pattern.CASE_INSENSITIVE);
    private static final Pattern SIGNING_SECRET = Pattern.compile("(?<=whsec_)[A-Za-z0-9+/]+");

    private ShownText() {}

    /** A value: nothing of a secret, and of a URL neither user nor password. */
    static String value(String key, String value) {
        if (key.equals(SettingKeys.OUTGOING_PROXY_URL.name())) { // often copied from https_proxy, which needs no scheme
            return of(value.replaceFirst("^(\\w+://)?.*@", "$1" + MASK + "@"));
        }
        return !value.isEmpty() && SettingKeys.isSecret(key) ? MASK : of(value);
    }

    /** A line that is no setting; its first word may be a key all the same. */
    static String line(String line) {
        String first = line.split("[\\s:]", 2)[0];
        return SettingKeys.isSecret(first) ? first + " " + MASK : of(line);
    }

    static String of(String text) {
        String open = SECRET_PARAMETER.matcher(USER_INFO.matcher(text).replaceAll("://" + MASK + "@"))
                .replaceAll("$1" + MASK);
        open = SIGNING_SECRET.matcher(open).replaceAll(MASK);
        String cut = open.length() <= LENGTH ? open : open.substring(0, LENGTH) + "...";
        return CONTROL.matcher(cut).replaceAll("?");
    }
}
