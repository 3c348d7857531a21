package io.otedama.operator;

import io.otedama.RecoveredReward;
import java.util.List;

/** Lists the rewards in the wallet whose blocks the ledger lacks. It writes nothing. */
public record RecoveredRewardsQuery() implements OperatorAction<RecoveredRewardsQuery.Report> {
    /**
     * The recovered rewards of one coin, in the order in which they were booked.
     *
     * @param unassigned the sum of those that wait in {@code pool:unassigned}, in base units
     */
    public record Report(List<RecoveredReward> rewards, long unassigned) {}

    @Override
    public Report preview(CoinLedger ledger) {
        return ledger.gate()
                .ask(accounting -> new Report(
                        accounting.recoveredRewards().list().stream()
                                .map(reward -> new RecoveredReward(
                                        reward.block().toString(),
                                        reward.height(),
                                        reward.amount(),
                                        reward.isUnassigned()))
                                .toList(),
                        accounting.recoveredRewards().unassigned()));
    }

    @Override
    public Report apply(CoinLedger ledger) {
        return preview(ledger);
    }
}
