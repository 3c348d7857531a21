package io.otedama.security;

import io.otedama.annotation.Internal;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.ClientText;
import io.otedama.spi.Admission;
import io.otedama.spi.MergedName;
import io.otedama.spi.MinerAuthenticator;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The shared password of a private pool. Immutable; {@link #toString} does not reveal it.
 *
 * <p>A miner sends it as its Stratum password, alone or among the usual options ({@code SECRET,d=1024}). Stratum V2 has no password
 * field, so it may also be appended to the user name as {@code .password=SECRET}. Either way it is removed before the login is passed on,
 * and so never becomes part of a worker name.
 */
@Internal
public final class MinerPassword {
    /** The maximum length of the password. It fits the password field of common firmware, with room for options. */
    public static final int MAX_CHARS = 64;

    private static final String NAME_PREFIX = ".password=";

    /** Printable ASCII without the characters that separate options. */
    private static final Pattern VALID_PASSWORD = Pattern.compile("[!-~&&[^,;=]]{1," + MAX_CHARS + "}");

    private static final Pattern KEY_IN_NAME = Pattern.compile("(?i)[^a-z0-9]password= *");
    private static final String SEPARATORS = ".,; ";

    /** May precede the password in its field too, because some miners copy it from the user name syntax. */
    private static final String KEY = "password=";

    /** Twice the longest user name, so that only rejected ones are shortened. */
    private static final int MAX_SHOWN_CHARS = 2 * MergedName.MAX_CHARS;

    /**
     * The maximum number of words checked, which is more than any miner has options. Without a limit, one failed login
     * could test thousands of guesses.
     */
    private static final int MAX_WORDS = 16;

    private final String secret;

    private MinerPassword(String secret) {
        this.secret = secret;
    }

    /**
     * Validates and wraps a password.
     *
     * @throws ConfigurationException if a miner could not send this password among its options
     */
    public static MinerPassword of(String secret) {
        if (!VALID_PASSWORD.matcher(secret).matches()) {
            throw new ConfigurationException(
                    "minerPassword",
                    "cannot be sent by a miner",
                    "Use 1 to " + MAX_CHARS + " printable ASCII characters without spaces, commas, semicolons or '='");
        }
        if (PasswordList.resemblesDifficulty(secret)) {
            throw new ConfigurationException(
                    "minerPassword", "reads like a difficulty option, such as d1024", "Choose another password");
        }
        return new MinerPassword(secret);
    }

    /** Returns the password itself, which a main pool passes on to its regional servers. */
    @Internal
    public String reveal() {
        return secret;
    }

    /** Returns an authenticator that rejects logins without this password and passes all others to {@code next}. */
    public MinerAuthenticator protect(MinerAuthenticator next) {
        return new MinerAuthenticator() {
            @Override
            public Admission admit(String user, String password) {
                return check(user, password, next);
            }

            @Override
            public int maxNameChars() {
                // Allow for the longest possible password, so that the limit does not reveal the length of this one.
                return Math.max(
                        next.maxNameChars(),
                        Math.min(MergedName.MAX_CHARS, next.maxNameChars() + NAME_PREFIX.length() + MAX_CHARS));
            }
        };
    }

    /**
     * Returns a user name that is safe to log or publish: everything after {@code password=} is masked, whether or not
     * it is correct. A very long one is shortened.
     */
    public static String hideIn(String user) {
        String shown = ClientText.head(user, MAX_SHOWN_CHARS);
        Matcher key = KEY_IN_NAME.matcher(shown);
        return key.find() ? shown.substring(0, key.end()) + "***" : shown;
    }

    private Admission check(String user, String password, MinerAuthenticator next) {
        Matcher key = KEY_IN_NAME.matcher(user);
        String name = user;
        boolean inName = false;
        if (key.find()) {
            Optional<String> rest = afterSecret(user.substring(key.end()));
            inName = rest.isPresent();
            // There is no way to find the end of a wrong password, so everything after it is dropped.
            name = user.substring(0, key.start()) + KEY_IN_NAME.split(rest.orElse(""), 2)[0].stripTrailing();
        }
        if (!inName && !isAmongFirstWords(password)) {
            return Admission.refused("wrong password: this pool is private. Enter its password, or append "
                    + NAME_PREFIX + "PASSWORD to the user name");
        }
        if (name.isEmpty() || name.length() > next.maxNameChars()) {
            return Admission.refused("user name must be 1 to " + next.maxNameChars() + " characters");
        }
        Admission admission = next.admit(name, withoutSecret(password));
        return admission instanceof Admission.Admitted admitted && admitted.worker() == null
                ? Admission.admitted(admitted.owner(), name, admitted.remark())
                : admission;
    }

    /**
     * Returns what follows the password at the start of this text; empty if it starts with anything else. Proxies append
     * the miner's name or its merged-mining addresses, and the password may itself contain dots.
     */
    private Optional<String> afterSecret(String text) {
        int end = Math.min(text.length(), secret.length());
        boolean atBoundary = end == text.length() || SEPARATORS.indexOf(text.charAt(end)) >= 0;
        return matches(text.substring(0, end)) && atBoundary ? Optional.of(text.substring(end)) : Optional.empty();
    }

    private boolean isAmongFirstWords(String password) {
        int words = 0;
        int start = 0;
        while (start < password.length() && words < MAX_WORDS) {
            int end = PasswordList.wordEnd(password, start);
            if (end > start) {
                words++;
                if (matches(password.substring(afterKey(password, start), end))) {
                    return true;
                }
            }
            start = end + 1;
        }
        return false;
    }

    /** Call only once the client has shown that it knows the secret, because this comparison does not take constant time. */
    private String withoutSecret(String password) {
        StringBuilder rest = new StringBuilder(password.length());
        int copied = 0;
        int start = 0;
        while (start < password.length()) {
            int end = PasswordList.wordEnd(password, start);
            int value = end - secret.length();
            if (value >= start && password.startsWith(secret, value) && value == afterKey(password, start)) {
                rest.append(password, copied, start);
                copied = end;
            }
            start = end + 1;
        }
        return rest.append(password.substring(copied)).toString();
    }

    private static int afterKey(String password, int start) {
        return password.regionMatches(true, start, KEY, 0, KEY.length()) ? start + KEY.length() : start;
    }

    /** Compares in constant time. */
    private boolean matches(String candidate) {
        return MessageDigest.isEqual(
                candidate.getBytes(StandardCharsets.UTF_8), secret.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof MinerPassword password && matches(password.secret);
    }

    @Override
    public int hashCode() {
        return secret.length();
    }

    @Override
    public String toString() {
        return "MinerPassword[hidden]";
    }
}
