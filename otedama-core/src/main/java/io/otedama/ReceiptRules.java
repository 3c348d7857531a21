package io.otedama;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.Earnings;
import io.otedama.chain.Hash256;
import io.otedama.coin.OfflineReplay;
import io.otedama.error.PoolException;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.RecordType;
import io.otedama.spi.WalletReceipt;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides whether an upstream payment may be assigned or days written off, and explains how a payment was shared. */
final class ReceiptRules {
    private ReceiptRules() {}

    /** Returns what the assignment would do. Called on the thread that owns the ledger. */
    static ReceiptStatement check(Accounting books, Assignment assignment) {
        WalletReceipt paid = unassigned(books, assignment);
        if (assignment.additional()) {
            TreasuryRules.requireRestoreFormat(books, "additional credits");
        } else if (books.restoreStatus().isUnreconciled()) {
            throw new PoolException("this ledger was restored from a backup, and the wallet may have paid out receipt "
                    + paid.txid() + " since. Run `payout book all` first, then assign it");
        }
        long available = books.earnings().unassigned();
        if (paid.amount() > available) {
            throw new PoolException("receipt " + paid.txid() + " is " + paid.amount() + " base units, but only "
                    + available + " are left in pool:unassigned. Move the money back with `ledger correct` first");
        }
        PayoutTerms terms = books.terms()
                .orElseThrow(() -> new PoolException(
                        "the pool has no payout scheme, so it shares nothing. Start it with `payout` first"));
        long firstDay = assignment.from().toEpochDay();
        long lastDay = assignment.to().toEpochDay();
        List<String> settledDays = books.earnings().accountOf(paid).settledDays().stream()
                .filter(day -> day >= firstDay && day <= lastDay)
                .map(day -> LocalDate.ofEpochDay(day).toString())
                .toList();
        return books.earnings()
                .preview(paid, firstDay, lastDay, terms, assignment.additional())
                .map(shares -> ReceiptStatement.of(shares, books.accounts(), settledDays))
                .orElseThrow(() ->
                        new PoolException("no work for " + paid.address() + " is recorded from " + assignment.from()
                                + " to " + assignment.to()
                                + ". `ledger earnings` lists the unsettled days. If a restore has lost"
                                + " that work, move the money to pool:fee with `ledger correct`"));
    }

    /** Returns what the write-off would do. Called on the thread that owns the ledger. */
    static WriteOff.Report check(Accounting books, WriteOff writeOff) {
        TreasuryRules.requireRestoreFormat(books, "write-offs");
        String address = writeOff.address();
        List<WriteOff.Report> found = EarningsReport.of(books).accounts().stream()
                .filter(account -> address == null || address.equalsIgnoreCase(account.address()))
                .map(account -> report(account, writeOff))
                .filter(report -> !report.days().isEmpty())
                .toList();
        String range = " from " + writeOff.from() + " to " + writeOff.to();
        if (found.isEmpty()) {
            throw new PoolException("no unsettled work" + (address == null ? "" : " for " + address) + " is recorded"
                    + range + ". `ledger earnings` lists the earnings accounts and their unsettled days");
        }
        if (found.size() > 1) {
            throw new PoolException("several earnings accounts have unsettled work" + range + ". Name one of these: "
                    + found.stream().map(WriteOff.Report::address).collect(Collectors.joining(", ")));
        }
        return found.get(0);
    }

    private static WriteOff.Report report(EarningsReport.Account account, WriteOff writeOff) {
        List<EarningsReport.Day> days = account.unsettledDays().stream()
                .filter(day -> !LocalDate.parse(day.date()).isBefore(writeOff.from()))
                .filter(day -> !LocalDate.parse(day.date()).isAfter(writeOff.to()))
                .toList();
        long expected = days.stream().mapToLong(EarningsReport.Day::expected).sum();
        return new WriteOff.Report(account.address(), expected, days, null);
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
                statements.add(
                        ReceiptStatement.of(books.earnings().lastShared().orElseThrow(), books.accounts(), List.of())
                                .withRecord(record.sequence()));
            }
        };
        replay.observeFromBefore(books -> receipts(books, txid).stream().anyMatch(one -> one.sharedAt() != 0), collect)
                .close();
        return statements;
    }
}
