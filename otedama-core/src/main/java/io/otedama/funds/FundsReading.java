package io.otedama.funds;

import io.otedama.chain.Hash256;
import java.util.Map;

/**
 * The result of one {@link FundsAudit}. Amounts are in base units. Immutable.
 *
 * @param funds what the wallet can spend, including its own unconfirmed change
 * @param isReconciled false while a restored ledger may still owe what the wallet has paid
 * @param isBetweenWallets whether the operator has paused payouts while the rewards go to an external address
 * @param hasOtherCause whether lost income or an open payment may be why the wallet holds too little
 * @param held what has left in transactions that hold payouts, and is reported by that hold; read only if the wallet holds too little
 * @param outflows what has left the wallet and waits for the operator
 * @param unspendable see {@link io.otedama.spi.Wallet#unspendable}; read only if the wallet holds too little
 * @param orphaned the recovered rewards whose blocks left the chain after they were shared; read only if the wallet holds too little
 * @param missing the rewards of immature blocks that the ledger has and the wallet lacks, by block
 * @param unbooked the rewards of this pool that the ledger lacks and that cannot be booked yet, by block
 * @param unassigned the rewards that wait in {@code pool:unassigned}, by block
 */
public record FundsReading(
        long funds,
        Liabilities liabilities,
        boolean isReconciled,
        boolean isBetweenWallets,
        boolean hasOtherCause,
        long held,
        Outflows outflows,
        Map<String, Long> unspendable,
        Map<Hash256, Long> orphaned,
        Map<Hash256, Long> missing,
        Map<Hash256, Long> unbooked,
        Map<Hash256, Long> unassigned,
        Scan scan) {
    /** Returns what the pool has beyond its ledger, apart from unbooked rewards. It includes upstream payments that are not final. */
    public long surplus(long coldStorage) {
        long ofRewards = unbooked.values().stream().mapToLong(Long::longValue).sum();
        return isReconciled && !isBetweenWallets ? liabilities.surplusIn(funds + coldStorage - ofRewards) : 0;
    }

    /**
     * The comparison of the wallet's rewards with the ledger.
     *
     * @param obstacle why it was not made; empty if it was
     * @param hasFailed false if it was made, or if this pool cannot make it at all
     */
    public record Scan(String obstacle, boolean hasFailed) {
        static final Scan COMPLETE = new Scan("", false);

        static Scan unsupported(String reason) {
            return new Scan(reason, false);
        }
    }
}
