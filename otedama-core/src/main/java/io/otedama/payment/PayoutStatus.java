package io.otedama.payment;

import java.util.Map;

/**
 * How payments are doing, as of the last round.
 *
 * @param reason why nothing is paid, or who is left out; one sentence for the operator, empty when all is well
 * @param openPayments decided, but not final
 * @param completedRuns since the start
 * @param lastRunMillis when the last of them ended, milliseconds since 1970; 0 when there was none
 * @param explained in the answer to an order to book or ignore, how many transactions and blocks it has; else 0
 */
public record PayoutStatus(
        State state, String reason, int openPayments, long completedRuns, long lastRunMillis, int explained) {
    /** No answer to an order. */
    public PayoutStatus(State state, String reason, int openPayments, long completedRuns, long lastRunMillis) {
        this(state, reason, openPayments, completedRuns, lastRunMillis, 0);
    }

    /** What the run does next. */
    public enum State {
        /** Waits for the next run to be due. */
        IDLE,
        /** A run is due and waits for {@link PayoutRun#approve}. */
        AWAITING_APPROVAL,
        /** The operator, or a payment in conflict, keeps new payments from being made. */
        HELD,
        /** Something does not answer or refuses; tried again with every check. */
        RETRYING
    }

    /**
     * When a wallet pays next, and whom.
     *
     * @param atMillis when the next run is due, milliseconds since 1970; 0 when runs are made on request only
     * @param threshold what an account must be owed to be paid, base units; never less than an output may carry
     * @param thresholds the same of single accounts, by the one spelling of their address
     */
    public record Next(State state, long atMillis, long threshold, Map<String, Long> thresholds) {
        public Next {
            thresholds = Map.copyOf(thresholds);
        }

        public long thresholdOf(String account) {
            return thresholds.getOrDefault(account, threshold);
        }
    }

    PayoutStatus with(State now, String why, int open) {
        return new PayoutStatus(now, why, open, completedRuns, lastRunMillis);
    }

    PayoutStatus afterExplaining(int count) {
        String none = "nothing was done: no transaction waits for an explanation" + (reason.isEmpty() ? "" : "; ");
        return new PayoutStatus(
                state, count == 0 ? none + reason : reason, openPayments, completedRuns, lastRunMillis, count);
    }
}
