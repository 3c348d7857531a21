package io.otedama.operator;

import io.otedama.account.Account;
import io.otedama.account.Payout;
import io.otedama.account.Schedule;
import io.otedama.activity.Details;
import io.otedama.chain.CoinUnit;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Describes an account's settings for the activity log. */
final class AccountDetails {
    private AccountDetails() {}

    /** Returns the name, and the settings that are not the default. */
    static String of(Account account) {
        Integer fee = account.feeBasisPoints();
        Details settings = new Details().add("fee", fee == null ? null : percent(fee));
        new TreeMap<>(account.payouts()).forEach((ticker, payout) -> {
            Long threshold = payout.threshold();
            settings.add("pay to (" + ticker + ")", addresses(payout.payTo()))
                    .add("threshold", threshold == null ? null : coins(threshold, ticker));
        });
        String text = settings.add(
                        "schedule", account.schedule() == Schedule.EVERY_RUN ? null : word(account.schedule()))
                .flag("held", account.held())
                .flag("closed", account.closed())
                .toString();
        return text.isEmpty() ? account.name() : account.name() + " (" + text + ")";
    }

    /** Returns the name, and the settings that the edit mentions. */
    static String of(String account, AccountEdit edit) {
        List<Payout.Part> payTo = edit.payTo();
        return new Details()
                .add("account", account)
                .add("fee", ownValue(edit.fee(), AccountDetails::percent))
                .add(
                        "pay to (" + edit.ticker() + ")",
                        payTo == null ? null : payTo.isEmpty() ? "none" : addresses(payTo))
                .add("threshold", ownValue(edit.threshold(), threshold -> coins(threshold, edit.ticker())))
                .add("schedule", word(edit.schedule()))
                .add("held", yesOrNo(edit.held()))
                .add("closed", yesOrNo(edit.closed()))
                .toString();
    }

    private static @Nullable String ownValue(AccountEdit.@Nullable OwnValue setting, LongFunction<String> format) {
        if (setting == null) {
            return null;
        }
        Long value = setting.value();
        return value == null ? "pool" : format.apply(value);
    }

    private static String addresses(List<Payout.Part> parts) {
        return parts.stream()
                .map(part -> part.address() + (parts.size() == 1 ? "" : " " + percent(part.basisPoints())))
                .collect(Collectors.joining(" and "));
    }

    private static String percent(long basisPoints) {
        return BigDecimal.valueOf(basisPoints, 2).stripTrailingZeros().toPlainString() + "%";
    }

    private static String coins(long baseUnits, String ticker) {
        return CoinUnit.ofTicker(ticker).format(baseUnits, ticker);
    }

    private static @Nullable String word(@Nullable Schedule schedule) {
        return schedule == null
                ? null
                : schedule.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static @Nullable String yesOrNo(@Nullable Boolean flag) {
        return flag == null ? null : flag ? "yes" : "no";
    }
}
