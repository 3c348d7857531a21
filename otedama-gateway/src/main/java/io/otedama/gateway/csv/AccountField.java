package io.otedama.gateway.csv;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The kinds of column in a file of accounts. */
enum AccountField {
    NAME("name|account|accountname"),
    VERSION("version"),
    FEE("fee"),
    SCHEDULE("schedule"),
    HELD("held"),
    CLOSED("closed"),
    PAY_TO("payto|address|payoutaddress"),
    THRESHOLD("threshold|minimumpayout"),
    ADOPT("adopt");

    private final Pattern spellings;

    AccountField(String spellings) {
        this.spellings = Pattern.compile(spellings, Pattern.CASE_INSENSITIVE);
    }

    /** Returns the field that a heading names, whatever its letter case, spaces, hyphens and underscores. */
    static Optional<AccountField> named(String heading) {
        String letters = heading.replaceAll("[\\h_-]", "");
        return Stream.of(values())
                .filter(field -> field.spellings.matcher(letters).matches())
                .findFirst();
    }

    /** Returns whether each coin has a column of its own. */
    boolean isPerCoin() {
        return this == PAY_TO || this == THRESHOLD;
    }

    String heading() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    String heading(String ticker) {
        return heading() + " (" + ticker + ")";
    }
}
