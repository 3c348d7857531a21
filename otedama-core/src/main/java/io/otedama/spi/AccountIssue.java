package io.otedama.spi;

import io.otedama.annotation.Internal;
import java.util.List;

/**
 * A failed outcome check as it affects one account. The gateway shows it on that miner's page. Immutable.
 *
 * @param amount what is at stake for the account, in base units; an estimate where it is the value of work
 * @param workers the names of some affected workers; empty if the issue concerns a balance
 */
@Internal
public record AccountIssue(Kind kind, long amount, List<String> workers) {
    public AccountIssue {
        workers = List.copyOf(workers);
    }

    /** What the miner is losing or waiting for. */
    public enum Kind {
        /** Valid work earns less than it should. */
        UNCREDITED_WORK,
        /** The miner's hardware does not submit shares as easy as its assigned difficulty. */
        HARDWARE_FLOOR,
        /** The miner's jobs build on an outdated block. */
        STALE_TIP,
        /** Nothing is set up to pay the balance or the unpaid work. */
        UNPAYABLE,
        /** The payout is late. */
        OVERDUE
    }
}
