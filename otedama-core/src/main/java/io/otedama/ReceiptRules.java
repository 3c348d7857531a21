package io.otedama;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.Earnings;
import io.otedama.chain.Hash256;
import io.otedama.coin.OfflineReplay;
import io.otedama.error.PoolException;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.RecordType;
import io.otedama.spi.WalletReceipt;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Decides whether an upstream payment may be assigned, and explains how one was shared. */
final class ReceiptRules {
    private ReceiptRules() {}

    /** Returns what the assignment would do. Called on the thread that owns the ledger. */
    static ReceiptStatement check(Accounting books, Assignment assignment) {
        WalletReceipt paid = unassigned(books, assignment);
        long available = books.earnings().unassigned();
        if (paid.amount() > available) {
            throw new PoolException("receipt " + paid.txid() + " is " + paid.amount() + " base units, but only "
                    + available + " are left in pool:unassigned. Move the money back with `ledger correct` first");
        }
        PayoutTerms terms = books.terms()
                .orElseThrow(() -> new PoolException(
                        "the pool has no payout scheme, so it shares nothing. Start it with `payout` first"));
        return books.earnings()
                .preview(paid, assignment.from().toEpochDay(), assignment.to().toEpochDay(), terms)
                .map(shares -> ReceiptStatement.of(shares, books.accounts()))
                .orElseThrow(() ->
                        new PoolException("no work for " + paid.address() + " is recorded from " + assignment.from()
                                + " to " + assignment.to() + ". `ledger earnings` lists the unsettled days"));
    }

    private static WalletReceipt unassigned(Accounting books, Assignment assignment) {
        String address = assignment.address();
        List<Earnings.Receipt> found = receipts(books, assignment.txid()).stream()
                .filter(receipt -> address == null
                        || address.equalsIgnoreCase(receipt.paid().address()))
                .toList();
        List<Earnings.Receipt> open =
                found.stream().filter(receipt -> receipt.sharedAt() == 0).toList();
        if (found.isEmpty()) {
            throw new PoolException(assignment.txid() + " is not a booked upstream payment"
                    + (address == null ? "" : " to " + address) + ". `ledger earnings` lists them");
        }
        if (open.isEmpty()) {
            throw new PoolException("receipt " + assignment.txid() + " has already been shared");
        }
        if (open.size() > 1) {
            throw new PoolException(assignment.txid() + " pays several earnings accounts. Name the address as well");
        }
        return open.get(0).paid();
    }

    private static List<Earnings.Receipt> receipts(Accounting books, Hash256 txid) {
        return books.earnings().accounts().stream()
                .flatMap(account -> Stream.ofNullable(books.earnings().find(txid, account.address())))
                .toList();
    }

    /** Replays the journal from before the transaction was shared. */
    static List<ReceiptStatement> explain(OfflineReplay replay, Hash256 txid) {
        List<ReceiptStatement> statements = new ArrayList<>();
        OfflineReplay.Observer collect = (books, record, entries) -> {
            boolean mayShare = record.type() == RecordType.RECEIPT || record.type() == RecordType.ASSIGNMENT;
            if (mayShare && receipts(books, txid).stream().anyMatch(one -> one.sharedAt() == record.sequence())) {
                statements.add(ReceiptStatement.of(books.earnings().lastShared().orElseThrow(), books.accounts())
                        .withRecord(record.sequence()));
            }
        };
        replay.observeFromBefore(books -> receipts(books, txid).stream().anyMatch(one -> one.sharedAt() != 0), collect)
                .close();
        return statements;
    }
}
