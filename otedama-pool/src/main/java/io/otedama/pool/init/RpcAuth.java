package io.otedama.pool.init;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** A daemon's {@code rpcauth} entry, {@code USER:SALT$HASH}, whose hash is the password's HMAC-SHA256. Immutable. */
record RpcAuth(String user, String salt, String hash) {
    private static final Pattern ENTRY_PATTERN = Pattern.compile("([^:]+):([^$]+)\\$(\\p{XDigit}{64})");
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int RANDOM_BYTES = 16;

    static Optional<RpcAuth> parse(String entry) {
        Matcher parts = ENTRY_PATTERN.matcher(entry);
        return parts.matches()
                ? Optional.of(new RpcAuth(
                        String.valueOf(parts.group(1)), String.valueOf(parts.group(2)), String.valueOf(parts.group(3))))
                : Optional.empty();
    }

    /** Returns an entry for this password with a random salt. */
    static RpcAuth of(String user, String password) {
        String salt = randomHex();
        return new RpcAuth(user, salt, hmac(salt, password));
    }

    /** Returns 128 random bits, for a salt or a password. */
    static String randomHex() {
        byte[] bytes = new byte[RANDOM_BYTES];
        RANDOM.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    boolean accepts(String password) {
        return hmac(salt, password).equalsIgnoreCase(hash);
    }

    /** Returns the line for the daemon's configuration file. */
    String line() {
        return "rpcauth=" + user + ":" + salt + "$" + hash;
    }

    private static String hmac(String salt, String password) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(salt.getBytes(StandardCharsets.UTF_8), mac.getAlgorithm()));
            return HexFormat.of().formatHex(mac.doFinal(password.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Every JVM provides HmacSHA256", e);
        }
    }
}
