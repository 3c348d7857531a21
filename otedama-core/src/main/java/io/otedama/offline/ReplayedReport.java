package io.otedama.offline;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.MergedJournal;
import io.otedama.coin.OfflineReplay;
import io.otedama.history.UptimeRows;
import io.otedama.ledger.Bucket;
import io.otedama.spi.AccountSums;
import io.otedama.spi.EntryEvent;
import io.otedama.spi.EntryKind;
import io.otedama.spi.JournalSource;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.PeriodReport;
import io.otedama.spi.RecordView;
import io.otedama.spi.StoredEntry;
import io.otedama.spi.StoredUptime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Builds a {@link PeriodReport} by replaying a journal, without a query store. */
public final class ReplayedReport implements OfflineReplay.Observer {
    private static final long DAY_MILLIS = TimeUnit.DAYS.toMillis(1);

    private final long fromMillis;
    private final long toMillis;
    private final boolean isMerged;
    private final UptimeRows uptime = new UptimeRows();
    private final Map<String, AccountSums> within = new HashMap<>();
    private final Map<String, AccountSums> later = new HashMap<>();
    private final Set<String> payoutAddresses = new HashSet<>();

    /** The time after which the replay has every record; null before the first. */
    private @Nullable Long knownAfterMillis;

    private ReplayedReport(long fromMillis, long toMillis, boolean isMerged) {
        this.isMerged = isMerged;
        this.fromMillis = fromMillis;
        this.toMillis = toMillis;
    }

    /** @param snapshots used if the oldest records were pruned; null if there are none */
    public static PeriodReport of(
            JournalSource journal,
            @Nullable LedgerStore snapshots,
            long fromMillis,
            long toMillis,
            LongConsumer progress) {
        ReplayedReport report = new ReplayedReport(fromMillis, toMillis, journal instanceof MergedJournal);
        try (Accounting accounting = new OfflineReplay(journal, snapshots, progress, note -> {}).observe(report)) {
            List<PeriodReport.Row> rows = accounting.accounts().names().stream()
                    .sorted()
                    .flatMap(name -> report.row(name, accounting).stream())
                    .toList();
            return new PeriodReport(fromMillis, toMillis, report.knows(0), rows);
        }
    }

    @Override
    public void afterRecord(Accounting accounting, RecordView record, List<StoredEntry> entries) {
        if (knownAfterMillis == null) {
            knownAfterMillis = record.sequence() == 1 ? Long.MIN_VALUE : record.epochMillis();
        }
        entries.forEach(this::add);
        uptime.apply(record, accounting);
        for (StoredUptime row : uptime.take(accounting)) {
            long start = row.day() * DAY_MILLIS;
            if (knowsWorkers() && Math.max(start, fromMillis) < Math.min(start + DAY_MILLIS, toMillis)) {
                sums(within, row.account()).add(row);
            }
        }
    }

    /** A snapshot names the dead workers, at most a day late. That of a merged coin does not. */
    private boolean knowsWorkers() {
        return isMerged ? Objects.equals(knownAfterMillis, Long.MIN_VALUE) : knows(DAY_MILLIS);
    }

    /** Returns whether the replay covers the period and this long before it. */
    private boolean knows(long leadMillis) {
        return knownAfterMillis != null && knownAfterMillis + leadMillis < fromMillis;
    }

    private void add(StoredEntry entry) {
        EntryEvent event = entry.event();
        if (event.kind() == EntryKind.TRANSFER_IN) {
            payoutAddresses.addAll(entry.amounts().keySet());
        }
        if (event.epochMillis() >= fromMillis) {
            Map<String, AccountSums> period = event.epochMillis() < toMillis ? within : later;
            entry.amounts()
                    .forEach((name, amount) -> sums(period, name)
                            .add(event.kind(), amount, entry.fees().get(name)));
        }
    }

    private static AccountSums sums(Map<String, AccountSums> period, String account) {
        return period.computeIfAbsent(account, key -> new AccountSums());
    }

    private Optional<PeriodReport.Row> row(String name, Accounting accounting) {
        int account = accounting.accounts().find(name);
        long balance = accounting.ledger().balance(account, Bucket.PAYABLE)
                + accounting.ledger().balance(account, Bucket.PAYING);
        return sums(within, name)
                .toRow(
                        name,
                        accounting.accounts().isMiner(account),
                        accounting.customers().isRegisteredName(name),
                        payoutAddresses.contains(name),
                        balance - sums(later, name).change());
    }
}
