package io.otedama.account;

import io.otedama.internal.Percent;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a customer account. Immutable. To change an account, read it, derive a copy and store that: the copy
 * carries the version that it replaces, so a concurrent or repeated change cannot overwrite a newer one.
 *
 * @param name 1 to {@link #MAX_NAME_CHARS} lower-case letters, digits, hyphens and underscores; or an address, whose
 *     account can have only a fee, a threshold and a hold
 * @param version the stored version from which this value is derived; 0 for a new account
 * @param feeBasisPoints replaces the pool's fee, in hundredths of a percent; null for the pool's
 * @param payouts the payout settings by upper-case ticker
 * @param schedule how often the account is paid
 * @param held whether payouts are suspended
 * @param closed whether logins are rejected. The balance is still paid
 */
public record Account(
        String name,
        long version,
        @Nullable Integer feeBasisPoints,
        Map<String, Payout> payouts,
        Schedule schedule,
        boolean held,
        boolean closed) {

    /** The maximum length of a name that is not an address. */
    public static final int MAX_NAME_CHARS = 64;

    /** Copies the map, with tickers in upper case and without entries that set nothing. */
    public Account {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(schedule, "schedule");
        Map<String, Payout> byTicker = new HashMap<>();
        payouts.forEach((ticker, payout) -> {
            if (byTicker.put(key(ticker), payout) != null) {
                throw new IllegalArgumentException("the payouts list " + key(ticker) + " twice");
            }
        });
        byTicker.values().removeIf(Payout.NONE::equals);
        payouts = Map.copyOf(byTicker);
    }

    /** Returns a new account with the pool's fee and no payout addresses. */
    public static Account named(String name) {
        return new Account(name, 0, null, Map.of(), Schedule.EVERY_RUN, false, false);
    }

    /** Returns the payout settings for a coin; {@link Payout#NONE} if there are none. */
    public Payout payout(String ticker) {
        return payouts.getOrDefault(key(ticker), Payout.NONE);
    }

    /** Returns a copy that replaces the given stored version. */
    public Account withVersion(long replaced) {
        return new Account(name, replaced, feeBasisPoints, payouts, schedule, held, closed);
    }

    /**
     * Returns a copy with its own fee, in percent.
     *
     * @throws IllegalArgumentException unless it is from 0 to 100, with at most two decimals
     */
    public Account withFeePercent(BigDecimal percent) {
        return withFee(Percent.toBasisPoints(percent));
    }

    /** Like {@link #withFeePercent(BigDecimal)}, for a whole number. */
    public Account withFeePercent(int percent) {
        return withFeePercent(BigDecimal.valueOf(percent));
    }

    /** Like {@link #withFeePercent(int)}, in basis points: 100 is 1 %. */
    public Account withFee(int basisPoints) {
        return new Account(name, version, basisPoints, payouts, schedule, held, closed);
    }

    /** Returns a copy that pays the pool's fee. */
    public Account withPoolFee() {
        return new Account(name, version, null, payouts, schedule, held, closed);
    }

    /** Returns a copy with these payout settings for one coin. {@link Payout#NONE} removes them. */
    public Account withPayout(String ticker, Payout payout) {
        Map<String, Payout> changed = new HashMap<>(payouts);
        changed.put(key(ticker), payout);
        return new Account(name, version, feeBasisPoints, changed, schedule, held, closed);
    }

    /** Returns a copy with another payout schedule. */
    public Account withSchedule(Schedule newSchedule) {
        return new Account(name, version, feeBasisPoints, payouts, newSchedule, held, closed);
    }

    /** Returns a copy whose payouts are suspended or resumed. */
    public Account withHeld(boolean isHeld) {
        return new Account(name, version, feeBasisPoints, payouts, schedule, isHeld, closed);
    }

    /** Returns a copy whose logins are rejected or accepted. */
    public Account withClosed(boolean isClosed) {
        return new Account(name, version, feeBasisPoints, payouts, schedule, held, isClosed);
    }

    private static String key(String ticker) {
        return ticker.toUpperCase(Locale.ROOT);
    }
}
