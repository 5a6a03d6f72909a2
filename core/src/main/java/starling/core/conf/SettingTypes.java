package starling.core.conf;

import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import starling.core.id.RegionName;
import starling.core.settings.AddressRange;
import starling.core.settings.ClusterSecretSettings;
import starling.core.settings.IpLiteral;
import starling.core.settings.ProxyBypass;
import starling.core.settings.SigningSecret;
import starling.core.settings.UploadSettings;
import starling.core.settings.UrlHost;
import starling.core.text.Written;

/** The types of values in {@code sora.conf} ({@code docs/configuration.md}). */
final class SettingTypes {
    private static final int MAX_TEXT = 1000;
    private static final Pattern BEARER = Pattern.compile("(?=.{16,256}$)[A-Za-z0-9._~+/-]+=*");
    private static final Pattern MONTH = Pattern.compile("[0-9]{4}-(0[1-9]|1[0-2])");
    private static final Pattern INTERVAL = Pattern
            .compile("([0-9][0-9_]{0,17}(?:\\.[0-9]{1,9})?)\\s*(ms|s|min|h)", Pattern.CASE_INSENSITIVE);
    private static final Pattern NODE_NAME = Pattern
            .compile("[A-Za-z0-9._-]{1,100}@([A-Za-z0-9._-]{1,150}|\\[[0-9a-f:]+])");
    private static final Pattern ORIGIN = Pattern.compile("https?://([A-Za-z0-9._-]+|\\[[0-9a-f:.]+])(:[0-9]{1,5})?");
    private static final Pattern FQDN = Pattern
            .compile("(?=.{1,253}$)[0-9A-Za-z-]{1,63}(\\.[0-9A-Za-z-]{1,63})*");
    private static final Pattern HOST_AND_PORT = Pattern.compile("([^:]+)(?::([0-9]{1,5}))?");
    private static final int STUN_PORT = 3478;
    private static final int MAX_STUN_SERVERS = 8;
    private static final int MAX_SEEDS = 100;
    private static final int MAX_STREAM_ORIGINS = 100;
    private static final int MAX_PROXY_EXCEPTIONS = 100;
    /** Links between nodes take no longer part before the at sign. */
    private static final int MAX_SEED_NAME = 64;
    private static final Pattern ONLY_DIGITS_AND_DOTS = Pattern.compile("[0-9.]+");

    private SettingTypes() {}

    static SettingType<Boolean> bool() {
        return type("true or false", text -> Written.word(text, List.of("true", "false")).map(Boolean::valueOf));
    }

    /** A constant's name in small letters. */
    static <E extends Enum<E>> SettingType<E> choice(Class<E> constants) {
        Map<String, E> byName = new LinkedHashMap<>();
        for (E constant : constants.getEnumConstants()) {
            byName.put(constant.name().toLowerCase(Locale.ROOT), constant);
        }
        return type(String.join(" or ", byName.keySet()), text -> Written.word(text, byName.keySet()).map(byName::get));
    }

    /** One of a few words. */
    static SettingType<String> word(String... words) {
        List<String> all = List.of(words);
        return type(String.join(" or ", all), text -> Written.word(text, all));
    }

    static SettingType<Integer> integer(int min, int max) {
        return type("integer " + min + ".." + max, text -> {
            OptionalLong value = Written.whole(text);
            boolean fits = value.isPresent() && value.getAsLong() >= min && value.getAsLong() <= max;
            return fits ? Optional.of((int) value.getAsLong()) : Optional.empty();
        });
    }

    /** A month, {@code YYYY-MM}. */
    static SettingType<YearMonth> month() {
        return type("month YYYY-MM",
                text -> MONTH.matcher(text).matches() ? Optional.of(YearMonth.parse(text)) : Optional.empty());
    }

    static SettingType<Integer> port(int min) {
        return type("port " + min + "..65535", integer(min, 65_535)::parse);
    }

