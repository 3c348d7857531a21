package io.otedama.session;

import io.otedama.spi.MergedName;

/** What sessions, workers and names are charged to the memory budget, in bytes of heap with compressed references. */
final class MemoryPrices {
    /** A session without its logins. */
    private static final int SESSION_BYTES = 1_024;

    /** A change of a session's difficulty, which it remembers for as long as the older jobs are valid. */
    private static final int TARGET_BYTES = 256;

    /** The changes that a session's price includes. Vardiff makes few, and its targets are shared between sessions. */
    static final int USUAL_TARGETS = 16;

    /** A {@link Worker} with its statistics, and its state in the fleet watch, attack detection and the outcome checks. */
    static final int WORKER_BYTES = 2_816;

    /** A worker that has logged in, with its entries in the session and the guard. */
    static final int LOGIN_BYTES = WORKER_BYTES + 512;

    /** A worker behind a proxy, with its entry in the session. */
    static final int PROXIED_BYTES = WORKER_BYTES + 192;

    /** What the fleet watch keeps for an evicted worker that is offline or dismissed. */
    static final int TRACK_BYTES = 1_024;

    /** The stored state of a worker that the ledger does not know. */
    static final int SAVED_STATE_BYTES = 384;

    /**
     * A worker id in all copies of a ledger, without its name. The ledger's prices include half of what a snapshot and the query
     * store need for a moment; the other half comes from the heap outside the budget.
     */
    static final int LEDGER_WORKER_BYTES = 630;

    /** An account in all copies of a ledger. */
    static final int LEDGER_ACCOUNT_BYTES = 480;

    /** How often those copies hold a worker's name. */
    static final int LEDGER_NAME_COPIES = 3;

    /** A name's entries in {@link KnownNames} and the session store, each of which also holds the name. */
    private static final int ENTRY_BYTES = 144;

    /** The prices above include a name of this length: an address and a short suffix. */
    private static final int USUAL_NAME_CHARS = 64;

    /** The session, the worker and the guard each hold a login's name. */
    private static final int LOGIN_NAME_COPIES = 3;

    private MemoryPrices() {}

    static int ofSession(int targets) {
        return SESSION_BYTES + TARGET_BYTES * Math.max(0, targets - USUAL_TARGETS);
    }

    static int ofLogin(String name) {
        return LOGIN_BYTES + LOGIN_NAME_COPIES * Math.max(0, name.length() - USUAL_NAME_CHARS);
    }

    /** Returns what the pool keeps for good once this name has had a share accepted. */
    static int ofName(String name, boolean isNewAccount) {
        int perLedger = LEDGER_WORKER_BYTES + LEDGER_NAME_COPIES * name.length();
        int mergedLedgers = (int) name.substring(MergedName.worker(name).length())
                .chars()
                .filter(c -> c == '=')
                .count();
        return ENTRY_BYTES
                + 2 * name.length()
                + perLedger
                + (isNewAccount ? LEDGER_ACCOUNT_BYTES : 0)
                + mergedLedgers * (perLedger + LEDGER_ACCOUNT_BYTES);
    }
}
