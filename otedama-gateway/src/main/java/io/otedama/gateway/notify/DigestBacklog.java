package io.otedama.gateway.notify;

import io.otedama.gateway.notify.Notification.Kind;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** A backlog that combines all notifications of one kind into a single {@link Digest}, and so never overflows. */
final class DigestBacklog implements Backlog {
    private final Map<Kind, Digest> digests = new EnumMap<>(Kind.class);

    /** Kept outside the immutable digest, which would copy it for each worker of a mass outage. */
    private final Map<Kind, Map<String, Long>> workersByAccount = new EnumMap<>(Kind.class);

    DigestBacklog(List<Digest> saved) {
        saved.forEach(digest -> digests.put(digest.kind(), digest));
        saved.forEach(digest -> accountsOf(digest.kind()).putAll(digest.accounts()));
    }

    @Override
    public void add(Notification notification) {
        digests.merge(notification.kind(), Digest.of(notification), (old, first) -> old.with(notification));
        Map<String, Long> accounts = accountsOf(notification.kind());
        if (notification.kind().isWorkerChange()
                && notification.facts().get("account") instanceof String account
                && (accounts.size() < Digest.MAX_ACCOUNTS || accounts.containsKey(account))) {
            accounts.merge(account, 1L, Long::sum);
        }
    }

    private Map<String, Long> accountsOf(Kind kind) {
        return workersByAccount.computeIfAbsent(kind, first -> new HashMap<>());
    }

    private Digest complete(Digest digest) {
        return digest.withAccounts(accountsOf(digest.kind()));
    }

    @Override
    public Optional<Digest> next(Predicate<Kind> isDue) {
        return digests.values().stream()
                .filter(digest -> isDue.test(digest.kind()))
                .min(Comparator.comparingLong(DigestBacklog::orderMillis))
                .map(this::complete);
    }

    /** After a delay, the last message about a worker must be the one with its latest change. */
    private static long orderMillis(Digest digest) {
        return digest.newest()
                .get(digest.kind().isWorkerChange() ? digest.newest().size() - 1 : 0)
                .epochMillis();
    }

    @Override
    public void remove(Digest message) {
        digests.computeIfPresent(
                message.kind(), (kind, current) -> current.count() == message.count() ? null : current.since(message));
        message.accounts()
                .forEach((account, sent) -> accountsOf(message.kind())
                        .computeIfPresent(account, (name, all) -> all > sent ? Long.valueOf(all - sent) : null));
    }

    @Override
    public Duration interval(Kind kind) {
        return kind.batchInterval(TargetQueue.BATCH_INTERVAL);
    }

    @Override
    public long overflowed() {
        return 0;
    }

    @Override
    public List<Digest> content() {
        return digests.values().stream().map(this::complete).toList();
    }
}