    /** A number, a space and a unit, for example {@code 5 s}. */
    static SettingType<Duration> interval(Duration min, Duration max) {
        String range = (min.toMillis() % 1000 == 0 ? min.toSeconds() + " s" : min.toMillis() + " ms") + " .. "
                + max.toSeconds() + " s";
        return type("interval " + range + ", number, space and unit ms, s, min or h", text -> {
            Matcher matcher = INTERVAL.matcher(text);
            if (!matcher.matches()) {
                return Optional.empty();
            }
            BigDecimal number = new BigDecimal(matcher.group(1).replace("_", ""));
            long unitMillis = switch (matcher.group(2).toLowerCase(Locale.ROOT)) {
                case "ms" -> 1;
                case "s" -> 1000;
                case "min" -> 60_000;
                default -> 3_600_000;
            };
            BigDecimal millis = number.multiply(BigDecimal.valueOf(unitMillis)).stripTrailingZeros();
            boolean fits = millis.scale() <= 0 && millis.compareTo(BigDecimal.valueOf(min.toMillis())) >= 0
                    && millis.compareTo(BigDecimal.valueOf(max.toMillis())) <= 0;
            return fits ? Optional.of(Duration.ofMillis(millis.longValue())) : Optional.empty();
        });
    }

    /** Text for people: not empty, no control characters. */
    static SettingType<String> text(String what) {
        return type(what, text -> isPlain(text) ? Optional.of(text) : Optional.empty());
    }

    /** Several values with commas between. Quotation marks and comments do not fit, so that {@link SoraConf} takes them off. */
    static SettingType<List<String>> texts(String what) {
        return type(what + ", or several with commas between", text -> {
            List<String> parts = Stream.of(text.split(",", -1)).map(PlainValue::strip).toList();
            boolean fits = isPlain(text) && PlainValue.of(text).equals(text)
                    && parts.stream().allMatch(part -> !part.isEmpty() && part.indexOf('"') < 0);
            return fits ? Optional.of(parts) : Optional.empty();
        });
    }

    /** Of a file or a directory, as {@code what} says. */
    static SettingType<String> path(String what) {
        return new Type<>(what, text(what)::parse, true, false);
    }

    /** Any value fits, even an empty one: the reader of this file only warns. */
    static SettingType<String> optionalJsonFile() {
        return new Type<>("JSON file", Optional::of, true, false);
    }

    /** Text that stands between quotation marks in a protocol. */
    static SettingType<String> quotable(String what, int maxLength) {
        return type(what + ", 1.." + maxLength + " printable ASCII characters without \" and \\", text -> {
            boolean fits = text.length() <= maxLength && isPlain(text)
                    && text.chars().allMatch(c -> c < 0x7F && c != '"' && c != '\\');
            return fits ? Optional.of(text) : Optional.empty();
        });
    }

    /** A host's name as it stands in a URL: no final dot, and no address. */
    static SettingType<String> fqdn() {
        return type("host name without final dot", text -> FQDN.matcher(text).matches()
                && !ONLY_DIGITS_AND_DOTS.matcher(text).matches() ? Optional.of(text) : Optional.empty());
    }

    /** Never asks a name server. */
    static SettingType<InetAddress> ipv4Address() {
        return type("IPv4 address", IpLiteral::parseIpv4);
    }

    /** Never asks a name server. */
    static SettingType<InetAddress> ipv6Address() {
        return type("IPv6 address", IpLiteral::parseIpv6);
    }

    /** Of either family; never asks a name server. */
    static SettingType<InetAddress> address() {
        return type("IPv4 or IPv6 address", IpLiteral::parse);
    }

    /** Never asks a name server. */
    static SettingType<List<AddressRange>> addressRanges() {
        return listType("addresses or networks with commas between, for example 192.0.2.7, 10.0.0.0/8", text -> {
            List<AddressRange> ranges = new ArrayList<>();
            for (String part : text.split(",", -1)) {
                Optional<AddressRange> range = AddressRange.parse(part.strip());
                if (range.isEmpty()) {
                    return Optional.empty();
                }
                ranges.add(range.get());
            }
            return Optional.of(List.copyOf(ranges));
        });
    }

    static SettingType<String> nodeName() {
        return type("name@address, for example node-01@192.0.2.5", text -> {
            Matcher matcher = NODE_NAME.matcher(text);
            if (!matcher.matches()) {
                return Optional.empty();
            }
            String host = matcher.group(1);
            boolean badNumber = (host.startsWith("[") || ONLY_DIGITS_AND_DOTS.matcher(host).matches())
                    && IpLiteral.parseHost(host).isEmpty();
            return badNumber ? Optional.empty() : Optional.of(text);
        });
    }

