package io.otedama.funds;

import io.otedama.chain.Hash256;
import java.util.Map;

/**
 * The result of one {@link FundsAudit}. Amounts are in base units. Immutable.
 *
 * @param funds what the wallet can spend, including its own unconfirmed change
 * @param isReconciled false while a restored ledger may still owe what the wallet has paid
 * @param unbooked the rewards of this pool that the ledger lacks and that cannot be booked yet, by block
 * @param unassigned the rewards that wait in {@code pool:unassigned}, by block
 * @param scanFailure why the wallet's rewards could not be compared with the ledger; empty if they were
 */
public record FundsReading(
        long funds,
        Liabilities liabilities,
        boolean isReconciled,
        Map<Hash256, Long> unbooked,
        Map<Hash256, Long> unassigned,
        String scanFailure) {}
