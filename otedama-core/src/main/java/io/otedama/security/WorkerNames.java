package io.otedama.security;

import io.otedama.annotation.Internal;
import io.otedama.chain.Address;
import io.otedama.chain.Network;
import io.otedama.spi.MergedName;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.SessionStore;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Normalises worker names that start with an address. Logins accept some addresses in either case, so later lookups
 * must find the account under either spelling.
 */
@Internal
public final class WorkerNames {
    /**
     * Matches the first word of a user name, including any whitespace pasted before it and the network prefix of a
     * CashAddr.
     */
    private static final Pattern ACCOUNT = Pattern.compile("(?i)\\s*(?:[a-z]+:(?=[qp][a-z0-9]{41}))?[a-z0-9]*");

    private static final int MAX_ENCODED_CHARS = 4 * MergedName.MAX_CHARS;

    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private WorkerNames() {}

    /** Returns the index at which the account of a user name ends. Only what follows can hold options. */
    static int accountEnd(String user) {
        Matcher account = ACCOUNT.matcher(user);
        return account.lookingAt() ? account.end() : 0;
    }

    /**
     * Returns the canonical form of a name of the form ADDRESS, ADDRESS.WORKER or ADDRESS_WORKER. Any other name is
     * returned unchanged.
     */
    public static String canonical(String name, Network network) {
        String dotted = withDotSeparator(name.strip());
        int dot = dotted.indexOf('.');
        String address = dot < 0 ? dotted : dotted.substring(0, dot);
        return Address.tryParse(address, network)
                .map(parsed -> parsed.canonical() + dotted.substring(address.length()))
                .orElse(name);
    }

    /**
     * Percent-encodes, as UTF-8, the non-ASCII characters that follow the first dot or underscore of a user name. The
     * journal stores names as ASCII, and unlike a placeholder this keeps different workers apart. The account is left
     * as it is, because it decides who is paid. A name that is far too long for a login is returned unchanged.
     */
    public static String withAsciiWorker(String user) {
        int account =
                user.length() > MAX_ENCODED_CHARS ? -1 : withDotSeparator(user).indexOf('.');
        if (account < 0 || user.chars().allMatch(c -> c < 0x80)) {
            return user;
        }
        StringBuilder encoded = new StringBuilder(user.substring(0, account));
        for (byte b : user.substring(account).getBytes(StandardCharsets.UTF_8)) {
            append(encoded, b, b < 0);
        }
        return encoded.toString();
    }

    /**
     * Returns a login's name with another worker part, or null if that is too long. The login's merged-mining addresses
     * are kept. No authenticator sees the new part, so control characters are encoded too, and so is '=', with which it
     * could name an address of its own.
     *
     * @param worker any bytes, as a proxy sent them
     */
    public static @Nullable String behindProxy(String login, byte[] worker) {
        String displayName = MergedName.worker(login);
        String addresses = login.substring(displayName.length());
        StringBuilder name = new StringBuilder(MinerAuthenticator.accountOf(displayName));
        String part = MinerPassword.hideIn("." + new String(worker, StandardCharsets.ISO_8859_1));
        for (byte b : part.getBytes(StandardCharsets.ISO_8859_1)) {
            append(name, b, b < ' ' || b > '~' || b == '=');
        }
        int maxChars = Math.min(SessionStore.MAX_NAME_CHARS, MergedName.MAX_CHARS - addresses.length());
        return name.length() <= maxChars ? name + addresses : null;
    }

    private static void append(StringBuilder name, byte b, boolean percentEncodes) {
        if (percentEncodes) {
            name.append('%').append(HEX.toHighHexDigit(b)).append(HEX.toLowHexDigit(b));
        } else {
            name.append((char) b);
        }
    }

    /**
     * Converts ADDRESS_WORKER, which ckpool also accepts, to ADDRESS.WORKER. This is safe because no address contains
     * an underscore. Underscores after a dot are kept.
     */
    static String withDotSeparator(String name) {
        int underscore = name.indexOf('_');
        int dot = name.indexOf('.');
        return underscore < 0 || (dot >= 0 && dot < underscore)
                ? name
                : name.substring(0, underscore) + '.' + name.substring(underscore + 1);
    }

    /**
     * Like {@link #canonical}, but also accepts a worker name preceded by its IP address: {@code 203.0.113.7
     * ADDRESS.WORKER}.
     */
    public static String ofSubject(String subject, Network network) {
        String name = canonical(subject, network);
        int space = subject.indexOf(' ');
        return !name.equals(subject) || space < 0
                ? name
                : subject.substring(0, space + 1) + canonical(subject.substring(space + 1), network);
    }
}
