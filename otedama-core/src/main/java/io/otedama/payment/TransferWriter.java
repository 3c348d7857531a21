package io.otedama.payment;

import io.otedama.account.RegisteredAccount;
import io.otedama.accounting.Accounting;
import io.otedama.error.JournalException;
import io.otedama.error.PoolException;
import io.otedama.ledger.Bucket;
import io.otedama.payment.PaymentLedger.WriteResult;
import io.otedama.payment.PayoutPlan.Transfer;
import io.otedama.spi.TransferRecord;
import io.otedama.spi.WalletSend;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/** Journals the transfers of a payout run or of a booking. Methods block. */
final class TransferWriter {
    /** Transfers that share a flush. More would keep shares out of the pipeline for too long. */
    private static final int GROUP_SIZE = 256;

    private final PaymentLedger ledger;

    TransferWriter(PaymentLedger ledger) {
        this.ledger = ledger;
    }

    /**
     * Journals a run's transfers. One whose account has changed since it was planned is left to the next run.
     *
     * @throws JournalException if one may not have been stored
     */
    void write(List<Transfer> transfers) {
        for (Transfer unwritten : write(transfers, record -> record)) {
            if (ledger.query(accounting -> isCurrent(accounting, unwritten))) {
                throw new JournalException("the journal did not store the transfer of " + unwritten.account()
                        + "; check the journal's health");
            }
        }
    }

    /**
     * Journals the transfers that a wallet transaction has already paid.
     *
     * @throws PoolException if one may not have been stored
     */
    void charge(List<Transfer> transfers, WalletSend send) {
        List<Transfer> unwritten = write(transfers, record -> record.asCharge(send.txid(), send.epochMillis()));
        if (!unwritten.isEmpty()) {
            throw new PoolException("transaction " + send.txid() + " was not booked, because the account "
                    + unwritten.get(0).account() + " changed meanwhile or the journal failed. Repeat the same command");
        }
    }

    /** Returns the transfers that are not known to be durable. */
    private List<Transfer> write(List<Transfer> transfers, UnaryOperator<TransferRecord> kind) {
        List<Transfer> unwritten = new ArrayList<>();
        for (int start = 0; start < transfers.size(); start += GROUP_SIZE) {
            List<Transfer> group = transfers.subList(start, Math.min(start + GROUP_SIZE, transfers.size()));
            long now = ledger.clock().epochMillis();
            List<CompletableFuture<Long>> published = group.stream()
                    .map(transfer -> TransferRecord.of(now, transfer.account(), transfer.version(), transfer.amounts()))
                    .map(kind)
                    .map(ledger::append)
                    .toList();
            for (int i = 0; i < group.size(); i++) {
                WriteResult result = ledger.await(published.get(i));
                if (result == WriteResult.UNKNOWN) {
                    throw new JournalException(
                            "the journal did not confirm that it stored a transfer; check the journal's health");
                }
                if (result == WriteResult.REFUSED) {
                    unwritten.add(group.get(i));
                }
            }
        }
        return unwritten;
    }

    private static boolean isCurrent(Accounting accounting, Transfer transfer) {
        RegisteredAccount account =
                Objects.requireNonNull(accounting.customers().find(transfer.account()));
        long payable = accounting.ledger().balance(accounting.accounts().find(transfer.account()), Bucket.PAYABLE);
        return account.version() == transfer.version() && payable >= transfer.total();
    }
}
