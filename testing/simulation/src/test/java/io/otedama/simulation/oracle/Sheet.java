package io.otedama.simulation.oracle;

import java.util.List;
import java.util.Map;

/**
 * A reconciliation sheet as the operator reads it. Amounts are in base units.
 *
 * @param rewards the lost rewards that it divides, by block
 * @param receipts the lost upstream payments that it divides, by transaction
 * @param rows by miner
 */
public record Sheet(boolean isFirst, Map<String, Long> rewards, Map<String, Long> receipts, Map<String, Row> rows) {
    private static final Row NO_ROW = new Row(0, 0, 0);

    /**
     * One miner's amounts.
     *
     * @param excess what it was paid beyond its restored balance and its correction
     * @param proposed the pool's proposal for its part of the lost income
     * @param part the part that is approved
     */
    public record Row(long excess, long proposed, long part) {}

    Row row(String miner) {
        return rows.getOrDefault(miner, NO_ROW);
    }

    long income() {
        return RewardSplit.sum(rewards) + RewardSplit.sum(receipts);
    }

    /** Returns what the miners' parts leave for the pool's own accounts; negative for a deficit. */
    long poolPart() {
        return income() - rows.values().stream().mapToLong(Row::part).sum();
    }

    /** Returns what it gives back to the pool's own accounts. Their part of a first sheet's income does not count. */
    long takenBack() {
        return isFirst ? Math.max(0, poolPart() - income()) : poolPart();
    }

    List<String> blocks() {
        return List.copyOf(rewards.keySet());
    }
}
