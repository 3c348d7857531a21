package io.otedama.pool.init;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The JSON-RPC URL of a node and the credentials for it: a cookie file, a user and password, or credentials inside the
 * URL. The {@code init} command writes it to {@code pool.yaml} as one entry of the {@code nodes} list. Immutable;
 * {@code toString} reveals no password.
 */
record RpcLogin(
        String url,
        @Nullable Path cookie,
        @Nullable String user,
        @Nullable String password) {
    /** Returns a login by cookie file or, without one, by the credentials in the URL. */
    static RpcLogin of(String url, @Nullable Path cookie) {
        return new RpcLogin(url, cookie == null ? null : cookie.toAbsolutePath().normalize(), null, null);
    }

    static RpcLogin of(String url, String user, String password) {
        return new RpcLogin(url, null, user, password);
    }

    /** Returns the keys and values of the entry, in the order of the file. */
    Map<String, String> settings() {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("url", url);
        if (cookie != null) {
            settings.put("cookie", cookie.toString());
        }
        if (user != null && password != null) {
            settings.put("user", user);
            settings.put("password", password);
        }
        return settings;
    }

    @Override
    public String toString() {
        return url.substring(url.lastIndexOf('@') + 1);
    }
}
