package io.otedama.gateway.remote;

import io.otedama.account.Logins;
import io.otedama.account.RegisteredAccount;
import io.otedama.gateway.view.KnownAccounts;
import io.otedama.spi.ReportStore;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Publishes the registered accounts for gateways on other hosts, which need them to keep names private and to verify
 * watcher links. The accounts are divided among several reports, so that one change rewrites only a small part of them.
 * Not thread-safe.
 */
final class AccountReports {
    static final int PARTS = 64;
    static final String INDEX_REPORT = "accounts";

    /**
     * Tells gateways which parts to read.
     *
     * @param run differs after each start of the pool, because a restored backup reuses revisions
     * @param revisions one for each part; 0 if it has no accounts, even if an earlier run has left a report for it
     */
    record Index(String run, Logins logins, List<Long> revisions) {}

    /** The accounts of one report. They include the hashes of watcher secrets, but no secrets. */
    record Part(List<RegisteredAccount> accounts) {}

    private final ReportStore store;
    private final String run = UUID.randomUUID().toString();

    /** The sum of the versions in each published part. Accounts are never removed, so it grows with every change. */
    private long[] revisions = new long[PARTS];

    private boolean isPublished;

    AccountReports(ReportStore store) {
        this.store = store;
    }

    static int partOf(String account) {
        return Math.floorMod(account.hashCode(), PARTS);
    }

    static String reportName(int part) {
        return "accounts-" + part;
    }

    /** Publishes the parts that have changed, and then the index that refers to them. */
    void publish(KnownAccounts known) {
        if (!known.isKnown()) {
            return;
        }
        long[] current = new long[PARTS];
        known.directory().all().forEach(account -> current[partOf(account.name())] += account.version());
        if (isPublished && Arrays.equals(current, revisions)) {
            return;
        }
        known.directory().all().stream()
                .filter(account -> current[partOf(account.name())] != revisions[partOf(account.name())])
                .collect(Collectors.groupingBy(account -> partOf(account.name())))
                .forEach((part, accounts) -> store.report(reportName(part), ReportFormat.write(new Part(accounts))));
        Index index =
                new Index(run, known.logins(), Arrays.stream(current).boxed().toList());
        store.report(INDEX_REPORT, ReportFormat.write(index));
        revisions = current;
        isPublished = true;
    }
}
