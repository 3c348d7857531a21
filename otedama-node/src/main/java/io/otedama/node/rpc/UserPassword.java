package io.otedama.node.rpc;

import java.nio.charset.StandardCharsets;
import java.util.Base64;

/**
 * A fixed user name and password ({@code rpcuser}, {@code rpcpassword}). A percent sign in a URL may be an escape
 * or part of the password, so if the daemon rejects one interpretation, the other is tried.
 */
final class UserPassword implements Credentials {
    private final String user;
    private final String decoded;
    private final String asWritten;
    private volatile String authorization;

    /** @param written {@code user:password} exactly as it appears in the URL */
    UserPassword(String user, String password, String written) {
        this.user = user;
        this.decoded = basicAuthorization(user + ":" + password);
        this.asWritten = basicAuthorization(written);
        this.authorization = decoded;
    }

    /** Returns the HTTP Basic authorization value for {@code user:password}. */
    static String basicAuthorization(String userColonPassword) {
        return "Basic " + Base64.getEncoder().encodeToString(userColonPassword.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String authorization() {
        return authorization;
    }

    @Override
    public boolean refresh(String rejected) {
        String other = rejected.equals(decoded) ? asWritten : decoded;
        authorization = other;
        return !other.equals(rejected);
    }

    @Override
    public String toString() {
        return user + ":***";
    }
}
