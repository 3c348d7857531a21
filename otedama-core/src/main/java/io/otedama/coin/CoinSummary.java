package io.otedama.coin;

import io.otedama.accounting.Accounting;
import io.otedama.chain.Work;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.BlockBook;
import io.otedama.ledger.Bucket;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * A summary of one coin's ledger: its blocks, credited work, and the miners' total balances.
 *
 * @param earned coinbase value of all blocks in the chain, base units
 * @param miners the balances of all miners, added up
 */
public record CoinSummary(
        List<BlockBook.Entry> blocks, long earned, long creditedShares, Work creditedWork, Map<Bucket, Long> miners) {
    static CoinSummary of(Accounting accounting) {
        accounting.credits().checkInvariant();
        accounting.ledger().checkInvariant();
        Map<Bucket, Long> miners = new EnumMap<>(Bucket.class);
        for (Bucket bucket : Bucket.values()) {
            miners.put(bucket, miners(accounting, bucket));
        }
        return new CoinSummary(
                accounting.blocks().list(),
                accounting.blocks().earned(),
                accounting.credits().totalShares(),
                accounting.credits().totalWork(),
                miners);
    }

    /** Adds up one bucket of all miners' accounts, in base units. */
    static long miners(Accounting accounting, Bucket bucket) {
        long sum = 0;
        for (int account = AccountTable.FIRST_MINER;
                account < accounting.accounts().size();
                account++) {
            if (accounting.accounts().isMiner(account)) {
                sum = Math.addExact(sum, accounting.ledger().balance(account, bucket));
            }
        }
        return sum;
    }

    /** Returns the total of one bucket over all miners, in base units. */
    public long miners(Bucket bucket) {
        return miners.getOrDefault(bucket, 0L);
    }
}
