package io.otedama.accounting;

import io.otedama.error.JournalException;
import io.otedama.spi.BootRecord;

/**
 * By which rules the books go. What older versions wrote keeps the balances that they had: a rule begins with the first record that they
 * did not write.
 *
 * <pre>
 *   2   until the first JOIN, or CONFIG of format 2
 *   3   from there on shares outlive a change of terms, and accounts can be one
 *   4   from the first BOOT of format 2 on a block is weighed when it is found, and only the round of an orphan counts for another one
 *   5   from the first BOOT of format 3 on an orphan that lies deep leaves, once its round cannot count any more
 *   6   from the first BOOT of format 4 on the books recall payments that are over, what operators said about transactions, and
 *       when a block was found; a block that is told late brings its weights, and one whose split is unknown is owed to nobody
 * </pre>
 */
final class BookRules {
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
                    + " on the books go by rules of a newer version of Otedama: start that one");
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

    /** Also the format of the books' state, which holds what the rules need. */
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
