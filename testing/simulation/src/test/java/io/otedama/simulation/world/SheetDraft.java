package io.otedama.simulation.world;

import io.otedama.Reconciliation;
import io.otedama.Reconciliation.AccountEdit;
import io.otedama.Reconciliation.Attribution;
import io.otedama.Reconciliation.Edits;
import io.otedama.Reconciliation.Kind;
import io.otedama.Reconciliation.ManualPayment;
import io.otedama.Reconciliation.Row;
import io.otedama.Reconciliation.TransactionEdit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A reconciliation sheet that the operator is editing. Amounts are in base units. */
public final class SheetDraft {
    private final Coin coin;
    private final Map<String, Long> corrections = new TreeMap<>();
    private final Map<String, Long> parts = new TreeMap<>();
    private final List<TransactionEdit> transactions = new ArrayList<>();
    private final List<Attribution> attributions = new ArrayList<>();
    private final List<ManualPayment> payments = new ArrayList<>();
    private Reconciliation shown;

    public SheetDraft(Coin coin, Reconciliation unedited) {
        this.coin = coin;
        this.shown = unedited;
    }

    public Coin coin() {
        return coin;
    }

    /** Returns the sheet as the pool last showed it, which lacks the edits since. */
    public Reconciliation shown() {
        return shown;
    }

    public void show(Reconciliation sheet) {
        shown = sheet;
    }

    /** Returns an account's row, which is empty if the sheet has none. */
    public Row row(String account) {
        return shown.rows().stream()
                .filter(row -> row.account().equals(account))
                .findFirst()
                .orElse(new Row(account, 0, 0, 0, 0, 0, 0, 0));
    }

    /** Returns the most by which the sheet raises what an account is owed. */
    public long credit(String account) {
        return Math.max(0, part(account)) + Math.max(0, corrections.getOrDefault(account, 0L));
    }

    public void correct(String account, long amount) {
        corrections.merge(account, amount, Long::sum);
    }

    public long part(String account) {
        return Optional.ofNullable(parts.get(account))
                .orElseGet(() -> row(account).part());
    }

    /** Sets an account's part, and leaves the difference to one of the pool's accounts. */
    public void setPart(String account, long part, String poolAccount) {
        long added = part - part(account);
        parts.put(account, part);
        parts.put(poolAccount, part(poolAccount) - added);
    }

    /** Fills an account's part with the amount that it has. */
    public void confirmPart(String account) {
        parts.put(account, part(account));
    }

    public void setKind(String txid, Kind kind) {
        transactions.add(new TransactionEdit(txid, kind, ""));
    }

    public void attribute(String address, String account, long amount) {
        attributions.add(new Attribution(address, account, amount));
    }

    public void addPayment(String txid, String account, long amount) {
        payments.add(new ManualPayment(txid, account, amount));
    }

    public Edits edits() {
        List<AccountEdit> accounts = Stream.concat(corrections.keySet().stream(), parts.keySet().stream())
                .distinct()
                .map(account -> new AccountEdit(account, corrections.getOrDefault(account, 0L), parts.get(account)))
                .toList();
        return new Edits(shown.restore(), accounts, transactions, attributions, payments);
    }
}
