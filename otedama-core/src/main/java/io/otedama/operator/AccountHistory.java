package io.otedama.operator;

import io.otedama.account.Account;
import io.otedama.account.RegisteredAccount;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.Customers;
import io.otedama.activity.ActivityLog;
import io.otedama.activity.Actor;
import io.otedama.spi.AccountRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.RecordType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The changes of customer accounts. Each journal record names its author and its predecessor, so the history needs no index,
 * and follows the journal through failovers and restores. Use an instance for one request, on the thread that created it.
 */
public final class AccountHistory {
    private final CoinLedger ledger;
    private final Customers customers;
    private final boolean isRecorded;
    private final Actor author;
    private final String activity;

    /**
     * One version of an account.
     *
     * @param sequence its journal record
     */
    public record Entry(
            long sequence,
            long epochMillis,
            long version,
            AccountRecord.Origin origin,
            List<SettingChange> differences) {
        /** Returns the account's name and the differences in one line. */
        public String summary() {
            return summarize(origin.previous().name(), differences);
        }
    }

    AccountHistory(CoinLedger ledger) {
        this.ledger = ledger;
        this.customers = ledger.gate().ask(Accounting::customers);
        this.isRecorded = ledger.gate().ask(Accounting::supportsHosting);
        Optional<ActivityLog.Recording> recording = ActivityLog.current();
        this.author = recording.map(ActivityLog.Recording::actor).orElse(new Actor(Actor.Kind.JAVA, "", ""));
        this.activity = recording.map(ActivityLog.Recording::id).orElse("");
    }

    /** Returns the origin of a version that is about to be written; null if the journal's format has none. */
    AccountRecord.@Nullable Origin originOf(RegisteredAccount next) {
        return isRecorded
                ? new AccountRecord.Origin(
                        author.kind().name(),
                        author.id(),
                        author.name(),
                        activity,
                        customers.lastRecord(next.name()),
                        replacedBy(next))
                : null;
    }

    /** Describes what a version that is about to be written changes. */
    String describe(RegisteredAccount next) {
        return summarize(
                next.name(),
                AccountDetails.between(replacedBy(next), next, ledger.clock().epochMillis()));
    }

    private RegisteredAccount replacedBy(RegisteredAccount next) {
        RegisteredAccount stored = customers.find(next.name());
        return stored != null
                ? stored
                : new RegisteredAccount(Account.named(next.name()), next.isAddress(), Map.of(), "");
    }

    private static String summarize(String name, List<SettingChange> differences) {
        return differences.stream()
                .map(difference -> difference.setting() + " " + difference.before() + " → " + difference.after())
                .collect(Collectors.joining(", ", name + ": ", ""));
    }

    /** Returns an account's latest changes, newest first. Blocks on the journal. */
    public List<Entry> latest(String name, int limit) {
        return from(name, customers.lastRecord(name), limit);
    }

    /** Returns the change in this journal record and those before it; none if that is no record of the account. */
    public List<Entry> from(String name, long sequence, int limit) {
        return Stream.iterate(
                        read(name, sequence),
                        Optional::isPresent,
                        later ->
                                later.flatMap(entry -> read(name, entry.origin().previousSequence())))
                .limit(limit)
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Entry> read(String name, long sequence) {
        JournalSource journal = ledger.gate().journal();
        if (sequence < journal.firstSequence() || sequence > customers.lastRecord(name)) {
            return Optional.empty();
        }
        try (JournalCursor cursor = journal.readWithoutShares(sequence)) {
            if (!cursor.next() || cursor.record().type() != RecordType.ACCOUNT) {
                return Optional.empty();
            }
            AccountRecord record = AccountRecord.of(cursor.record());
            RegisteredAccount account = record.account();
            return record.origin()
                    .filter(origin -> account.name().equals(name))
                    .map(origin -> new Entry(
                            record.sequence(),
                            record.epochMillis(),
                            account.version(),
                            origin,
                            AccountDetails.between(origin.previous(), account, record.epochMillis())));
        }
    }
}
