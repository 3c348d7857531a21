package io.otedama.s3;

import io.otedama.internal.ConfigChecks;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where the objects of a backup are. Prefixes are limited to characters that need no escaping in a URL or in XML.
 *
 * @param bucketUrl the HTTP URL of the bucket, to which a slash and a key are appended
 * @param prefix the start of every key: empty, or ending with a slash
 * @param location the same text for every spelling of this place. Journals store it, so its form must not change
 */
record S3Address(String bucketUrl, String prefix, String location) {
    private static final Pattern URL = Pattern.compile("(?i:s3)://([A-Za-z0-9][\\w.-]{2,254})((?:/[\\w./-]{0,512})?)");

    /** Unlike {@link URI#getHost()}, this accepts the underscores in the names of containers. */
    private static final Pattern ENDPOINT = Pattern.compile(
            "(?i)(?<scheme>https?)://(?<wildcard>\\*\\.(?=[\\w.-]*[a-z]))?(?<host>[\\w.-]+|\\[[0-9a-f:.]+])"
                    + "(?::(?<port>[1-9]\\d{0,4}))?(?<path>(?:/[\\w-][\\w.-]{0,63}){0,8})/?");

    private static final Pattern AMAZON_HOST = Pattern.compile("s3([.-][\\w.-]+)?\\.amazonaws\\.(com|com\\.cn|eu)");

    /** Amazon's wildcard certificates do not cover a bucket name with dots. */
    private static final Pattern HOST_LABEL = Pattern.compile("[a-z0-9][a-z0-9-]{1,61}[a-z0-9]");

    private static final int MAX_PORT = 65_535;

    static void check(@Nullable String url, @Nullable URI endpoint, ConfigChecks checks) {
        Matcher to = URL.matcher(url == null ? "" : url);
        if (!to.matches() || folders(to).stream().anyMatch(folder -> folder.equals(".") || folder.equals(".."))) {
            checks.add(
                    "to",
                    "is not a valid S3 URL",
                    "Use s3://BUCKET or s3://BUCKET/PREFIX, with names of letters, digits, '.', '_' and '-'");
        } else if (to.group(1).endsWith("--x-s3")) {
            checks.add("to", "names a directory bucket, whose listings are not sorted", "Use a general purpose bucket");
        }
        if (endpoint != null) {
            checkEndpoint(matcher(endpoint), to.matches() ? to.group(1) : null, checks);
        }
    }

    private static void checkEndpoint(Matcher server, @Nullable String bucket, ConfigChecks checks) {
        if (!server.matches() || (server.group("port") != null && Integer.parseInt(server.group("port")) > MAX_PORT)) {
            checks.add(
                    "endpoint",
                    "is not the URL of a server",
                    "Use https://HOST[:PORT][/PATH], without credentials or the bucket. To have the bucket in the host"
                            + " name, use https://*.HOST");
        } else if (bucket != null && (server.group("path") + "/").contains("/" + bucket + "/")) {
            // Consoles show such URLs. The bucket would be appended again, and become part of each key.
            checks.add("endpoint", "has the bucket in its path", "Name the bucket only in backup.to");
        } else if (bucket != null
                && server.group("wildcard") != null
                && !HOST_LABEL.matcher(bucket).matches()) {
            checks.add(
                    "to",
                    "names a bucket that cannot be part of a host name",
                    "Use a name of lower-case letters, digits and '-', or remove *. from backup.endpoint");
        }
    }

    /** Takes values that have passed {@link #check}. */
    static S3Address of(String url, @Nullable URI endpoint, String region) {
        Matcher to = matched(URL.matcher(url));
        String bucket = to.group(1);
        String prefix = folders(to).stream().map(folder -> folder + "/").collect(Collectors.joining());
        String place = "s3://" + bucket
                + folders(to).stream().map(folder -> "/" + folder).collect(Collectors.joining());
        if (endpoint == null) {
            return new S3Address(amazonUrl(bucket, region), prefix, place);
        }
        Matcher server = matched(matcher(endpoint));
        String scheme = server.group("scheme").toLowerCase(Locale.ROOT);
        String port = server.group("port");
        // The Host header is signed, and proxies drop a default port from it.
        boolean isDefaultPort = port == null || port.equals(scheme.equals("https") ? "443" : "80");
        String authority = server.group("host").toLowerCase(Locale.ROOT) + (isDefaultPort ? "" : ":" + port);
        String root = authority + server.group("path");
        return new S3Address(
                scheme + "://" + (server.group("wildcard") == null ? root + "/" + bucket : bucket + "." + root),
                prefix,
                AMAZON_HOST.matcher(root).matches() ? place : place + " at " + root);
    }

    private static String amazonUrl(String bucket, String region) {
        String domain = region.startsWith("cn-") ? "com.cn" : region.startsWith("eusc-") ? "eu" : "com";
        String host = "s3." + region + ".amazonaws." + domain;
        return "https://" + (HOST_LABEL.matcher(bucket).matches() ? bucket + "." + host : host + "/" + bucket);
    }

    private static List<String> folders(Matcher url) {
        return Stream.of(url.group(2).split("/", -1))
                .filter(folder -> !folder.isEmpty())
                .toList();
    }

    private static Matcher matcher(URI endpoint) {
        return ENDPOINT.matcher(endpoint.toString());
    }

    private static Matcher matched(Matcher matcher) {
        ConfigChecks.require(matcher.matches(), "the address has not been checked");
        return matcher;
    }
}
