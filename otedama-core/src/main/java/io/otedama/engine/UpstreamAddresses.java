package io.otedama.engine;

import static io.otedama.operation.Operation.LEDGER_EARNINGS;
import static java.util.function.Predicate.not;

import io.otedama.EarningsReport;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.Earnings;
import io.otedama.accounting.EarningsAccount;
import io.otedama.accounting.EarningsAccounts;
import io.otedama.internal.Log;
import io.otedama.operation.Reload;
import io.otedama.spi.EarningsRecord;
import io.otedama.upstream.WorkSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Compares each upstream's {@code paysTo} with the ledger at a start, and decides whether its earnings account moves. */
final class UpstreamAddresses {
    /** What to do about unsettled work at an address that has left the settings. */
    static final String REJOIN_ADVICE =
            "If an upstream has moved from that address, enter it as that upstream's formerPaysTo, and "
                    + Reload.advice() + ": the work follows.";

    private static final Log LOG = Log.of(UpstreamAddresses.class);

    private final Map<String, String> settings = new HashMap<>();
    private final List<String> removed;
    private final List<String> added;

    /** The addresses that an upstream leaves at this start. */
    private final Set<String> vacated = new HashSet<>();

    /** @param previous the addresses of the previous start */
    UpstreamAddresses(Map<String, String> addressByName, Set<String> previous) {
        addressByName.forEach((name, address) -> settings.put(name.toLowerCase(Locale.ROOT), address));
        removed = previous.stream().filter(not(settings::containsValue)).toList();
        added = settings.values().stream()
                .filter(not(previous::contains))
                .distinct()
                .toList();
    }

    /** Orders the upstreams so that each leaves its address before another takes it. Call first, on the ledger's thread. */
    List<WorkSource> inOrderOfMoves(List<WorkSource> sources, EarningsAccounts accounts) {
        Map<String, String> leaving = new HashMap<>();
        settings.forEach((name, address) -> accounts.ofUpstream(name)
                .map(EarningsAccount::address)
                .filter(not(address::equals))
                .ifPresent(former -> leaving.put(name, former)));
        vacated.addAll(leaving.values());
        List<WorkSource> waiting = new ArrayList<>(sources);
        List<WorkSource> ordered = new ArrayList<>();
        while (!waiting.isEmpty()) {
            WorkSource next = waiting.stream()
                    .filter(source -> !leaving.containsValue(settings.get(keyOf(source))))
                    .findFirst()
                    .orElse(waiting.get(0));
            waiting.remove(next);
            leaving.remove(keyOf(next));
            ordered.add(next);
        }
        return ordered;
    }

    private static String keyOf(WorkSource source) {
        return source.name().toLowerCase(Locale.ROOT);
    }

    /**
     * Returns the record that joins the account at an upstream's {@code formerPaysTo} to its own, unless that has been done. Call on the
     * ledger's thread, once every upstream has its account.
     */
    Optional<EarningsRecord> rejoin(EarningsRecord record, WorkSource source, String former, Earnings earnings) {
        EarningsAccounts accounts = earnings.index();
        if (accounts.canJoin(former) && !settings.containsValue(former)) {
            LOG.info(
                    "The unsettled work at {} has moved to {}, the paysTo of upstream {}",
                    former,
                    record.address(),
                    source.name());
            return Optional.of(record.forUpstream(keyOf(source), former));
        }
        if (!earnings.addresses().contains(former)
                || !accounts.get(former).address().equals(record.address())) {
            LOG.warn(
                    "The formerPaysTo of upstream {} has no effect. It must be an address that {} lists and that no upstream has"
                            + " as its paysTo. In a cluster, upgrade every node first",
                    source.name(),
                    LEDGER_EARNINGS.command());
        }
        return Optional.empty();
    }

    /** Returns the record to journal for an upstream, and logs a change of its address. Call on the ledger's thread. */
    EarningsRecord complete(EarningsRecord record, String name, Accounting accounting) {
        if (!accounting.tracksRoutine()) {
            return record;
        }
        String upstream = name.toLowerCase(Locale.ROOT);
        EarningsAccounts accounts = accounting.earnings().index();
        Optional<String> named = accounts.ofUpstream(upstream).map(EarningsAccount::address);
        boolean replacesUnnamed = named.isEmpty() && replacesUnnamed(record.address(), accounting.earnings());
        String former = replacesUnnamed ? removed.get(0) : named.orElse(record.address());
        boolean hasOthersWork = vacated.contains(record.address()) && accounts.isCurrent(record.address());
        if (replacesUnnamed || (!hasOthersWork && accounts.canFollow(upstream, settings))) {
            vacated.remove(former);
            LOG.info(
                    "Upstream {} now pays to {}, and its unsettled work has moved there. A payment to {} still counts if that"
                            + " address is in the pool's wallet; otherwise forward it to the new address",
                    name,
                    record.address(),
                    former);
            return record.forUpstream(upstream, former);
        }
        if (!former.equals(record.address())) {
            LOG.warn(
                    "Upstream {} now pays to {}, but its unsettled work stays with {}, because another upstream has used that"
                            + " address. Have it pay that work there; {} lists the days",
                    name,
                    record.address(),
                    former,
                    LEDGER_EARNINGS.command());
        }
        return record.forUpstream(upstream, "");
    }

    /** Earlier releases recorded no names, so only a single change of address shows which account an upstream had. */
    private boolean replacesUnnamed(String address, Earnings earnings) {
        return added.equals(List.of(address))
                && removed.size() == 1
                && !earnings.index().isNamed(removed.get(0))
                && !earnings.addresses().contains(address);
    }

    /** Describes the unsettled work at addresses that have left the settings, if there is any. */
    Optional<String> workLeftBehind(EarningsReport report) {
        return report.accounts().stream()
                .filter(account -> !settings.containsValue(account.address())
                        && !account.unsettledDays().isEmpty())
                .map(EarningsReport.Account::address)
                .reduce((first, second) -> first + ", " + second)
                .map(addresses -> "unsettled work remains at " + addresses + ", which no upstream has as its paysTo");
    }

    /** Call once every record is journaled. */
    void warnOfWorkLeftBehind(EarningsReport report) {
        if (!added.isEmpty()) {
            workLeftBehind(report)
                    .ifPresent(work -> LOG.warn(
                            "A paysTo is new, and {}. {} In a cluster, upgrade every node first", work, REJOIN_ADVICE));
        }
    }
}
