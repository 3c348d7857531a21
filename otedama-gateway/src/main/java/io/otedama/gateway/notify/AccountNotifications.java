package io.otedama.gateway.notify;

import io.otedama.account.AddressChange;
import io.otedama.account.Payout;
import io.otedama.account.RegisteredAccount;
import io.otedama.event.PoolEvent;
import io.otedama.gateway.notify.Notification.Kind;
import io.otedama.security.TypedNames;
import io.otedama.spi.AccountRecord;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds the notifications about customer accounts and their workers. */
final class AccountNotifications {
    private static final String CANCELLED = "cancelled";

    private AccountNotifications() {}

    static boolean isCancellation(Notification notification) {
        return notification.facts().containsKey(CANCELLED);
    }

    /** Returns one notification for each coin whose payout addresses this record changes. */
    static List<Notification> addressChanges(AccountRecord record) {
        RegisteredAccount account = record.account();
        return record.changedPayTo().stream()
                .map(ticker -> addressChange(record, account, ticker))
                .toList();
    }

    private static Notification addressChange(AccountRecord record, RegisteredAccount account, String ticker) {
        List<String> addresses = account.settings().payout(ticker).payTo().stream()
                .map(Payout.Part::address)
                .toList();
        Optional<AddressChange> delay = account.pendingChange(ticker, record.epochMillis());
        Instant effective =
                Instant.ofEpochMilli(delay.map(AddressChange::effectiveMillis).orElse(record.epochMillis()));
        String text = "the " + ticker + " payout addresses of " + account.name()
                + (addresses.isEmpty() ? " were removed" : " changed to " + String.join(", ", addresses))
                + (delay.isEmpty()
                        ? ", effective immediately"
                        : ". Payouts are suspended until " + effective
                                + "; if the customer did not ask for this, restore the previous addresses before then");
        Map<String, Object> facts = new HashMap<>(Map.of(
                "record",
                record.sequence(),
                "account",
                account.name(),
                "version",
                account.version(),
                "ticker",
                ticker,
                "addresses",
                addresses,
                "effective",
                effective.toString()));
        if (record.cancelsChange(ticker)) {
            facts.put(CANCELLED, true);
            text = "the pending change of the " + ticker + " payout addresses of " + account.name() + " was cancelled. "
                    + (addresses.isEmpty()
                            ? "The account still has none"
                            : "Payouts still go to " + String.join(", ", addresses));
        }
        return new Notification(Kind.ADDRESS_CHANGED, record.epochMillis(), text, facts);
    }

    static Notification of(PoolEvent.WorkerSilent event) {
        return ofWorker(Kind.WORKER_SILENT, event, " has stopped sending shares", event.lastShareMillis());
    }

    static Notification of(PoolEvent.WorkerResumed event) {
        return ofWorker(Kind.WORKER_RESUMED, event, " is sending shares again", event.silentSinceMillis());
    }

    private static Notification ofWorker(Kind kind, PoolEvent.WorkerEvent event, String predicate, long sinceMillis) {
        Map<String, Object> facts = Map.of(
                "worker",
                event.worker(),
                "account",
                event.account(),
                "silentSince",
                Instant.ofEpochMilli(sinceMillis).toString());
        return new Notification(kind, event.epochMillis(), TypedNames.ofLogin(event.worker()) + predicate, facts);
    }
}
