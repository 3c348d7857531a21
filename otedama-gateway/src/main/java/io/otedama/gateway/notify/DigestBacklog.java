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
    private final Map<String, Long> offlineByAccount = new HashMap<>();

    DigestBacklog(List<Digest> saved) {
        saved.forEach(digest -> digests.put(digest.kind(), digest));
        saved.forEach(digest -> offlineByAccount.putAll(digest.accounts()));
    }

    @Override
    public void add(Notification notification) {
        digests.merge(notification.kind(), Digest.of(notification), (old, first) -> old.with(notification));
        if (notification.kind() == Kind.WORKER_SILENT
                && notification.facts().get("account") instanceof String account
                && (offlineByAccount.size() < Digest.MAX_ACCOUNTS || offlineByAccount.containsKey(account))) {
            offlineByAccount.merge(account, 1L, Long::sum);
        }
    }

    private Digest complete(Digest digest) {
        return digest.kind() == Kind.WORKER_SILENT ? digest.withAccounts(offlineByAccount) : digest;
    }

    @Override
    public Optional<Digest> next(Predicate<Kind> isDue) {
        return digests.values().stream()
                .filter(digest -> isDue.test(digest.kind()))
                .min(Comparator.comparingLong(digest -> digest.newest().get(0).epochMillis()))
                .map(this::complete);
    }

    @Override
    public void remove(Digest message) {
        digests.computeIfPresent(
                message.kind(), (kind, current) -> current.count() == message.count() ? null : current.since(message));
        message.accounts()
                .forEach((account, sent) -> offlineByAccount.computeIfPresent(
                        account, (name, all) -> all > sent ? Long.valueOf(all - sent) : null));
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
