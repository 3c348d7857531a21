package io.otedama.monero.protocol;

import io.otedama.internal.ClientText;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Monero miner's login in the engine's terms. Miners write {@code ADDRESS}, {@code ADDRESS.WORKER} or either of them
 * with {@code +DIFFICULTY}, and may send the worker's name separately as a rig id.
 */
record XmrigLogin(String user, String password) {
    /** The engine's limit for a user name. After an integrated address it leaves 20 characters for the worker. */
    private static final int MAX_USER_CHARS = 127;

    /** How much of a login or rig id is read. It leaves room for an e-mail address and a difficulty after a long worker name. */
    private static final int MAX_READ_CHARS = 1_024;

    /** A private pool's password may follow the name. It is passed on unchanged. */
    private static final String PASSWORD_IN_NAME = ".password=";

    private static final Pattern DIFFICULTY = Pattern.compile("\\+([0-9]{1,15})(?=$|\\.)");

    /** Nanopool's {@code ADDRESS.WORKER/EMAIL}. Worker names are public, so the e-mail address is dropped. */
    private static final Pattern EMAIL = Pattern.compile("/[^/@]*@[^/+]*");

    /** Monero's addresses have 95 or 106 characters. An application's own account names are left alone. */
    private static final String ADDRESS = "\\p{Alnum}{95,106}";

    private static final Pattern PAYMENT_ID =
            Pattern.compile(ADDRESS + "[._+](?:\\p{XDigit}{16}(?:$|[./+@:])|\\p{XDigit}{64}(?!\\p{Alnum}))");
    private static final Pattern PLUS_AFTER_ADDRESS = Pattern.compile(ADDRESS + "\\+");

    /**
     * Converts a miner's login.
     *
     * @throws IllegalArgumentException with a message for the miner if the pool cannot honour this login
     */
    static XmrigLogin of(String login, String password, String rigId) {
        int passwordIndex = login.indexOf(PASSWORD_IN_NAME);
        String user = (passwordIndex < 0 ? login : login.substring(0, passwordIndex)).strip();
        user = EMAIL.matcher(ClientText.head(user, MAX_READ_CHARS)).replaceAll("");
        String secret = passwordIndex < 0 ? "" : login.substring(passwordIndex).strip();
        String options = password;
        Matcher difficulty = DIFFICULTY.matcher(user);
        if (difficulty.find()) {
            options = (password.isEmpty() ? "" : password + ",") + "d=" + difficulty.group(1);
            user = difficulty.replaceFirst("");
        }
        requireSupportedForm(user);
        if (!user.contains(".") && !rigId.isBlank()) {
            user += "." + ClientText.head(rigId.strip(), MAX_READ_CHARS).replaceAll("[^!-~]", "_");
        }
        int dot = user.indexOf('.');
        boolean workerIsTooLong = user.length() > MAX_USER_CHARS && dot >= 0 && dot < MAX_USER_CHARS - 1;
        return new XmrigLogin((workerIsTooLong ? user.substring(0, MAX_USER_CHARS) : user) + secret, options);
    }

    private static void requireSupportedForm(String user) {
        if (PAYMENT_ID.matcher(user).lookingAt()) {
            throw new IllegalArgumentException(
                    "a payment ID after the address is not supported, and payments would lack it;"
                            + " log in with an integrated address, or send a worker name of this form as the rig id");
        }
        if (PLUS_AFTER_ADDRESS.matcher(user).lookingAt()) {
            throw new IllegalArgumentException(
                    "only a whole number may follow '+'; log in as ADDRESS.WORKER or ADDRESS.WORKER+DIFFICULTY");
        }
    }

    /** Omits the password. */
    @Override
    public String toString() {
        return user.split(Pattern.quote(PASSWORD_IN_NAME), 2)[0];
    }
}
