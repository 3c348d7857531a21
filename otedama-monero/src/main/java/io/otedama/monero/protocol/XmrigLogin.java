package io.otedama.monero.protocol;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Monero miner's login in the engine's terms. Miners write {@code ADDRESS}, {@code ADDRESS.WORKER} or either of them
 * with {@code +DIFFICULTY}, and may send the worker's name separately as a rig id.
 */
record XmrigLogin(String user, String password) {
    /** The engine's limit for a user name. After an integrated address it leaves 20 characters for the worker. */
    private static final int MAX_USER_CHARS = 127;

    /** A private pool's password may follow the name. It is passed on unchanged. */
    private static final String PASSWORD_IN_NAME = ".password=";

    private static final Pattern DIFFICULTY = Pattern.compile("\\+([0-9]{1,15})(?=$|\\.)");

    static XmrigLogin of(String login, String password, String rigId) {
        int secretAt = login.indexOf(PASSWORD_IN_NAME);
        String user = (secretAt < 0 ? login : login.substring(0, secretAt)).strip();
        String secret = secretAt < 0 ? "" : login.substring(secretAt).strip();
        String options = password;
        Matcher difficulty = DIFFICULTY.matcher(user);
        if (difficulty.find()) {
            options = (password.isEmpty() ? "" : password + ",") + "d=" + difficulty.group(1);
            user = difficulty.replaceFirst("");
        }
        if (!user.contains(".") && !rigId.isBlank()) {
            user += "." + rigId.strip().replaceAll("[^!-~]", "_");
        }
        int dot = user.indexOf('.');
        boolean workerIsTooLong = user.length() > MAX_USER_CHARS && dot >= 0 && dot < MAX_USER_CHARS - 1;
        return new XmrigLogin((workerIsTooLong ? user.substring(0, MAX_USER_CHARS) : user) + secret, options);
    }

    /** Omits the password. */
    @Override
    public String toString() {
        return user.split(Pattern.quote(PASSWORD_IN_NAME), 2)[0];
    }
}
