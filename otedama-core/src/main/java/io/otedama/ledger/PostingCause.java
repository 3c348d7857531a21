package io.otedama.ledger;

import io.otedama.annotation.Internal;

/**
 * The reason for a posting, where the type of the journal record does not determine it. One record can have several
 * causes.
 */
@Internal
public enum PostingCause {
    /** What the record itself describes: a block, a payment, a correction. */
    RECORD,
    /** A per-share scheme credited accumulated shares from the reserve. */
    SHARES,
    /** A coinbase paid a balance from earlier blocks, or an overpayment of that kind was recovered. */
    COINBASE_DEBT,
    /** A credit was offset because a payment that was recorded after a restore had already paid it. */
    OVERPAYMENT,
    /** An approved reconciliation sheet divided the income that a restore had lost. */
    LOST_INCOME
}
