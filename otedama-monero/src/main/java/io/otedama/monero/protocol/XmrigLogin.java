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

    private static final Pattern DIFFICULTY = Pattern.compile("\\+([0-9]{1,15})(?=$|\\.)");

    static XmrigLogin of(String login, String password, String rigId) {
        String user = login.strip();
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
        return new XmrigLogin(workerIsTooLong ? user.substring(0, MAX_USER_CHARS) : user, options);
    }

    /** Omits the password. */
    @Override
    public String toString() {
        return user;
    }
}
