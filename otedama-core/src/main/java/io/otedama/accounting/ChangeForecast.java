package io.otedama.accounting;

import io.otedama.spi.ConfigRecord.Handover;
import java.util.Map;

/**
 * What a change of the payout settings will do to unpaid work.
 *
 * @param handover the decision that the change's record must hold
 * @param losses how many base units less each account will be owed, by name and as far as that is known; negative if it
 *     will be owed more
 */
public record ChangeForecast(UnpaidWork work, Handover handover, Map<String, Long> losses) {
    static ChangeForecast of(UnpaidWork work) {
        return new ChangeForecast(work, Handover.STANDARD, Map.of());
    }

    /** Returns whether the losses are upper bounds, because the old book can still pay until its window has passed. */
    public boolean mayStillPay() {
        return work == UnpaidWork.PAID_BESIDE && handover == Handover.STANDARD;
    }
}
