package io.otedama.engine;

import io.otedama.security.AddressRange;
import io.otedama.security.Guard;
import io.otedama.session.Worker;
import io.otedama.session.WorkerAddresses.Entry;
import io.otedama.session.WorkerTable;
import io.otedama.spi.PoolControl.WorkerAddress;
import io.otedama.spi.PoolControl.WorkerOrigin;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Tells the operator where a worker connects from, and what a ban of that address would do. Thread-safe. */
final class WorkerOrigins {
    private static final Comparator<WorkerAddress> BUSIEST_FIRST = Comparator.comparingInt(WorkerAddress::connections)
            .thenComparingLong(WorkerAddress::seenMillis)
            .reversed();

    private final WorkerTable workers;
    private final Guard guard;

    WorkerOrigins(WorkerTable workers, Guard guard) {
        this.workers = workers;
        this.guard = guard;
    }

    /** See {@link io.otedama.spi.PoolControl#origin}. */
    Optional<WorkerOrigin> of(String worker) {
        return workers.nameToFix(worker).map(this::collect);
    }

    private WorkerOrigin collect(String name) {
        List<Worker> all = workers.list();
        // A worker has one login for each set of merged-mining addresses.
        List<Worker> logins =
                all.stream().filter(worker -> worker.displayName().equals(name)).toList();
        Map<String, Entry> own = new HashMap<>();
        logins.forEach(login ->
                login.addresses().list().forEach(entry -> own.merge(entry.address(), entry, WorkerOrigins::sum)));
        Map<String, Set<String>> others = new HashMap<>();
        for (Worker worker : all) {
            for (Entry entry : worker.addresses().list()) {
                if (entry.connections() > 0
                        && own.containsKey(entry.address())
                        && !worker.displayName().equals(name)) {
                    others.computeIfAbsent(entry.address(), address -> new HashSet<>())
                            .add(worker.displayName());
                }
            }
        }
        return new WorkerOrigin(
                logins.stream()
                        .max(Comparator.comparingLong(
                                login -> login.statistics().lastShareMillis()))
                        .map(Worker::region)
                        .orElse(""),
                own.values().stream()
                        .flatMap(entry ->
                                describe(
                                        name,
                                        entry,
                                        others.getOrDefault(entry.address(), Set.of())
                                                .size())
                                        .stream())
                        .sorted(BUSIEST_FIRST)
                        .toList(),
                logins.stream()
                        .mapToInt(login -> login.addresses().unlistedConnections())
                        .sum());
    }

    private static Entry sum(Entry first, Entry second) {
        return new Entry(
                first.address(),
                first.connections() + second.connections(),
                Math.max(first.seenMillis(), second.seenMillis()));
    }

    /** Returns empty for the connection of a front end that reports no IP address. */
    private Optional<WorkerAddress> describe(String worker, Entry entry, int otherWorkers) {
        String text = entry.address().replaceFirst("%.*", ""); // A ban cannot name an IPv6 zone.
        try {
            InetAddress address =
                    InetAddress.getByAddress(AddressRange.parse(text).firstAddress());
            return Optional.of(new WorkerAddress(
                    text,
                    entry.connections(),
                    entry.seenMillis(),
                    otherWorkers,
                    guard.isBanned(address),
                    guard.isBannable(address),
                    guard.isBanned(address, worker)));
        } catch (IllegalArgumentException | UnknownHostException notAnAddress) {
            return Optional.empty();
        }
    }
}
