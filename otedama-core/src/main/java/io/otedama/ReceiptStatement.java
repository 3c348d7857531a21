package io.otedama;

import io.otedama.accounting.ReceiptShares;
import io.otedama.ledger.AccountTable;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How an upstream payment was divided. Amounts are in base units; fee, donation and the parts add up to the amount.
 *
 * @param address the earnings account that received it
 * @param fromMillis the start of the work that it paid for
 * @param toMillis the end of that work
 * @param parts ordered by account name
 * @param record the sequence of the journal record that shared it; null for a preview
 */
public record ReceiptStatement(
        String txid,
        String address,
        long amount,
        long fromMillis,
        long toMillis,
        long fee,
        long donation,
        List<Part> parts,
        @Nullable Long record) {

    public ReceiptStatement {
        parts = List.copyOf(parts);
    }

    /**
     * One account's part.
     *
     * @param expected the expected value of its work, which is its weight
     */
    public record Part(String account, long expected, long amount) {}

    static ReceiptStatement of(ReceiptShares shares, AccountTable names) {
        List<Part> parts = shares.parts()
                .accounts()
                .mapToObj(account -> new Part(
                        names.name(account),
                        shares.expected().get(account),
                        shares.parts().get(account)))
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
                null);
    }

    ReceiptStatement withRecord(long sequence) {
        return new ReceiptStatement(txid, address, amount, fromMillis, toMillis, fee, donation, parts, sequence);
    }
}
