package io.otedama.node.regtest;

/** Thrown when a block or transaction violates a rule. The message is Bitcoin Core's rejection reason. */
final class RejectedException extends Exception {
    private static final long serialVersionUID = 1L;

    private final boolean mutated;

    private RejectedException(String reason, boolean mutated) {
        super(reason, null, false, false);
        this.mutated = mutated;
    }

    /** Creates an exception for a block whose hash can never be valid. */
    static RejectedException invalid(String reason) {
        return new RejectedException(reason, false);
    }

    /** Throws {@link #invalid} if the rule is violated. */
    static void invalidIf(boolean violated, String reason) throws RejectedException {
        if (violated) {
            throw invalid(reason);
        }
    }

    /**
     * Throws if the block is mutated: these bytes are invalid, but others with the same block hash may be valid, so the
     * hash is not marked as invalid.
     */
    static void mutatedIf(boolean violated, String reason) throws RejectedException {
        if (violated) {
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
