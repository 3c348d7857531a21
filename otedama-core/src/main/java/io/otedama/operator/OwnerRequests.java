package io.otedama.operator;

import io.otedama.account.RegisteredAccount;
import io.otedama.accounting.Accounting;
import io.otedama.internal.Log;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import java.util.List;

/** Cancels owners' pending address requests once self-service is off, because an owner can then no longer cancel a thief's. */
final class OwnerRequests {
    private static final Log LOG = Log.of(OwnerRequests.class);

    private OwnerRequests() {}

    /** @param lastSequence the last record before this start */
    static void cancelPending(CoinLedger ledger, long lastSequence) {
        List<RegisteredAccount> requesting = ledger.gate().ask(Accounting::customers).all().stream()
                .filter(account -> !account.owner().requests().isEmpty())
                .toList();
        if (requesting.isEmpty()) {
            return;
        }
        AccountChanges rules = new AccountChanges(ledger, List.of());
        long stoppedMillis = Math.min(rules.nowMillis(), timeOf(ledger.gate().journal(), lastSequence));
        List<AccountOutcome> cancelled = requesting.stream()
                .map(account -> rules.withoutRequests(account, stoppedMillis))
                .filter(outcome -> !outcome.changedPayTo().isEmpty())
                .toList();
        AccountChanges.write(ledger, cancelled);
        cancelled.forEach(outcome -> LOG.info(
                "Cancelled the address request of {} for {}, because accounts.selfService is off",
                outcome.account().name(),
                String.join(", ", outcome.changedPayTo())));
    }

    private static long timeOf(JournalSource journal, long sequence) {
        try (JournalCursor cursor = journal.readFrom(Math.max(sequence, journal.firstSequence()))) {
            return cursor.next() ? cursor.record().epochMillis() : Long.MAX_VALUE;
        }
    }
}
