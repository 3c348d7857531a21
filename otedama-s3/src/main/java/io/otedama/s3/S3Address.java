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
    private static final Pattern ENDPOINT =
            Pattern.compile("(https?)://([\\w.-]+|\\[[0-9a-f:.]+])(?::([1-9]\\d{0,4}))?/?");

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
            Matcher server = matcher(endpoint);
            checks.require(
                    server.matches() && (server.group(3) == null || Integer.parseInt(server.group(3)) <= MAX_PORT),
                    "endpoint",
                    "is not the URL of a server",
                    "Use https://HOST or https://HOST:PORT, without credentials, a bucket or a path");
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
        String scheme = server.group(1);
        String port = server.group(3);
        // The Host header is signed, and proxies drop a default port from it.
        boolean isDefaultPort = port == null || port.equals(scheme.equals("https") ? "443" : "80");
        String authority = server.group(2) + (isDefaultPort ? "" : ":" + port);
        return new S3Address(
                scheme + "://" + authority + "/" + bucket,
                prefix,
                AMAZON_HOST.matcher(authority).matches() ? place : place + " at " + authority);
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
        return ENDPOINT.matcher(endpoint.toString().toLowerCase(Locale.ROOT));
    }

    private static Matcher matched(Matcher matcher) {
        ConfigChecks.require(matcher.matches(), "the address has not been checked");
        return matcher;
    }
}
