package io.otedama.node.rpc;

import io.otedama.error.ConfigurationException;
import io.otedama.internal.HostPorts;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Parses daemon URLs. It avoids {@link java.net.URI}, which rejects many real passwords and repeats the whole URL,
 * password included, in its exceptions.
 *
 * <pre>
 *   http://  user:password  @  host : port  /path
 *            |                 |
 *            up to the last @  after the last @
 * </pre>
 */
final class EndpointParser {
    private static final String KEY = "node";
    private static final String FORMAT_REMEDY = "Write it as http://user:password@host:port";
    private static final String FORBIDDEN_IN_PATH = "\"#<>?[\\]^`{|}";
    private static final Pattern SCHEME = Pattern.compile("(?i)^https?://");

    /** Another protocol, or a mistyped {@code http://}, which must not be taken for a user name. */
    private static final Pattern OTHER_SCHEME = Pattern.compile("[^:/@]*+:?//|https?:?/");

    private static final Pattern SLASHES = Pattern.compile("^/+");

    /** A percent sign that is not part of an escape sequence. */
    private static final Pattern LONE_PERCENT = Pattern.compile("%(?![0-9A-Fa-f]{2})");

    private EndpointParser() {}

    static NodeEndpoint withPassword(String url) {
        String scheme = scheme(url);
        String rest = withoutScheme(url);
        int at = endOfUserInfo(rest);
        if (at < 0) {
            throw problem("the URL has no user and password", FORMAT_REMEDY + " or give the node's cookie file");
        }
        String userInfo = rest.substring(0, at);
        int colon = userInfo.indexOf(':');
        if (colon < 1) {
            throw problem("the URL needs both a user and a password before the @", FORMAT_REMEDY);
        }
        String user = decode(userInfo.substring(0, colon));
        if (user.indexOf(':') >= 0) {
            throw problem("the user contains a colon, which basic authentication cannot carry", "Choose another user");
        }
        String password = decode(userInfo.substring(colon + 1));
        if (password.isEmpty()) {
            throw problem("the password is empty", FORMAT_REMEDY);
        }
        return endpoint(scheme, rest.substring(at + 1), new UserPassword(user, password, userInfo));
    }

    /**
     * Returns the index of the {@code @} that ends the user info: the last one, unless that is part of a wallet name.
     */
    private static int endOfUserInfo(String rest) {
        int last = rest.lastIndexOf('@');
        int wallet = rest.lastIndexOf("/wallet/", last);
        boolean inWalletName = wallet > 0 && rest.indexOf(':', last) < 0;
        return inWalletName ? rest.lastIndexOf('@', wallet) : last;
    }

    static NodeEndpoint withCookie(String url, Path cookieFile) {
        String scheme = scheme(url);
        String rest = withoutScheme(url);
        if (rest.indexOf('@') >= 0) {
            throw problem("the URL has a user although a cookie file is given", "Give one of the two");
        }
        return endpoint(scheme, rest, new CookieFile(cookieFile));
    }

    static NodeEndpoint withCredentials(String url, Credentials credentials) {
        return endpoint(scheme(url), withoutScheme(url), credentials);
    }

    /** A URL without a scheme means HTTP, as in ckpool's configuration. */
    private static String scheme(String url) {
        String lower = url.strip().toLowerCase(Locale.ROOT);
        if (lower.startsWith("https://")) {
            return "https";
        }
        if (!lower.startsWith("http://") && OTHER_SCHEME.matcher(lower).lookingAt()) {
            throw problem("the URL starts with neither http:// nor https://", FORMAT_REMEDY);
        }
        return "http";
    }

    private static String withoutScheme(String url) {
        return SCHEME.matcher(url.strip()).replaceFirst("");
    }

    private static NodeEndpoint endpoint(String scheme, String hostPortPath, Credentials credentials) {
        int slash = hostPortPath.indexOf('/');
        String authority = slash < 0 ? hostPortPath : hostPortPath.substring(0, slash);
        String path = slash < 0 ? "/" : hostPortPath.substring(slash);
        int colon = authority.lastIndexOf(':');
        if (colon < 0 || authority.endsWith("]")) {
            throw problem("the URL names no port", FORMAT_REMEDY + " (8332 for Bitcoin, 9332 for Litecoin)");
        }
        return new NodeEndpoint(
                scheme,
                host(authority.substring(0, colon)),
                port(authority.substring(colon + 1)),
                escapePath(path),
                credentials);
    }

    private static String host(String text) {
        String host = HostPorts.host(text);
        boolean plain = !host.isEmpty()
                && host.chars()
                        .allMatch(c -> Character.isLetterOrDigit(c) || c == '.' || c == '-' || c == '_' || c == ':');
        if (!plain || HostPorts.lacksBrackets(text)) {
            throw problem(
                    "the host of the URL is not a name or an address", FORMAT_REMEDY + "; IPv6 goes in [brackets]");
        }
        return host;
    }

    private static int port(String text) {
        int port = HostPorts.port(text);
        if (port < 1) {
            throw problem("the port of the URL is not a number from 1 to " + HostPorts.MAX_PORT, FORMAT_REMEDY);
        }
        return port;
    }

    /** Percent-encodes a path, since users write wallet names unescaped. Existing escape sequences are kept. */
    private static String escapePath(String path) {
        String singleSlash = SLASHES.matcher(path).replaceFirst("/");
        String percentEscaped = LONE_PERCENT.matcher(singleSlash).replaceAll("%25");
        StringBuilder out = new StringBuilder();
        for (byte b : percentEscaped.getBytes(StandardCharsets.UTF_8)) {
            boolean plain = b > ' ' && b < 0x7f && FORBIDDEN_IN_PATH.indexOf(b) < 0;
            out.append(plain ? String.valueOf((char) b) : "%%%02X".formatted(b));
        }
        return out.toString();
    }

    /** Percent-decodes the text, unless it has a percent sign that is not part of an escape sequence. */
    private static String decode(String text) {
        boolean encoded = text.indexOf('%') >= 0 && !LONE_PERCENT.matcher(text).find();
        return encoded ? URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8) : text;
    }

    private static ConfigurationException problem(String problem, String remedy) {
        return new ConfigurationException(KEY, problem, remedy);
    }
}
