package io.otedama.node.regtest;

/** Thrown when a block or transaction violates a rule. The message is Bitcoin Core's rejection reason. */
final class RejectedException extends Exception {
    private static final long serialVersionUID = 1L;

    private final boolean mutated;

    private RejectedException(String reason, boolean mutated) {
        super(reason, null, false, false);
        this.mutated = mutated;
    }

    /** The block with this hash can never be valid. */
    static RejectedException invalid(String reason) {
        return new RejectedException(reason, false);
    }

    /** A rule: as {@link #invalid} when it is broken. */
    static void invalidIf(boolean broken, String reason) throws RejectedException {
        if (broken) {
            throw invalid(reason);
        }
    }

    /** These bytes are wrong, but other bytes with the same block hash may be right: the hash is not condemned. */
    static void mutatedIf(boolean broken, String reason) throws RejectedException {
        if (broken) {
            throw new RejectedException(reason, true);
        }
    }

    boolean isMutated() {
        return mutated;
    }

    String reason() {
        return String.valueOf(getMessage());
    }
}