    static SettingType<String> region() {
        return type(RegionName.EXPECTED, text -> Optional.of(text).filter(RegionName::isValid));
    }

    /** All nodes use the same ports, so two seeds cannot share a host. */
    static SettingType<List<String>> seedNodes() {
        return list("node names on different hosts", "a@192.0.2.1, b@192.0.2.2, c@192.0.2.3", MAX_SEEDS,
                text -> nodeName().parse(text).filter(name -> name.indexOf('@') <= MAX_SEED_NAME),
                name -> name.substring(name.indexOf('@')));
    }

    /** Never asks a name server. */
    static SettingType<List<InetSocketAddress>> stunServers() {
        return list("different servers as HOST or HOST:PORT", "stun.example.com, 192.0.2.1:3478", MAX_STUN_SERVERS,
                SettingTypes::stunServer, server -> server);
    }

    private static Optional<InetSocketAddress> stunServer(String text) {
        Matcher parts = HOST_AND_PORT.matcher(text);
        if (!parts.matches()
                || (fqdn().parse(parts.group(1)).isEmpty() && IpLiteral.parseIpv4(parts.group(1)).isEmpty())) {
            return Optional.empty();
        }
        return (parts.group(2) == null ? Optional.of(STUN_PORT) : port(1).parse(parts.group(2)))
                .map(port -> InetSocketAddress.createUnresolved(parts.group(1), port));
    }

    /** @param unique what no two elements may share */
    private static <T> SettingType<List<T>> list(String what, String example, int max,
            Function<String, Optional<T>> element, Function<T, Object> unique) {
        return listType("up to " + max + " " + what + " with commas between, for example " + example, text -> {
            String[] parts = text.split(",", -1);
            List<T> values = Stream.of(parts).flatMap(part -> element.apply(PlainValue.strip(part)).stream()).toList();
            boolean fits = parts.length <= max && values.stream().map(unique).distinct().count() == parts.length;
            return fits ? Optional.of(values) : Optional.empty();
        });
    }

    static SettingType<String> url(List<String> schemes) {
        return type(String.join(" or ", schemes) + " URL with a host", written -> {
            String text = withSmallScheme(written);
            try {
                URI uri = new URI(text);
                boolean fits = text.length() <= MAX_TEXT && uri.getScheme() != null && UrlHost.of(uri).isPresent()
                        && schemes.contains(uri.getScheme());
                return fits ? Optional.of(text) : Optional.empty();
            } catch (URISyntaxException e) {
                return Optional.empty();
            }
        });
    }

    /** What browsers send as the origin of a page (RFC 6454 section 7). */
    static SettingType<List<String>> origins() {
        return listType(
                "http or https origin without path, for example http://127.0.0.1:5000, or several with commas between",
                text -> {
                    List<String> origins = Stream.of(text.split(",", -1))
                            .map(origin -> origin.strip().toLowerCase(Locale.ROOT)).toList();
                    boolean fits = text.length() <= MAX_TEXT
                            && origins.stream().allMatch(origin -> ORIGIN.matcher(origin).matches());
                    return fits ? Optional.of(origins) : Optional.empty();
                });
    }

    /** Where to post to. A password in it would be printed and logged. */
    static SettingType<URI> webhookUrl() {
        return type("http or https URL with a host (no _ in it with https), without user and fragment", written -> {
            String text = withSmallScheme(written);
            try {
                URI uri = new URI(text);
                boolean fits = text.length() <= MAX_TEXT && UrlHost.isCallable(uri) && uri.getRawUserInfo() == null
                        && uri.getRawFragment() == null;
                return fits ? Optional.of(uri) : Optional.empty();
            } catch (URISyntaxException e) {
                return Optional.empty();
            }
        });
    }

    /** Never asks a name server. */
    static SettingType<InetSocketAddress> proxyUrl() {
        return type("http://HOST:PORT, without user and path",
                text -> webhookUrl().parse(text).filter(url -> url.toString().matches("http://[^/?]+/?"))
                        .flatMap(UrlHost::of).filter(host -> host.port() > 0)
                        .map(host -> InetSocketAddress.createUnresolved(host.name(), host.port())));
    }

