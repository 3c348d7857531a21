package io.otedama.simulation;

/** A broken invariant. */
final class Violation extends AssertionError {
    private static final long serialVersionUID = 1;

    private final Kind kind;

    enum Kind {
        /** Somebody has received more than they earned. */
        OVERPAID,
        /** An address has received money that belongs elsewhere, or that a hold or an address delay should have stopped. */
        MISDIRECTED,
        /** Somebody is still unpaid after the faults have ended and the operator has followed every remedy. */
        UNPAID,
        /** Miners have lost work or waited for money while health was UP. */
        SILENT_LOSS,
        /** A wallet holds more or less than the ledger says, and the history does not explain it. */
        WALLET_MISMATCH,
        /** The pool rejects valid shares, and no fault explains it. */
        REJECTED_SHARES,
        /** Health reports an issue that no fault explains. */
        UNEXPLAINED_ISSUE,
        /** Following the remedies has not brought health back to UP. */
        NO_RECOVERY,
        /** The pool, a command or the simulation itself has failed. */
        ERROR
    }

    Violation(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    Violation(Throwable error) {
        super(String.valueOf(error), error);
        this.kind = Kind.ERROR;
    }

    Kind kind() {
        return kind;
    }
}
