package io.otedama;

/**
 * The effect of a ledger correction, either applied or previewed. Immutable.
 *
 * @param amount the amount transferred, in base units
 * @param record the sequence of its journal record; 0 for a preview
 */
public record CorrectionReport(Side from, Side to, long amount, long record) {
    /**
     * The balances of the source or destination account, in base units.
     *
     * @param before its unpaid balance before the correction, including pending payments
     * @param after the same balance after the correction
     * @param immature its credits from immature blocks, which a correction does not touch
     */
    public record Side(String account, long before, long after, long immature) {}

    CorrectionReport writtenAs(long sequence) {
        return new CorrectionReport(from, to, amount, sequence);
    }
}
