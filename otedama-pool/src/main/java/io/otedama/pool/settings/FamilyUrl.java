package io.otedama.pool.settings;

import io.otedama.pool.input.EnvironmentText;
import io.otedama.pool.input.Section;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the URL of a coin family's daemon or wallet. Unlike a Bitcoin node's, it may have no credentials. No message
 * repeats the URL, which may contain a password.
 */
final class FamilyUrl {
    static final String FORM = "http://HOST:PORT or http://USER:PASSWORD@HOST:PORT";

    private static final Pattern URL = Pattern.compile(
            "(?i)(?:(?<scheme>https?)://)?(?:(?<login>.*)@)?(?<host>[^@/:\\s]+|\\[[0-9a-f:.]+]):(?<port>[0-9]{1,5})"
                    + "(?:/|/json_rpc)?");
    private static final Pattern ONLY_VALID_ESCAPES = Pattern.compile("(?:[^%]|%\\p{XDigit}{2})*+");

    private FamilyUrl() {}

    /** Reads a section with {@code url} and optionally {@code user} and {@code password}; null if it is invalid. */
    static @Nullable URI ofSection(Section node) {
        node.require("url", "Write it as " + FORM);
        String url = node.exact("url");
        String user = node.exact("user");
        String password = node.exact("password");
        if (user == null && password == null) {
            return read(node, "url", url);
        }
        node.require("user", "Give both user and password");
        node.require("password", "Give both user and password");
        return parse(node, "url", url, user + ":" + password);
    }

    /** Parses a URL. Returns null if the text is null, or after recording that it is invalid. */
    static @Nullable URI read(Section section, String key, @Nullable String text) {
        return parse(section, key, text, null);
    }

    private static @Nullable URI parse(Section section, String key, @Nullable String text, @Nullable String login) {
        if (text == null) {
            return null;
        }
        Matcher parts = URL.matcher(EnvironmentText.unquoted(text).strip());
        if (parts.matches() && Integer.parseInt(parts.group("port")) <= 0xffff) {
            String scheme = parts.group("scheme") == null ? "http" : parts.group("scheme");
            String credentials = login == null ? decoded(parts.group("login")) : login;
            try {
                return build(
                        scheme.toLowerCase(Locale.ROOT),
                        credentials,
                        parts.group("host"),
                        Integer.parseInt(parts.group("port")));
            } catch (URISyntaxException invalidHost) {
                // Reported below without the exception's message, which repeats the credentials.
            }
        }
        section.addProblem(key, "is not a URL with a host and a port", "Write it as " + FORM);
        return null;
    }

    /**
     * Builds the URI. URI's constructor rejects underscores in a host name, but its parser keeps them in the authority.
     */
    private static URI build(String scheme, @Nullable String credentials, String host, int port)
            throws URISyntaxException {
        URI checked = new URI(scheme, credentials, host.replace('_', 'x'), port, null, null, null);
        String login = credentials == null ? "" : checked.getRawUserInfo() + "@";
        return new URI(scheme + "://" + login + host + ":" + port);
    }

    /**
     * Decodes credentials if they are percent-encoded. A percent sign that does not start an escape shows that they are
     * not.
     */
    private static @Nullable String decoded(@Nullable String login) {
        return login == null || !ONLY_VALID_ESCAPES.matcher(login).matches()
                ? login
                : URLDecoder.decode(login.replace("+", "%2B"), StandardCharsets.UTF_8);
    }
}
