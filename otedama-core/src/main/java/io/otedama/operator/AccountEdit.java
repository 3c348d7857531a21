package io.otedama.operator;

import io.otedama.account.Account;
import io.otedama.account.Payout;
import io.otedama.account.Schedule;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A change to some of an account's settings. A null component leaves that setting as it is.
 *
 * @param ticker the coin to which {@code payTo} and {@code threshold} apply
 * @param fee in basis points
 * @param threshold in base units
 */
public record AccountEdit(
        String ticker,
        @Nullable OwnValue fee,
        @Nullable List<Payout.Part> payTo,
        @Nullable OwnValue threshold,
        @Nullable Schedule schedule,
        @Nullable Boolean held,
        @Nullable Boolean closed) {

    /**
     * A setting in which an account can differ from the pool.
     *
     * @param value null for the pool's
     */
    public record OwnValue(@Nullable Long value) {}

    /** Returns the account with this change. */
    public Account applyTo(Account account) {
        Payout payout = account.payout(ticker);
        Account edited = account.withPayout(
                        ticker,
                        new Payout(
                                Objects.requireNonNullElse(payTo, payout.payTo()),
                                threshold == null ? payout.threshold() : threshold.value()))
                .withSchedule(Objects.requireNonNullElse(schedule, account.schedule()))
                .withHeld(Objects.requireNonNullElse(held, account.held()))
                .withClosed(Objects.requireNonNullElse(closed, account.closed()));
        if (fee == null) {
            return edited;
        }
        Long basisPoints = fee.value();
        return basisPoints == null ? edited.withPoolFee() : edited.withFee(Math.toIntExact(basisPoints));
    }
}
