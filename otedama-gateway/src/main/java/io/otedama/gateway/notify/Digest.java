package io.otedama.gateway.notify;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.otedama.gateway.notify.Notification.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Any number of notifications of one kind, combined into a single message.
 *
 * @param newest the latest few of them, oldest first
 * @param accounts for changes of workers, their number by account
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record Digest(Kind kind, long count, List<Notification> newest, Map<String, Long> accounts) {
    /** The workers of further accounts are only counted. */
    static final int MAX_ACCOUNTS = 10_000;

    Digest {
        newest = List.copyOf(newest);
        accounts = Objects.requireNonNullElse(accounts, Map.of()); // An older version has not stored them.
    }

    Digest(Kind kind, long count, List<Notification> newest) {
        this(kind, count, newest, Map.of());
    }

    static Digest of(Notification notification) {
        return new Digest(notification.kind(), 1, List.of(notification));
    }

    Digest with(Notification notification) {
        List<Notification> all = new ArrayList<>(newest);
        all.add(notification);
        return new Digest(kind, count + 1, all.subList(Math.max(0, all.size() - kind.maxListed()), all.size()));
    }

    Digest withAccounts(Map<String, Long> workersByAccount) {
        return new Digest(kind, count, newest, Map.copyOf(workersByAccount));
    }

    /** Returns the notifications added since an earlier state of this digest. The count is 0 if there are none. */
    Digest since(Digest earlier) {
        long added = count - earlier.count;
        return new Digest(kind, added, newest.subList((int) Math.max(0, newest.size() - added), newest.size()));
    }

    String title() {
        if (count == newest.size() && newest.stream().allMatch(AccountNotifications::isCancellation)) {
            return count == 1 ? "payout address change cancelled" : count + " payout address changes cancelled";
        }
        return kind.title(count);
    }

    /** Returns the affected accounts, and one line for each notification that is kept in full. */
    String text() {
        return text(any -> true);
    }

    /** Returns the fullest text that a channel accepts. The accounts' names are the last to be left out. */
    String text(Predicate<String> fits) {
        String latest = latest(Integer.MAX_VALUE);
        if (accounts.isEmpty() || (count == newest.size() && fits.test(latest))) {
            return longest(latest.length(), this::latest, fits);
        }
        List<String> names = accounts.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed().thenComparing(Map.Entry::getKey))
                .map(Map.Entry::getKey)
                .toList();
        long unnamed =
                count - accounts.values().stream().mapToLong(Long::longValue).sum();
        String others = unnamed > 0 ? "\nother workers: " + unnamed : "";
        String counts =
                names.stream().map(name -> name + ": " + accounts.get(name)).collect(Collectors.joining("\n")) + others;
        return Stream.of(counts + "\n\n" + latest, counts)
                .filter(fits)
                .findFirst()
                .orElseGet(() -> longest(names.size(), kept -> listed(names, kept) + others, fits));
    }

    /** Limits each line by itself, so that a long one does not push out the next. */
    private String latest(int maxLineLength) {
        return newest.stream()
                .map(notification -> shortened(notification.text(), maxLineLength))
                .collect(Collectors.joining("\n", count > newest.size() ? "the latest:\n" : "", ""));
    }

    /** Never cuts within backticks: a command without its end may act on another coin or amount. */
    private static String shortened(String line, int maxLength) {
        if (line.codePointCount(0, line.length()) <= maxLength) {
            return line;
        }
        String kept = line.substring(0, line.offsetByCodePoints(0, maxLength));
        boolean endsInCommand = kept.chars().filter(c -> c == '`').count() % 2 == 1;
        return (endsInCommand ? kept.substring(0, kept.lastIndexOf('`')) : kept) + "…";
    }

    private static String listed(List<String> names, int kept) {
        String rest = kept == names.size() ? "" : " and " + (names.size() - kept) + " more; see the Operator page";
        return String.join(", ", names.subList(0, kept)) + rest;
    }

    /** Returns the text with the most parts that fits. */
    private static String longest(int parts, IntFunction<String> textOf, Predicate<String> fits) {
        int low = 0;
        int high = parts;
        for (int kept = parts; low < high; kept = (low + high + 1) >>> 1) {
            if (fits.test(textOf.apply(kept))) {
                low = kept;
            } else {
                high = kept - 1;
            }
        }
        return textOf.apply(low);
    }
}
