package io.otedama.ledger;

/**
 * The four balances that every ledger account has: immature, payable, paying and paid. Their indexes are part of the
 * stored format and must never change.
 */
public enum Bucket {
    /** Credited for a block that is in the chain but not mature yet. */
    IMMATURE(0),
    /** Owed to the account and available for payment. */
    PAYABLE(1),
    /** In an unconfirmed payment, or paid by the coinbase of an immature block. */
    PAYING(2),
    /** Paid and confirmed. */
    PAID(3);

    private final int index;

    Bucket(int index) {
        this.index = index;
    }

    /** Returns the zero-based position of this balance within an account. */
    int index() {
        return index;
    }
}
