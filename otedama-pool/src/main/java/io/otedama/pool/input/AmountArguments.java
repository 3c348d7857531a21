package io.otedama.pool.input;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Rejoins an amount and its unit, which a shell splits if {@code 0.5 BTC} is typed without quotes. */
public final class AmountArguments {
    private static final Set<String> OPTIONS = Set.of(
            "--amount", "--total", "--threshold", "--thresholds", "--charge", "--deducted-fee", "--subsidy", "--fees");
    private static final Pattern ENDS_IN_NUMBER = Pattern.compile("(.*[=:])?[0-9.,_]+");
    private static final Pattern UNIT = Pattern.compile("[A-Za-z]{2,10}");

    private AmountArguments() {}

    /** Returns the arguments with each word after an amount joined to it. The caller decides whether that was meant. */
    public static String[] joinUnits(String[] args) {
        List<String> joined = new ArrayList<>();
        for (int i = 0; i < args.length; i++) {
            if (i >= 2 && UNIT.matcher(args[i]).matches() && isAmount(args[i - 2], args[i - 1])) {
                joined.set(joined.size() - 1, args[i - 1] + " " + args[i]);
            } else {
                joined.add(args[i]);
            }
        }
        return joined.toArray(String[]::new);
    }

    private static boolean isAmount(String previous, String word) {
        if (!ENDS_IN_NUMBER.matcher(word).matches()) {
            return false;
        }
        if (word.startsWith("-")) {
            return OPTIONS.contains(word.split("=", 2)[0]);
        }
        return OPTIONS.contains(previous) || word.contains("=");
    }
}
