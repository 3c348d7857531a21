package io.otedama.accounting;

import io.otedama.error.JournalException;
import io.otedama.spi.BootRecord;

/**
 * The version of the accounting rules in force at the current point of the journal. A rule takes effect with the first
 * record that older releases could not have written, so replaying an old journal gives the balances it always had. The
 * version is also the format number of the ledger state.
 *
 * <ul>
 *   <li>Version 2 applies until the first JOIN record (an account merge) or CONFIG record of format 2.
 *   <li>Version 3 applies from then on. Unpaid shares survive a change of payout scheme, and accounts can be merged.
 *   <li>Version 4 starts with a BOOT (pool start) record of format 2. The division of a block's reward is fixed when
 *       the block is found, and a round counts for another block only if its own block was orphaned.
 *   <li>Version 5 starts with BOOT format 3. An orphaned block far below the tip is dropped from the state once its
 *       round can no longer count for another block.
 *   <li>Version 6 starts with BOOT format 4. The state keeps finished payments, operator decisions and the time at
 *       which each block was found. A block that is recorded late is journaled with its own weights, and is credited to
 *       no miner if it is unknown whom its coinbase paid.
 *   <li>Version 7 starts with BOOT format 5. The credits of a mature block that a reorganisation removed can be
 *       reversed, withdrawals can be recorded, and payments from upstream pools are distributed among miners.
 *   <li>Version 8 starts with BOOT format 6. The state keeps what payments recorded after a restore paid beyond the
 *       balances, and offsets repeated credits against it. Days of upstream work can be written off, an unassigned
 *       upstream payment delays the matching of later ones, and work under the {@code blocks} rule is kept by height. A
 *       reversal also takes back what the lost coinbase paid, and counts only once its last record is applied. If a
 *       lost block is not reversed, what its coinbase paid can be owed again. After a restore, the state keeps whether
 *       the coinbases that the backup lacks have been recorded. The state keeps the payout scripts of named accounts.
 *       Beside a replaced scheme, blocks repay the reserve for the shares that it has paid.
 *   <li>Version 9 starts with BOOT format 7. The state keeps customer accounts, their transfers and settlements, and
 *       the transaction fees of recent jobs. An account's own fee replaces the pool's.
 *   <li>Version 10 starts with BOOT format 8. The state keeps how far the journals of regional servers are booked.
 *   <li>Version 11 starts with BOOT format 9. Deposits can be recorded. The state keeps when the ledger began, the
 *       rewards in the wallet whose blocks the ledger lacks, and the periods that restores have lost. When income that was
 *       paid out before a restore is divided again, those who were paid cover the difference before those who were not.
 *       Upstream work keeps its hour while it waits for the first template of the pool's own node.
 *   <li>Version 12 starts with BOOT format 10. The state keeps a cluster's API credentials, and who has placed a hold.
 *   <li>Version 13 starts with BOOT format 11. After a restore, the state keeps how much of each balance is older than the
 *       restore, and a reconciliation sheet can be approved.
 *   <li>Version 14 starts with BOOT format 12. Accounts can have an owner's link and an opening balance.
 *   <li>Version 15 starts with BOOT format 13. A CONFIG record can pass a plug-in's state on to the new settings.
 *   <li>Version 16 starts with BOOT format 14. An earnings account follows its upstream to a new address, and the payout
 *       schemes learn of the blocks that a restore has lost. The state keeps the wallet's transfers and outflows.
 *   <li>Version 17 starts with BOOT format 15. The schemes learn of lost blocks before the sheet is approved, scores decay by the
 *       lost work, and a restored scheme's held credits are journaled. Two earnings accounts can be joined.
 *   <li>Version 18 starts with BOOT format 16. Wallet listings can be journaled; the state does not keep them.
 *   <li>Version 19 starts with BOOT format 17. A hybrid divides a recovered reward, and a block whose share was not credited, by
 *       that block's own value. An upstream's payment is never shared without the work that a wrong clock has dated in the future.
 *       One that follows a missed payment and fits later days clearly better than the oldest ones stays unassigned.
 *       The period of a restore can be extended. The templates of the pool's own jobs also value upstream work. A replaced
 *       hybrid can keep its window, and the state keeps the debts that a change of scheme has left unpaid. It also keeps when each
 *       reward was recovered, when the loss of each regional server was last accepted, and which blocks the operator has yet to credit.
 * </ul>
 */
