package io.otedama.internal;

import java.net.URI;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The credentials, host and port of a URL. Unlike {@link URI}'s accessors, it accepts host names with underscores, which
 * container networks use.
 *
 * @param userInfo decoded; null if the URL has no credentials
 */
public record UrlAuthority(@Nullable String userInfo, String host, int port) {
    private static final Pattern CONTAINER_HOST = Pattern.compile("(?:(.*)@)?([\\w.-]+):([0-9]{1,5})", Pattern.DOTALL);

    /** Returns empty if the URL lacks a host or a port. */
    public static Optional<UrlAuthority> of(URI url) {
        if (url.getHost() != null) {
            return url.getPort() < 0
                    ? Optional.empty()
                    : Optional.of(new UrlAuthority(url.getUserInfo(), url.getHost(), url.getPort()));
        }
        Matcher parts = CONTAINER_HOST.matcher(String.valueOf(url.getAuthority()));
        return parts.matches()
                ? Optional.of(new UrlAuthority(parts.group(1), parts.group(2), Integer.parseInt(parts.group(3))))
                : Optional.empty();
    }

    /** Returns the host and port, without the credentials. */
    @Override
    public String toString() {
        return host + ":" + port;
    }
}
