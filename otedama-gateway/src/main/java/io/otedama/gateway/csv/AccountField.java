package io.otedama.gateway.csv;

import io.otedama.error.NearestKey;
import java.util.List;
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
    OPENING_BALANCE("openingbalance"),
    ADOPT("adopt");

    /** Words of a heading whose column would cost somebody money if it were ignored. */
    private static final Pattern ABOUT_MONEY = Pattern.compile(
            "(?i)balance|saldo|unpaid|outstanding|pending|amount|credit|\\b(owed|owing|due|fees?|rate|sats?|satoshis?|frozen)\\b"
                    + "|commission|\\bpay|wallet|threshold|minimum|\\bhold\\b|add?r");

    private static final Pattern CONTACT_ADDRESS =
            Pattern.compile("(?i)(e ?mail|mail|mailing|postal|street|billing|ip) ?address");

    private static final Pattern ABOUT_HARDWARE = Pattern.compile("(?i)hash.?rate|power|[tp]h/s|[km]w");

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

    /** Returns whether an unknown heading is probably meant as a field, unlike {@code Company} or {@code Notes}. */
    static boolean resemblesField(String heading) {
        String words = heading.replaceAll("[\\h_-]+", " ");
        List<String> known = Stream.of(values()).map(AccountField::heading).toList();
        return !CONTACT_ADDRESS.matcher(words).matches()
                && (ABOUT_MONEY.matcher(words).find()
                        || NearestKey.of(words, known).isPresent());
    }

    /** Returns whether the numbers under an unknown heading are certainly no settings or balances. */
    static boolean isUnrelated(String heading) {
        return CellText.isRemarksHeading(heading)
                || ABOUT_HARDWARE.matcher(heading).matches();
    }

    /** Returns whether each coin has a column of its own. */
    boolean isPerCoin() {
        return this == PAY_TO || this == THRESHOLD || this == OPENING_BALANCE;
    }

    boolean hasDecimals() {
        return this == FEE || this == THRESHOLD || this == OPENING_BALANCE;
    }

    String heading() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    String heading(String ticker) {
        return heading() + " (" + ticker + ")";
    }
}
