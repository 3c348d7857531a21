package io.otedama.gateway.notify;

import io.otedama.gateway.notify.Notification.Kind;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** A backlog that combines all notifications of one kind into a single {@link Digest}, and so never overflows. */
final class DigestBacklog implements Backlog {
    private final Map<Kind, Digest> digests = new EnumMap<>(Kind.class);

    DigestBacklog(List<Digest> saved) {
        saved.forEach(digest -> digests.put(digest.kind(), digest));
    }

    @Override
    public void add(Notification notification) {
        digests.merge(notification.kind(), Digest.of(notification), (old, first) -> old.with(notification));
    }

    @Override
    public Optional<Digest> next(Predicate<Kind> isDue) {
        return digests.values().stream()
                .filter(digest -> isDue.test(digest.kind()))
                .min(Comparator.comparingLong(digest -> digest.newest().get(0).epochMillis()));
    }

    @Override
    public void remove(Digest message) {
        digests.computeIfPresent(
                message.kind(), (kind, current) -> current.count() == message.count() ? null : current.since(message));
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
        return List.copyOf(digests.values());
    }
}
