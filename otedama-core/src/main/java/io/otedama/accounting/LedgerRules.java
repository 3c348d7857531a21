package io.otedama.accounting;

import io.otedama.error.JournalException;
import io.otedama.spi.BootRecord;

/**
 * The version of the accounting rules in force at the current point of the journal. A rule takes effect with the first
 * record that older releases could not have written, so replaying an old journal gives the balances it always had. The
 * version is also the format number of the ledger state.
 *
 * <pre>
 *   2   until the first JOIN, or CONFIG of format 2
 *   3   from then on: unpaid shares survive a change of scheme, and accounts can be merged
 *   4   from BOOT format 2: a block is weighed when it is found, and only an orphan's round counts for another block
 *   5   from BOOT format 3: a deeply buried orphan is forgotten once its round can no longer count
 *   6   from BOOT format 4: finished payments, operator decisions and the time a block was found are kept; a block that
 *       is recorded late brings its own weights; one with an unknown coinbase split is credited to no miner
 *   7   from BOOT format 5: mature blocks can be lost and reversed, withdrawals can be booked, and upstream
 *       earnings are shared
 * </pre>
 */
final class LedgerRules {
    static final int OLDEST = 2;
    static final int KEEP_WORK = 3;
    static final int WEIGH_WHEN_FOUND = 4;
    static final int FORGET_ORPHANS = 5;
    static final int RECALL = 6;
    static final int REVERSALS = 7;
    static final int NEWEST = REVERSALS;

    private int number = OLDEST;

    /**
     * @throws JournalException when a version wrote it that has rules which are not known here
     */
    void onBoot(BootRecord start) {
        if (start.isNewer()) {
            throw new JournalException("from record " + start.sequence()
                    + " on, the journal uses the accounting rules of a newer version of Otedama. Run that"
                    + " version or a later one");
        }
        if (start.allowsReversals()) {
            begin(REVERSALS);
        } else if (start.recalls()) {
            begin(RECALL);
        } else if (start.forgetsOrphans()) {
            begin(FORGET_ORPHANS);
        } else if (start.weighsWhenFound()) {
            begin(WEIGH_WHEN_FOUND);
        }
    }

    void begin(int rules) {
        number = Math.max(number, rules);
    }

    /** The version of the rules, which is also the format number of the ledger state. */
    int number() {
        return number;
    }

    boolean weighWhenFound() {
        return number >= WEIGH_WHEN_FOUND;
    }

    boolean forgetOrphans() {
        return number >= FORGET_ORPHANS;
    }

    boolean recall() {
        return number >= RECALL;
    }

    boolean reversals() {
        return number >= REVERSALS;
    }
}
