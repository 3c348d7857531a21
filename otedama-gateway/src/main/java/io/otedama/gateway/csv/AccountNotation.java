package io.otedama.gateway.csv;

import io.otedama.account.Account;
import io.otedama.account.Payout;
import io.otedama.account.Schedule;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** How an account's settings are written in CSV files and in the options and tables of the {@code account} commands. */
public final class AccountNotation {
    /** Stands for the pool's fee or threshold. */
    public static final String POOL = "pool";

    /** Stands for no payout address. */
    public static final String NONE = "none";

    private AccountNotation() {}

    public static String fee(Account account) {
        return account.feeBasisPoints() == null ? POOL : percent(account.feeBasisPoints());
    }

    public static String word(Schedule schedule) {
        return schedule.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static String addresses(List<Payout.Part> parts) {
        if (parts.size() <= 1) {
            return parts.isEmpty() ? NONE : parts.get(0).address();
        }
        return parts.stream()
                .map(part -> part.address() + "=" + percent(part.basisPoints()))
                .collect(Collectors.joining(" "));
    }

    public static String percent(int basisPoints) {
        return BigDecimal.valueOf(basisPoints, 2).stripTrailingZeros().toPlainString() + "%";
    }
}
