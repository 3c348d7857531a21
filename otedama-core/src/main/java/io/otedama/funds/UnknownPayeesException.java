package io.otedama.funds;

import io.otedama.error.PoolException;

/**
 * Thrown when the wallet has made a payment that the ledger lacks, and has no record of its payees. The operator can book it only
 * from balances, so the credits that it has paid must come first. Payouts are on hold meanwhile.
 */
public final class UnknownPayeesException extends PoolException {
    private static final long serialVersionUID = 1L;

    UnknownPayeesException(String message) {
        super(message);
    }
}
