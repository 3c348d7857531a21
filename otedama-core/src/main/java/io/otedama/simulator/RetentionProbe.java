package io.otedama.simulator;

import static io.otedama.simulator.NetworkSchedule.DAY_MILLIS;

import io.otedama.chain.ShareTarget;
import io.otedama.payout.PayoutTerms;
import io.otedama.simulator.NetworkSchedule.Conditions;
import io.otedama.simulator.SchemeReport.Planning;

/**
 * Measures how much of the journal a scheme keeps from being deleted. One miner finds a block after exactly the expected work,
 * until the scheme releases the first share.
 */
final class RetentionProbe {
    /** A window releases its history in large pieces, so it must hold many shares to be measured within a percent. */
    private static final int STEPS_PER_WINDOW = 16_000;

    /** Enough for several times a declared window, or for hundreds of blocks. */
    private static final int MAX_STEPS = 8 * STEPS_PER_WINDOW;

    /** What a share takes once the file journal has compacted its segment. */
    private static final int ARCHIVED_SHARE_BYTES = 6;

    private RetentionProbe() {}

    static Planning measure(Scenario scenario, PayoutTerms terms) {
        try (SimulatedLedger ledger = new SimulatedLedger(scenario, terms, 1)) {
            double windowMillis = SchemeWindow.of(ledger.book()).millisAt(scenario.firstBlockMillis());
            double retainedMillis = retainedMillis(scenario, ledger, windowMillis);
            double shares = retainedMillis / Scenario.MILLIS_PER_SECOND * scenario.shareRate();
            return new Planning(windowMillis / DAY_MILLIS, retainedMillis / DAY_MILLIS, shares * ARCHIVED_SHARE_BYTES);
        }
    }

    private static double retainedMillis(Scenario scenario, SimulatedLedger ledger, double windowMillis) {
        double blockMillis = scenario.firstBlockMillis();
        long step = windowMillis > 0
                ? Math.max(1, (long) (windowMillis / STEPS_PER_WINDOW))
                : scenario.stepMillis(blockMillis);
        ShareTarget share = SimulatedLedger.shareOf(scenario.hashrate() * step / Scenario.MILLIS_PER_SECOND);
        Conditions conditions = scenario.network().at(0);
        ledger.newTip(0, conditions);
        long firstShare = ledger.lastSequence() + 1;
        long steps = Math.min(MAX_STEPS, Long.MAX_VALUE / 2 / step);
        double roundMillis = 0;
        for (long now = step; now <= steps * step; now += step) {
            roundMillis += step;
            if (roundMillis < blockMillis) {
                ledger.share(now, 0, share);
            } else {
                roundMillis = 0;
                ledger.settle(ledger.blockShare(now, 0, share), false);
                ledger.newTip(now, conditions);
            }
            ledger.matureUntil(now);
            if (ledger.retainFrom() > firstShare) {
                return (double) now - step;
            }
        }
        return Double.POSITIVE_INFINITY;
    }
}
