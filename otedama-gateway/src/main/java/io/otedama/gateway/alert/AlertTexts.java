package io.otedama.gateway.alert;

import io.otedama.account.Payout;
import io.otedama.account.RegisteredAccount;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.security.TypedNames;
import io.otedama.spi.TransferRecord;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The plain text of the messages to customers. */
final class AlertTexts {
    /** Telegram accepts 4,096 characters, including the title, the advice and the signature. */
    private static final int MAX_LINES_CHARS = 3_200;

    /** How many changes of workers an undelivered message remembers, so that it can show the latest of each. */
    static final int MAX_WORKERS = 5_000;

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final String IF_STOLEN =
            "If you did not ask for this, contact the pool's operator at once: somebody else may have your link.";

    private AlertTexts() {}

    static String subscription(String account, String code) {
        return "Your code is " + code + ". Enter it within an hour to get alerts for the mining account " + account
                + ".\n\nIf you did not ask for this, ignore this message.";
    }

    static String erasure(String account, String code) {
        return "Your code is " + code + ". Enter it within an hour to stop all alerts for the mining account " + account
                + " and erase this contact. Never pass it on.\n\n" + IF_STOLEN;
    }

    private static String addresses(RegisteredAccount account, String ticker) {
        List<Payout.Part> parts = account.settings().payout(ticker).payTo();
        return parts.isEmpty()
                ? "no address"
                : parts.stream()
                        .map(part -> parts.size() == 1
                                ? part.address()
                                : part.address() + " (" + BigDecimal.valueOf(part.basisPoints(), 2) + "%)")
                        .collect(Collectors.joining(", "));
    }

    static String cancellation(RegisteredAccount account, String ticker, long atMillis) {
        return ticker + " payouts still go to " + addresses(account, ticker) + ". The pending change was cancelled at "
                + time(atMillis) + ".";
    }

    static String addressChange(RegisteredAccount account, String ticker, long atMillis) {
        String addresses = addresses(account, ticker);
        return ticker + " payouts "
                + account.pendingChange(ticker, atMillis)
                        .map(change -> "will go to " + addresses + " from " + time(change.effectiveMillis())
                                + ", or once the operator approves.")
                        .orElse("go to " + addresses + " as of " + time(atMillis) + ". No " + ticker
                                + " change is pending.");
    }

    static String payout(TransferRecord transfer, Network coin) {
        return time(transfer.epochMillis()) + ": " + CoinUnit.of(coin).format(transfer.total()) + " "
                + CoinUnit.symbolOf(coin) + " to "
                + String.join(", ", transfer.amounts().keySet());
    }

    static String worker(WorkerChange change) {
        String prefix = change.account() + ".";
        String name = change.worker().startsWith(prefix) ? change.worker().substring(prefix.length()) : change.worker();
        return TypedNames.ofWorker(name) + ": "
                + (change.type() == WorkerChange.Transition.OFFLINE
                        ? "last share at " + time(change.sinceMillis())
                        : change.type().words() + " since " + time(change.sinceMillis()) + change.hashrateRemark());
    }

    /** Returns the lines that an undelivered message keeps. */
    static List<String> kept(Topic topic, List<String> lines) {
        return switch (topic) {
            case ADDRESS -> latestOfEachCoin(lines);
            case WORKERS -> List.copyOf(lines.subList(Math.max(0, lines.size() - MAX_WORKERS), lines.size()));
            case PAYOUTS -> latest(lines);
        };
    }

    /** Drops superseded changes first, so that a thief cannot bury a request under others in a second coin. */
    private static List<String> latestOfEachCoin(List<String> changes) {
        List<String> kept = new ArrayList<>(changes);
        int oldest = 0;
        while (oldest < kept.size() && latest(kept).size() < kept.size()) {
            String ticker = tickerOf(kept.get(oldest));
            if (kept.stream().skip(oldest + 1L).map(AlertTexts::tickerOf).anyMatch(ticker::equals)) {
                kept.remove(oldest);
            } else {
                oldest++;
            }
        }
        return latest(kept);
    }

    private static String tickerOf(String addressChange) {
        return addressChange.split(" ", 2)[0];
    }

    /** Returns the latest of these lines that fit into a message. */
    private static List<String> latest(List<String> lines) {
        int first = lines.size();
        int chars = 0;
        while (first > 0 && chars + lines.get(first - 1).length() < MAX_LINES_CHARS) {
            chars += lines.get(--first).length() + 1;
        }
        return List.copyOf(lines.subList(first, lines.size()));
    }

    static String title(AlertQueue.Message alert) {
        long count = alert.count();
        return switch (alert.to().topic()) {
            case ADDRESS -> count == 1 ? "check your payout address" : count + " changes of your payout address";
            case WORKERS -> new WorkerLines(alert).title();
            case PAYOUTS -> count == 1 ? "payout started" : count + " payouts started";
        };
    }

    static String message(AlertQueue.Message alert) {
        if (alert.to().topic() != Topic.WORKERS) {
            return message(alert.to().topic(), alert.count(), alert.lines());
        }
        WorkerLines workers = new WorkerLines(alert);
        return message(Topic.WORKERS, workers.count(), workers.texts());
    }

    private static String message(Topic topic, long count, List<String> kept) {
        List<String> lines = latest(kept);
        String advice = switch (topic) {
            case ADDRESS -> IF_STOLEN + " You can cancel a pending request on your account's page.";
            case WORKERS -> "Your account's page shows the current state of each worker.";
            case PAYOUTS -> "Your account's page shows the transaction and its network fee once it is sent.";
        };
        return (count > lines.size() ? "The latest " + lines.size() + " of " + count + ":\n" : "")
                + String.join("\n", lines) + "\n\n" + advice;
    }

    private static String time(long epochMillis) {
        return TIME.format(Instant.ofEpochMilli(epochMillis));
    }
}
