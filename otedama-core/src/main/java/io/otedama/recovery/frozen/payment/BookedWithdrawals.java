package io.otedama.recovery.frozen.payment;

import io.otedama.accounting.JournalScan;
import io.otedama.chain.Hash256;
import io.otedama.spi.JournalSource;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.RecordType;
import io.otedama.spi.Wallet.Origin;
import io.otedama.spi.WalletSend;
import io.otedama.spi.WithdrawalRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the wallet transactions that the operator has booked with {@code ledger withdraw}. Such a booking has no txid, so
 * it stands for one transaction that took exactly its amount from the wallet, and that no pool built.
 */
final class BookedWithdrawals {
    /** How long after its booking a withdrawal may be sent. It also covers a difference between the clocks. */
    private static final Duration MAX_DELAY = Duration.ofHours(1);

    /** One booking, in base units and including the transaction fee. */
    private record Entry(long epochMillis, long amount) {}

    private BookedWithdrawals() {}

    /**
     * Scans the journal.
     *
     * @param sends oldest first
     */
    static Set<Hash256> among(Collection<WalletSend> sends, PayoutAccess payouts, long maxFee) {
        Set<Hash256> booked = new HashSet<>();
        for (Entry entry : entries(payouts.journal())) {
            sends.stream()
                    .filter(send -> !booked.contains(send.txid()) && matches(send, entry, payouts, maxFee))
                    .findFirst()
                    .ifPresent(send -> booked.add(send.txid()));
        }
        return booked;
    }

    /** Returns the operator's withdrawals, oldest first. */
    private static List<Entry> entries(JournalSource journal) {
        List<Entry> entries = new ArrayList<>();
        JournalScan.withoutShares(journal, journal.firstSequence(), record -> {
            if (record.type() == RecordType.WITHDRAWAL) {
                entries.add(new Entry(
                        record.epochMillis(), WithdrawalRecord.of(record).amount()));
            }
        });
        return entries;
    }

    private static boolean matches(WalletSend send, Entry entry, PayoutAccess payouts, long maxFee) {
        long fee = entry.amount
                - send.outputs().stream().mapToLong(PaymentOutput::amount).sum();
        return send.epochMillis() <= entry.epochMillis + MAX_DELAY.toMillis()
                && fee >= 0
                && fee <= maxFee // This saves a wallet call for nearly every transaction.
                && (fee == 0 || payouts.fee(send.txid()).equals(Optional.of(fee)))
                && payouts.origin(send.txid()) != Origin.POOL;
    }
}
