package io.otedama.payment;

import io.otedama.annotation.Internal;

/**
 * What the booking of wallet transactions would do.
 *
 * @param showsOldCopy whether it would take this ledger for an old copy, and begin the deprecated restore procedure
 */
@Internal
public record BookingPreview(BalancePreview balances, boolean showsOldCopy) {}
