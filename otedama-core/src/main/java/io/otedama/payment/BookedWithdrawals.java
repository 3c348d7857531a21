package io.otedama.payment;

import io.otedama.chain.Hash256;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.Wallet.Origin;
import io.otedama.spi.WalletSend;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/**
 * Finds the wallet transactions that the operator has booked with {@code ledger withdraw}. Such a booking has no txid, so
 * it stands for one transaction that took exactly its amount from the wallet, and that no pool built.
 */
final class BookedWithdrawals {
    /** How long after its booking a withdrawal may be sent. It also covers a difference between the clocks. */
    private static final Duration MAX_DELAY = Duration.ofHours(1);

    /** One booking, in base units and including the transaction fee. */
    record Entry(long epochMillis, long amount) {}

    private BookedWithdrawals() {}

    /**
     * Scans the journal.
     *
     * @param sends oldest first
     */
    static Set<Hash256> among(Collection<WalletSend> sends, PaymentContext context) {
        Set<Hash256> booked = new HashSet<>();
        for (Entry entry : context.ledger().history().withdrawals()) {
            sends.stream()
                    .filter(send -> !booked.contains(send.txid()) && matches(send, entry, context))
                    .findFirst()
                    .ifPresent(send -> booked.add(send.txid()));
        }
        return booked;
    }

    private static boolean matches(WalletSend send, Entry entry, PaymentContext context) {
        long fee = entry.amount
                - send.outputs().stream().mapToLong(PaymentOutput::amount).sum();
        return send.epochMillis() <= entry.epochMillis + MAX_DELAY.toMillis()
                && fee >= 0
                && fee <= context.policy().maxFee() // This saves a wallet call for nearly every transaction.
                && (fee == 0
                        || context.wallet()
                                .find(send.txid())
                                .filter(found -> found.fee() == fee)
                                .isPresent())
                && context.wallet().origin(send.txid()) != Origin.POOL;
    }
}
