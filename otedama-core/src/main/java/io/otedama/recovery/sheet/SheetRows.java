package io.otedama.recovery.sheet;

import io.otedama.Reconciliation.Row;
import io.otedama.accounting.SheetApproval.Line;
import io.otedama.ledger.AccountTable;
import io.otedama.recovery.sheet.Proposal.Expected;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.ToLongFunction;

/**
 * The accounts of a sheet. The {@link Proposal} always divides all that the restore has lost, and a row gets the difference
 * from the earlier sheets' proposals. A later sheet can therefore take back an estimate once the real work has arrived, but
 * only from money that is from before the boundary. Real work also replaces the operator's earlier parts, which
 * other sheets leave alone. Amounts are in base units. Not modified after its construction.
 */
final class SheetRows {
    private final RestoredLedger ledger;
    private final SheetEdits edits;
    private final Map<String, Long> paid;
    private final Map<String, Long> alreadyPaid;
    private final Map<String, Long> corrections;
    private final Map<String, Long> proposed = new HashMap<>();

    final List<Row> rows = new ArrayList<>();
    final List<Line> lines = new ArrayList<>();

    /** See {@link Proposal#unattributed}. */
    final long unattributed;

    /**
     * @param alreadyPaid see {@link BookedIncome}. It counts like an excess that an earlier sheet has covered
     * @param income what this sheet divides, whereas {@code expected} includes the earlier sheets' income
     */
    SheetRows(
            RestoredLedger ledger,
            SheetEdits edits,
            Map<String, Long> paid,
            Map<String, Long> alreadyPaid,
            long income,
            Expected expected) {
        this.ledger = ledger;
        this.edits = edits;
        this.paid = paid;
        this.alreadyPaid = alreadyPaid;
        this.corrections = new HashMap<>(edits.corrections);
        corrections.put(PoolAccounts.FEE, -Proposal.sum(edits.corrections));

        SortedSet<String> miners = new TreeSet<>();
        List.of(ledger.restored, ledger.positions, ledger.proposed, ledger.edited, paid, corrections, expected.parts())
                .forEach(amounts -> miners.addAll(amounts.keySet()));
        miners.removeIf(SheetRows::isPoolAccount);
        Map<String, Long> excess = new HashMap<>();
        miners.forEach(miner -> excess.put(miner, Math.max(0, -position(miner))));
        Proposal proposal = Proposal.of(excess, expected, ledger.paysPerShare);
        this.unattributed = proposal.unattributed();

        long cannotBeTakenBack = 0;
        for (String miner : miners) {
            long change = changeOf(miner, proposal);
            proposed.put(miner, Math.max(change, leastPart(miner)));
            cannotBeTakenBack += Math.max(0, leastPart(miner) - change);
        }
        PoolAccounts.ALL.forEach(account -> proposed.put(account, changeOf(account, proposal)));
        if (ledger.paysPerShare) {
            proposed.merge(PoolAccounts.RESERVE, -cannotBeTakenBack, Math::addExact);
        }
        proposed.remove(PoolAccounts.FEE);
        proposed.put(PoolAccounts.FEE, income - Proposal.sum(proposed));

        miners.forEach(this::add);
        PoolAccounts.ALL.forEach(this::add);
    }

    /** Includes {@code pool:settled}, from which a withdrawal can be booked. */
    static boolean isPoolAccount(String account) {
        return PoolAccounts.ALL.contains(account) || account.equals(AccountTable.SETTLED);
    }

    private long position(String miner) {
        return ledger.position(miner) + get(corrections, miner) - get(paid, miner) - get(alreadyPaid, miner);
    }

    private long changeOf(String account, Proposal proposal) {
        return get(proposal.parts(), account) - replacedPart(account);
    }

    /** Returns what the earlier sheets gave an account of the amounts that this proposal replaces. */
    private long replacedPart(String account) {
        return get(ledger.proposed, account)
                + get(alreadyPaid, account)
                + (ledger.hasLateWork ? get(ledger.edited, account) : 0);
    }

    /** Returns the lowest part that overdraws neither a miner's row, nor its own balance before its transfers return. */
    long leastPart(String miner) {
        return Math.max(get(paid, miner) - get(ledger.restored, miner), -get(ledger.own, miner))
                - get(corrections, miner);
    }

    private void add(String account) {
        boolean isMiner = !isPoolAccount(account);
        long restored = get(ledger.restored, account);
        long correction = get(corrections, account);
        long proposal = get(proposed, account);
        long part = edits.parts.getOrDefault(account, proposal);
        long earlierExcess = Math.max(0, -get(ledger.positions, account)) + get(alreadyPaid, account);
        long debited = get(paid, account);
        boolean isAffected = debited != 0
                || correction != 0
                || proposal != 0
                || part != 0
                || get(ledger.edited, account) != 0
                || alreadyPaid.containsKey(account);
        if (isAffected || account.equals(PoolAccounts.FEE) || (restored != 0 && ledger.approvals == 0)) {
            rows.add(new Row(
                    account,
                    restored,
                    debited,
                    correction,
                    proposal,
                    part,
                    restored - debited + correction + part,
                    earlierExcess));
            long editedSoFar = part - proposal + (ledger.hasLateWork ? 0 : get(ledger.edited, account));
            lines.add(
                    account.equals(PoolAccounts.FEE)
                            ? new Line(account, part, correction, 0, 0, 0)
                            : new Line(
                                    account,
                                    part,
                                    correction,
                                    isMiner ? position(account) : 0,
                                    replacedPart(account) + proposal,
                                    editedSoFar));
        }
    }

    /** Returns a sum over the rows of the miners, or over those of the pool's own accounts. */
    long sum(boolean ofMiners, ToLongFunction<Row> amount) {
        return rows.stream()
                .filter(row -> isPoolAccount(row.account()) != ofMiners)
                .mapToLong(amount)
                .reduce(0, Math::addExact);
    }

    private static long get(Map<String, Long> amounts, String account) {
        return amounts.getOrDefault(account, 0L);
    }
}
