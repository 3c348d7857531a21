package io.otedama.recovery.frozen.payment;

import io.otedama.chain.Hash256;
import io.otedama.error.PoolException;
import java.util.List;

/** Rejects the booking of a transaction until the operator has said whose money some of its addresses received. */
public final class MissingChargesException extends PoolException {
    private static final long serialVersionUID = 1L;

    private final transient Question question;

    /** @param mayBeLost whether the ledger may lack changes of payout addresses */
    public record Question(Hash256 txid, boolean mayBeLost, List<Payee> payees) {}

    /**
     * @param excess what the address received beyond its balance, in base units
     * @param listedBy the named accounts that have it as a payout address
     */
    public record Payee(String address, long excess, boolean hasOwnEarnings, List<String> listedBy) {}

    MissingChargesException(String message, Question question) {
        super(message);
        this.question = question;
    }

    public Question question() {
        return question;
    }
}
