package io.otedama.operator;

import io.otedama.ReceiptStatement;
import io.otedama.ReceiptStatement.Part;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.Earnings;
import io.otedama.accounting.ReceiptShares;
import io.otedama.chain.Hash256;
import io.otedama.coin.OfflineReplay;
import io.otedama.ledger.AccountTable;
import io.otedama.spi.RecordType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Looks up the payments of upstream pools in a ledger, and explains how they were distributed. */
public final class Receipts {
    private Receipts() {}

    /** Replays the journal from before the transaction was distributed. */
    public static List<ReceiptStatement> explain(OfflineReplay replay, Hash256 txid) {
        List<ReceiptStatement> statements = new ArrayList<>();
        OfflineReplay.Observer collect = (accounting, record, entries) -> {
            boolean mayShare = record.type() == RecordType.RECEIPT || record.type() == RecordType.ASSIGNMENT;
            if (mayShare
                    && find(accounting, txid).stream().anyMatch(receipt -> receipt.sharedAt() == record.sequence())) {
                ReceiptShares shares = accounting.earnings().lastShared().orElseThrow();
                statements.add(withRecord(statement(shares, accounting.accounts(), List.of()), record.sequence()));
            }
        };
        replay.observeFromBefore(
                        accounting -> find(accounting, txid).stream().anyMatch(receipt -> receipt.sharedAt() != 0),
                        collect)
                .close();
        return statements;
    }

    /** Returns one receipt for each earnings account that the transaction paid. */
    static List<Earnings.Receipt> find(Accounting accounting, Hash256 txid) {
        return accounting.earnings().addresses().stream()
                .flatMap(address -> Stream.ofNullable(accounting.earnings().find(txid, address)))
                .toList();
    }

    static ReceiptStatement statement(ReceiptShares shares, AccountTable names, List<String> settledDays) {
        List<Part> parts = shares.parts()
                .accounts()
                .mapToObj(account -> new Part(
                        names.name(account),
                        shares.expected().get(account),
                        shares.parts().get(account),
                        shares.alreadyPaid().get(account)))
                .sorted(Comparator.comparing(Part::account))
                .toList();
        return new ReceiptStatement(
                shares.receipt().txid().toString(),
                shares.receipt().address(),
                shares.receipt().amount(),
                shares.fromMillis(),
                shares.toMillis(),
                shares.fee(),
                shares.donation(),
                parts,
                null,
                shares.alreadyPaid()
                        .accounts()
                        .mapToLong(shares.alreadyPaid()::get)
                        .sum(),
                settledDays);
    }

    static ReceiptStatement withRecord(ReceiptStatement preview, long sequence) {
        return new ReceiptStatement(
                preview.txid(),
                preview.address(),
                preview.amount(),
                preview.fromMillis(),
                preview.toMillis(),
                preview.fee(),
                preview.donation(),
                preview.parts(),
                sequence,
                preview.alreadyPaid(),
                preview.settledDays());
    }
}