    /** Values are copied from {@code no_proxy}, where spaces also separate, and empty and repeated entries are common. */
    static SettingType<List<String>> proxyExceptions() {
        Function<String, List<String>> split = text -> Stream.of(text.split("[,\\s]")).map(PlainValue::strip)
                .filter(entry -> !entry.isEmpty()).distinct().toList();
        return new ListType<>(type("up to " + MAX_PROXY_EXCEPTIONS
                + " different domains, addresses or networks with commas between, for example example.com, 10.0.0.0/8",
                text -> Optional.of(split.apply(text))
                        .filter(entries -> !entries.isEmpty() && entries.size() <= MAX_PROXY_EXCEPTIONS
                                && entries.stream().allMatch(entry -> ProxyBypass.parse(entry).isPresent()))),
                split);
    }

    static SettingType<List<String>> streamOrigins() {
        return list("origins of streams, without a path,", "rtmps://live.example.com, srt://10.0.0.5:9000",
                MAX_STREAM_ORIGINS,
                text -> Optional.of(text.toLowerCase(Locale.ROOT))
                        .filter(url -> url.matches("(rt[sm]ps?|srt)://([\\w.-]+|\\[[0-9a-f:.]+])(:[0-9]{1,5})?")),
                url -> url);
    }

    /** RFC 7617 section 2: the first colon ends the user. */
    static SettingType<String> basicUser() {
        return type("text without colon",
                text -> isPlain(text) && text.indexOf(':') < 0 ? Optional.of(text) : Optional.empty());
    }

    /** Text nobody may see. */
    static SettingType<String> secret(String what) {
        return secret(text(what));
    }

    /** A token as RFC 6750 2.1 lets it be sent, too long to be guessed. */
    static SettingType<String> bearerToken() {
        return secret(type("16 to 256 of the characters A-Z a-z 0-9 - . _ ~ + / and at the end =",
                text -> BEARER.matcher(text).matches() ? Optional.of(text) : Optional.empty()));
    }

    static SettingType<String> storageKey() {
        return secret(matching(UploadSettings.Key.FORM, UploadSettings.Key.EXPECTATION));
    }

    static SettingType<String> matching(String form, String expectation) {
        return type(expectation, text -> Optional.of(text).filter(given -> given.matches(form)));
    }

    static SettingType<List<SigningSecret>> signingSecrets() {
        return secret(list("different secrets, each whsec_ and the Base64 of 24 to 64 bytes,",
                "the output of: echo whsec_$(openssl rand -base64 32)", 4, SigningSecret::parse, secret -> secret));
    }

    static SettingType<List<String>> clusterSecrets() {
        return secret(type(ClusterSecretSettings.EXPECTATION, ClusterSecretSettings::parse));
    }

    private static <T> SettingType<T> secret(SettingType<T> text) {
        return new Type<>(text.expectation(), text::parse, false, true);
    }

    /** Settings are printed and logged: a password has no place in one. */
    static SettingType<String> postgresUrl() {
        return type("jdbc:postgresql://HOST/DATABASE without a password",
                text -> isPlain(text) && text.startsWith("jdbc:postgresql://") && !text.contains("password")
                        ? Optional.of(text)
                        : Optional.empty());
    }

    private static String withSmallScheme(String url) {
        int end = Math.max(0, url.indexOf(':'));
        return url.substring(0, end).toLowerCase(Locale.ROOT) + url.substring(end);
    }

    private static boolean isPlain(String text) {
        return !text.isEmpty() && text.length() <= MAX_TEXT && text.chars().noneMatch(Character::isISOControl);
    }

    private static <T> SettingType<T> type(String expectation, Function<String, Optional<T>> parse) {
        return new Type<>(expectation, parse, false, false);
    }

    private static <T> SettingType<T> listType(String expectation, Function<String, Optional<T>> parse) {
        return new ListType<>(type(expectation, parse));
    }

    private record Type<T>(String expectation, Function<String, Optional<T>> reader, boolean path,
            boolean secret) implements SettingType<T> {
        @Override
        public Optional<T> parse(String text) {
            return reader.apply(text);
        }
    }
}
