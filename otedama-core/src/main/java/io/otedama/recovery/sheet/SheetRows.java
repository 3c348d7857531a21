package io.otedama.recovery.sheet;

import io.otedama.Reconciliation.Row;
import io.otedama.accounting.SheetApproval.Line;
import io.otedama.recovery.sheet.Proposal.Expected;
import io.otedama.recovery.sheet.SheetAccount.Earlier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Divides a sheet's income among its {@linkplain SheetAccount accounts}. Amounts are in base units. Not modified after its
 * construction.
 *
 * <ol>
 *   <li>The {@link Proposal} divides all that the restore has lost, including the income of the earlier sheets.
 *   <li>Each account gets the difference from what it has received already. A later sheet therefore takes back an
 *       estimate once the real work has arrived.
 *   <li>A miner gives back no more than it still has from before the restore. Under a per-share scheme the reserve bears
 *       the remainder.
 *   <li>{@code pool:fee} takes the rest, so the proposed parts add up to this sheet's income.
 * </ol>
 */
final class SheetRows {
    final List<Row> rows = new ArrayList<>();
    final List<Line> lines = new ArrayList<>();

    /** The miners whose part is below their {@link SheetAccount#leastPart}, in the order of their rows. */
    final List<SheetAccount> overdrawn = new ArrayList<>();

    /** See {@link Proposal#unattributed}. */
    final long unattributed;

    /**
     * @param accounts in the order of their rows
     * @param income what this sheet divides, whereas {@code expected} includes the earlier sheets' income
     */
    SheetRows(List<SheetAccount> accounts, long income, Expected expected, boolean paysPerShare) {
        Map<String, Long> excess = accounts.stream()
                .filter(SheetAccount::isMiner)
                .collect(Collectors.toMap(SheetAccount::name, SheetAccount::excess));
        Proposal whole = Proposal.of(excess, expected, paysPerShare);
        unattributed = whole.unattributed();

        Map<String, Long> proposed = new HashMap<>();
        long unrecoverable = 0;
        for (SheetAccount account : accounts) {
            long difference =
                    get(whole.parts(), account.name()) - account.earlier().replaced();
            long part = account.isMiner() ? Math.max(difference, account.leastPart()) : difference;
            proposed.put(account.name(), part);
            unrecoverable += part - difference;
        }
        if (paysPerShare) {
            proposed.merge(PoolAccounts.RESERVE, -unrecoverable, Math::addExact);
        }
        proposed.merge(PoolAccounts.FEE, income - Proposal.sum(proposed), Math::addExact);

        accounts.forEach(account -> add(account, get(proposed, account.name())));
    }

    private void add(SheetAccount account, long proposed) {
        if (account.hasRow(proposed)) {
            Row row = account.row(proposed);
            rows.add(row);
            lines.add(account.line(proposed));
            if (account.isMiner() && row.part() < account.leastPart()) {
                overdrawn.add(account);
            }
        }
    }

    /**
     * Collects the amounts of each miner, in the order of their names, and then those of the pool's own accounts.
     *
     * @param adjustments see {@link PaidEarnings#adjustments}
     */
    static List<SheetAccount> accounts(
            RestoredLedger ledger,
            Map<String, Long> adjustments,
            SheetEdits edits,
            Map<String, Long> paid,
            Map<String, Long> alreadyPaid,
            Expected expected) {
        Map<String, Long> corrections = new HashMap<>(edits.corrections);
        corrections.put(PoolAccounts.FEE, -Proposal.sum(edits.corrections));
        SortedSet<String> miners = new TreeSet<>();
        List.of(ledger.restored, ledger.positions, ledger.proposed, ledger.edited, paid, corrections, expected.parts())
                .forEach(amounts -> miners.addAll(amounts.keySet()));
        miners.removeIf(PoolAccounts::contains);
        return Stream.concat(miners.stream(), PoolAccounts.ALL.stream())
                .map(name -> new SheetAccount(
                        name,
                        get(ledger.restored, name) + get(adjustments, name),
                        get(ledger.own, name) + get(adjustments, name),
                        get(paid, name),
                        get(corrections, name),
                        edits.parts.get(name),
                        new Earlier(
                                ledger.approvals > 0,
                                ledger.hasLateWork,
                                get(ledger.positions, name),
                                get(ledger.proposed, name),
                                get(ledger.edited, name),
                                get(alreadyPaid, name))))
                .toList();
    }

    /** Returns a sum over the rows of the miners, or over those of the pool's own accounts. */
    long sum(boolean ofMiners, ToLongFunction<Row> amount) {
        return rows.stream()
                .filter(row -> PoolAccounts.contains(row.account()) != ofMiners)
                .mapToLong(amount)
                .reduce(0, Math::addExact);
    }

    private static long get(Map<String, Long> amounts, String account) {
        return amounts.getOrDefault(account, 0L);
    }
}
