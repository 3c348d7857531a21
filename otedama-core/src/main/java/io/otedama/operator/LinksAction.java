package io.otedama.operator;

import io.otedama.account.RegisteredAccount;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.Customers;
import io.otedama.accounting.RestoreHistory;
import io.otedama.activity.Details;
import io.otedama.chain.Network;
import io.otedama.ledger.HistoryGap;
import io.otedama.operation.Operation;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Issues or revokes links of named accounts. Run it on the primary coin's ledger.
 *
 * @param hashes by account: the {@link WatcherAction#hash} of the new secret, or empty to revoke the link
 * @param replace false to leave out the accounts that have such a link
 */
public record LinksAction(LinkKind kind, Map<String, String> hashes, boolean replace)
        implements OperatorAction<LinksAction.Report> {
    /**
     * @param changed the accounts whose link changes
     * @param revoked how many links stop working
     * @param cancelledRequests how many address requests end with those links
     */
    public record Report(List<String> changed, int revoked, int cancelledRequests) {}

    /** Returns the action that revokes these accounts' links. */
    public static LinksAction revoking(LinkKind kind, List<String> names) {
        Map<String, String> hashes = new TreeMap<>();
        names.forEach(name -> hashes.put(name, ""));
        return new LinksAction(kind, hashes, true);
    }

    @Override
    public Operation operation() {
        return Operation.ACCOUNT_LINKS;
    }

    @Override
    public String describeArguments(Network chain) {
        return new Details()
                .add("kind", kind.name().toLowerCase(Locale.ROOT))
                .flag(issues() ? "replace" : "revoke", replace)
                .add("accounts", Details.list(hashes.keySet(), Function.identity()))
                .toString();
    }

    @Override
    public Report preview(CoinLedger ledger) {
        return report(ledger.customers(), plan(ledger));
    }

    @Override
    public Report apply(CoinLedger ledger) {
        List<AccountOutcome> plan = plan(ledger);
        Report report = report(ledger.customers(), plan);
        AccountChanges.write(ledger, plan);
        return report;
    }

    /** A repetition cannot show the secrets of an attempt that failed late, so none are issued while the backup is behind. */
    @Override
    public boolean countsEachTime() {
        return issues();
    }

    private boolean issues() {
        return !hashes.values().stream().allMatch(String::isEmpty);
    }

    private List<AccountOutcome> plan(CoinLedger ledger) {
        if (kind == LinkKind.OWNER && issues()) {
            var unused = ledger.accountScope().requireSelfService();
            JournalFormat.require(ledger.gate().ask(Accounting::supportsHosting), "owner's links");
        }
        Customers customers = ledger.customers();
        AccountChanges rules = new AccountChanges(ledger, List.of());
        // What was pending in a backup may have been cancelled in the lost period, although its delay has ended by now.
        long pendingAtMillis = ledger.accountScope().isSuspendedAfterRestore()
                ? backupMillis(ledger)
                : ledger.delayTime().earliestMillis();
        List<AccountOutcome> plan = new ArrayList<>();
        hashes.forEach((name, hash) -> {
            RegisteredAccount stored = CoinLedger.namedAccount(customers, name);
            String oldHash = kind.hashOf(stored);
            if (!oldHash.equals(hash) && (replace || oldHash.isEmpty())) {
                plan.add(
                        kind == LinkKind.OWNER
                                ? rules.withOwnerLink(stored, hash, pendingAtMillis)
                                : new AccountOutcome(
                                        rules.withSameSettings(stored, hash, stored.addressChanges()),
                                        true,
                                        List.of()));
            }
        });
        return plan;
    }

    /** Returns when the restored journal ended. The ledger knows that only once the pool has started on it. */
    private static long backupMillis(CoinLedger ledger) {
        JournalSource journal = ledger.gate().journal();
        RestoreHistory restores = ledger.gate().ask(Accounting::restores);
        long opened = ledger.gate().ask(accounting -> accounting.restores().openedSequence());
        if (journal.restoredSequence() >= Math.max(opened, journal.firstSequence())) {
            try (JournalCursor cursor = journal.readFrom(journal.restoredSequence())) {
                if (cursor.next()) {
                    return cursor.record().epochMillis();
                }
            }
        }
        List<HistoryGap> gaps = restores.gaps();
        return gaps.isEmpty()
                ? ledger.clock().epochMillis()
                : gaps.get(gaps.size() - 1).fromMillis();
    }

    private Report report(Customers customers, List<AccountOutcome> plan) {
        List<String> names =
                plan.stream().map(outcome -> outcome.account().name()).toList();
        long revoked = names.stream()
                .filter(name ->
                        !kind.hashOf(CoinLedger.namedAccount(customers, name)).isEmpty())
                .count();
        return new Report(
                names,
                (int) revoked,
                plan.stream().mapToInt(outcome -> outcome.changedPayTo().size()).sum());
    }
}
