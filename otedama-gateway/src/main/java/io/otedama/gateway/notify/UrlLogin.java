package io.otedama.gateway.notify;

import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;

/** The USER:PASSWORD of a URL, decoded. A missing part is empty. */
record UrlLogin(String user, String password) {
    private static final UrlLogin NONE = new UrlLogin("", "");

    static UrlLogin of(String url) {
        String[] parts =
                Objects.requireNonNullElse(URI.create(url).getRawUserInfo(), "").split(":", 2);
        return new UrlLogin(decoded(parts[0]), parts.length > 1 ? decoded(parts[1]) : "");
    }

    /** Returns a target's SMTP login. Its keys take precedence over its server's URL. */
    static UrlLogin forMail(NotifyTarget target) {
        return forMail(target, of(target.server()));
    }

    private static UrlLogin forMail(NotifyTarget target, UrlLogin inUrl) {
        String user = target.user().isEmpty() ? inUrl.user : target.user();
        String password = target.secret().isEmpty() ? inUrl.password : target.secret();
        return password.isEmpty() ? NONE : new UrlLogin(user.isEmpty() ? target.from() : user, password);
    }

    /** Returns the SMTP login that a target has without the one in its server's URL. */
    static UrlLogin ofMailKeys(NotifyTarget target) {
        return forMail(target, NONE);
    }

    /** Returns the URL without its login, because an exception may quote it. */
    static URI removedFrom(String url) {
        return URI.create(url.replaceFirst("^(\\w+://)[^/?#]*@", "$1"));
    }

    private static String decoded(String part) {
        return URLDecoder.decode(part.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    Optional<String> basicAuthorization() {
        return user.isEmpty() && password.isEmpty()
                ? Optional.empty()
                : Optional.of("Basic "
                        + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public String toString() {
        return "a login";
    }
}
