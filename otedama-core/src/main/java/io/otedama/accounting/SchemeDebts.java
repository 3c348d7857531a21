package io.otedama.accounting;

import io.otedama.error.ConfigurationException;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The credits that a scheme such as SMPPS had deferred when a change of the settings ended it. They are not balances, because no
 * coins back them: crediting them would overdraw the wallet, or drain the reserve of the next scheme. Each stays here until the
 * operator makes a correction with its reference. Only {@link #summary} is thread-safe.
 */
public final class SchemeDebts {
    /**
     * @param amount in base units
     * @param mayBePaid whether the ledger lacks a period in which the scheme or the operator may have paid it
     */
    public record Debt(String reference, String account, long amount, boolean mayBePaid) {}

    /** @param total in base units */
    public record Summary(int count, long total, Debt oldest) {}

    /** Amounts by account number. They count only with the CONFIG record, which a crash may keep from following. */
    private final Map<Integer, Long> announced = new TreeMap<>();

    private final Map<String, Debt> byReference = new LinkedHashMap<>();
    private final AccountTable accounts;
    private long total;
    private volatile @Nullable Summary summary;

    SchemeDebts(AccountTable accounts) {
        this.accounts = accounts;
    }

    /** Returns the reference of the correction that makes up for an account's loss at a change. */
    public static String reference(long sequence, int account) {
        return "scheme-change-" + sequence + "-" + account;
    }

    /** Returns whether this is such a {@link #reference} for the account with this number. */
    public static boolean isReferenceOf(@Nullable String reference, int account) {
        return reference != null && reference.matches("scheme-change-\\d+-" + account);
    }

    /** Rejects the reference of an open debt for a deposit or a withdrawal, after which no correction could settle that debt. */
    public void requireNotReserved(String reference) {
        Debt debt = byReference.get(reference);
        if (debt != null) {
            throw new ConfigurationException(
                    "reference",
                    "belongs to the debt to " + debt.account + ", which only a correction can pay",
                    "Give each correction, deposit and withdrawal a reference of its own");
        }
    }

    void onBoot() {
        announced.clear();
    }

    void onAnnounced(Map<String, Long> amounts) {
        amounts.forEach((account, amount) -> announced.put(accounts.acquire(account), amount));
    }

    /** @param remaining maps an account's number and its announced amount to the part that is still owed */
    void reduceAnnounced(BiFunction<Integer, Long, Long> remaining) {
        announced.replaceAll(remaining);
        announced.values().removeIf(amount -> amount == 0);
    }

    void onChange(long sequence) {
        announced.forEach((account, amount) ->
                add(new Debt(reference(sequence, account), accounts.name(account), amount, false)));
        announced.clear();
    }

    /** A sheet books what the wallet has paid in a lost period, but only the operator knows whether that included a debt. */
    void onLostPeriod() {
        byReference.replaceAll((reference, debt) -> new Debt(reference, debt.account, debt.amount, true));
        summarise(0);
    }

    /** A smaller amount also settles the debt, because a reference can be used only once. */
    void onCorrection(String reference) {
        Debt settled = byReference.remove(reference);
        if (settled != null) {
            summarise(-settled.amount);
        }
    }

    private void add(Debt debt) {
        byReference.put(debt.reference, debt);
        summarise(debt.amount);
    }

    private void summarise(long added) {
        total = Math.addExact(total, added);
        summary = byReference.isEmpty()
                ? null
                : new Summary(
                        byReference.size(),
                        total,
                        byReference.values().iterator().next());
    }

    /** Returns the open debts, oldest first. */
    public List<Debt> list() {
        return List.copyOf(byReference.values());
    }

    /** Returns empty if no debt is open. */
    public Optional<Summary> summary() {
        return Optional.ofNullable(summary);
    }

    void write(StateWriter out) {
        out.putAll(announced, (account, amount) -> out.putInt(account).putLong(amount));
        out.putAll(
                list(),
                debt -> out.putText(debt.reference)
                        .putInt(accounts.find(debt.account))
                        .putLong(debt.amount)
                        .putBoolean(debt.mayBePaid));
    }

    void read(StateReader in) {
        announced.putAll(in.getMap(in::getInt, in::getLong));
        in.getList(() -> new Debt(in.getText(), accounts.name(in.getInt()), in.getLong(), in.getBoolean()))
                .forEach(this::add);
    }
}