final class LedgerRules {
    static final int OLDEST = 2;
    static final int KEEP_WORK = 3;
    static final int WEIGH_WHEN_FOUND = 4;
    static final int FORGET_ORPHANS = 5;
    static final int KEEP_HISTORY = 6;
    static final int REVERSALS = 7;
    static final int RESTORES = 8;
    static final int ACCOUNTS = 9;
    static final int REGIONS = 10;
    static final int FUNDS = 11;
    static final int ACCESS = 12;
    static final int RECONCILIATION = 13;
    static final int HOSTING = 14;
    static final int HANDOVERS = 15;
    static final int ROUTINE = 16;
    static final int LOST_WORK = 17;
    static final int LISTINGS = 18;
    static final int BLOCK_VALUES = 19;
    static final int NEWEST = BLOCK_VALUES;

    private int version = OLDEST;

    /**
     * Activates the rules that a BOOT record declares.
     *
     * @throws JournalException if it was written by a newer version whose rules are unknown
     */
    void onBoot(BootRecord boot) {
        if (boot.isNewer()) {
            throw new JournalException("from record " + boot.sequence()
                    + " on, the journal uses the accounting rules of a newer version of Otedama. Run that"
                    + " version or a later one");
        }
        if (boot.tracksBlockValues()) {
            upgradeTo(BLOCK_VALUES);
        } else if (boot.supportsListings()) {
            upgradeTo(LISTINGS);
        } else if (boot.tracksLostWork()) {
            upgradeTo(LOST_WORK);
        } else if (boot.tracksRoutine()) {
            upgradeTo(ROUTINE);
        } else if (boot.supportsHandovers()) {
            upgradeTo(HANDOVERS);
        } else if (boot.supportsHosting()) {
            upgradeTo(HOSTING);
        } else if (boot.supportsReconciliation()) {
            upgradeTo(RECONCILIATION);
        } else if (boot.tracksAccess()) {
            upgradeTo(ACCESS);
        } else if (boot.tracksFunds()) {
            upgradeTo(FUNDS);
        } else if (boot.supportsRegions()) {
            upgradeTo(REGIONS);
        } else if (boot.supportsAccounts()) {
            upgradeTo(ACCOUNTS);
        } else if (boot.tracksRestores()) {
            upgradeTo(RESTORES);
        } else if (boot.allowsReversals()) {
            upgradeTo(REVERSALS);
        } else if (boot.recalls()) {
            upgradeTo(KEEP_HISTORY);
        } else if (boot.forgetsOrphans()) {
            upgradeTo(FORGET_ORPHANS);
        } else if (boot.weighsWhenFound()) {
            upgradeTo(WEIGH_WHEN_FOUND);
        }
    }

    static boolean isKnown(int version) {
        return version >= OLDEST && version <= NEWEST;
    }

    void upgradeTo(int newVersion) {
        version = Math.max(version, newVersion);
    }

    /** Returns the version of the rules, which is also the format number of the ledger state. */
    int version() {
        return version;
    }

    boolean weighsWhenFound() {
        return version >= WEIGH_WHEN_FOUND;
    }

    boolean evictsOrphans() {
        return version >= FORGET_ORPHANS;
    }

    boolean keepsHistory() {
        return version >= KEEP_HISTORY;
    }

    boolean supportsReversals() {
        return version >= REVERSALS;
    }

    boolean supportsAccounts() {
        return version >= ACCOUNTS;
    }

    boolean tracksRestores() {
        return version >= RESTORES;
    }

    boolean tracksFunds() {
        return version >= FUNDS;
    }

    boolean tracksAccess() {
        return version >= ACCESS;
    }

    boolean supportsReconciliation() {
        return version >= RECONCILIATION;
    }

    boolean supportsHosting() {
        return version >= HOSTING;
    }

    boolean supportsHandovers() {
        return version >= HANDOVERS;
    }

    boolean tracksRoutine() {
        return version >= ROUTINE;
    }

    boolean tracksLostWork() {
        return version >= LOST_WORK;
    }

    boolean supportsListings() {
        return version >= LISTINGS;
    }

    boolean tracksBlockValues() {
        return version >= BLOCK_VALUES;
    }

    boolean paysMisdatedWork() {
        return version >= BLOCK_VALUES;
    }

    boolean holdsAmbiguousReceipts() {
        return version >= BLOCK_VALUES;
    }

    boolean valuesWorkByOwnJobs() {
        return version >= BLOCK_VALUES;
    }

    boolean datesRecoveries() {
        return version >= BLOCK_VALUES;
    }

    boolean supportsRegions() {
        return version >= REGIONS;
    }
}
