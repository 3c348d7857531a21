package io.otedama.pool.drill;

import io.otedama.BlockStatement;
import io.otedama.OfflineLedger;
import io.otedama.chain.Hash256;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.spi.JournalSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The accounting check at the end of a failover drill, after all miners have been paid. It compares the pool's reward
 * splits, credits and payments with the independent calculation in {@link PlainSum}.
 *
 * @param blocks the number of blocks that were compared
 * @param differences the mismatches that were found, each described in one sentence
 */
record MoneyAudit(int blocks, List<String> differences) {
    /** The empty result for a drill that was interrupted. */
    static final MoneyAudit NONE = new MoneyAudit(0, List.of());

    /**
     * Runs the audit.
     *
     * @param found the blocks according to the drill's miners and the chain
     */
    static MoneyAudit of(JournalSource journal, OfflineLedger ledger, RegtestChain chain, List<PlainSum.Block> found) {
        PlainSum sum = new PlainSum(shares(journal));
        found.forEach(block -> sum.compareSplit(block, creditsInLedger(journal, block.hash())));
        for (String account : LeaderMiner.ACCOUNTS) {
            long credited = ledger.balance(account)
                    .map(balance -> balance.immature() + balance.payable() + balance.paying() + balance.paid())
                    .orElse(0L);
            sum.compareMiner(account, credited, PaymentAudit.received(chain, account), DrillPool.THRESHOLD);
        }
        return new MoneyAudit(found.size(), sum.differences());
    }

    private static Map<String, Long> creditsInLedger(JournalSource journal, Hash256 block) {
        Map<String, Long> credits = new TreeMap<>();
        OfflineLedger.explain(journal, null, block).map(BlockStatement::lines).orElse(List.of()).stream()
                .filter(line -> LeaderMiner.ACCOUNTS.contains(line.account()))
                .forEach(line -> credits.put(line.account(), line.owed() + line.direct()));
        return credits;
    }

    private static List<PlainSum.Share> shares(JournalSource journal) {
        List<PlainSum.Share> shares = new ArrayList<>();
        ShareAudit.forEachShare(journal, (share, worker) -> {
            int shift = LeaderMiner.shiftOf(worker);
            shares.add(new PlainSum.Share(share.headerHash(), shift, LeaderMiner.accountOf(shift), share.workLo()));
        });
        return shares;
    }
}
