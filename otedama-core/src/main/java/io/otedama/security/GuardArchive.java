package io.otedama.security;

import io.otedama.internal.Calls;
import io.otedama.spi.GuardRecord;
import io.otedama.spi.PoolControl.Ban;
import io.otedama.spi.PoolControl.Standing;
import io.otedama.spi.PoolControl.StandingEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts a guard's in-memory state to reputation reports for the operator, and to and from records for the {@code
 * GuardStore}. Thread-safe; its methods scan the guard's tables.
 */
final class GuardArchive {
    /** The maximum number of events in a {@code Standing}. */
    private static final int MAX_EVENTS = 100;

    /** Begins the subject of the record that stores {@link #lastDecision}. Earlier versions skip that record. */
    private static final String JOURNAL = "journal ";

    private final GuardJudge judge;

    private final AtomicLong lastDecision = new AtomicLong();

    GuardArchive(GuardJudge judge) {
        this.judge = judge;
    }

    // ---- standing

    Optional<Standing> standing(String text) {
        long now = judge.clock.epochMillis();
        Subject subject = Subject.parse(text);
        List<GuardRecord> found = new ArrayList<>();
        if (subject == null) {
            judge.workers.forEach(entry -> {
                if (entry.key.worker().equals(text)) {
                    found.add(entry.toRecord(now));
                }
            });
        } else {
            findRecord(subject, entry -> entry.displayRecord(now), now).ifPresent(found::add);
        }
        List<BanRecord> bans = judge.bans.all().stream()
                .filter(ban -> subject == null
                        ? text.equals(ban.subject().worker())
                        : ban.subject().equals(subject))
                .toList();
        Ban coveringBan = subject == null ? null : coveringBan(subject);
        return standing(text, found, bans, coveringBan, now);
    }

    /** Merges several records of one subject into a single report. */
    private static Optional<Standing> standing(
            String subject,
            List<GuardRecord> records,
            List<BanRecord> bans,
            @Nullable Ban coveringBan,
            long nowMillis) {
        if (records.isEmpty() && bans.isEmpty() && coveringBan == null) {
            return Optional.empty();
        }
        long score = records.stream()
                .mapToLong(record -> (record.goodMilli() - record.badMilli()) / 1_000)
                .min()
                .orElse(0);
        GuardStep step = GuardStep.NONE;
        List<StandingEvent> events = new ArrayList<>();
        for (GuardRecord record : records) {
            step = step.atLeast(GuardStep.fromName(record.step()));
            events.addAll(record.events());
        }
        Ban ban = bans.stream()
                .filter(candidate -> candidate.isActive(nowMillis))
                .max(Comparator.comparingLong(BanRecord::untilMillis))
                .map(BanRecord::toBan)
                .orElse(coveringBan);
        events.sort(Comparator.comparingLong(StandingEvent::epochMillis).reversed());
        return Optional.of(new Standing(
                subject,
                score,
                (ban == null ? step : GuardStep.BAN).name(),
                List.copyOf(events.subList(0, Math.min(events.size(), MAX_EVENTS))),
                ban));
    }

    private Optional<GuardRecord> findRecord(
            Subject subject, Function<AddressEntry, GuardRecord> addressRecord, long now) {
        Source source = sourceOf(subject);
        if (source == null) {
            return Optional.empty();
        }
        String name = subject.worker();
        return name == null
                ? Optional.ofNullable(judge.addresses.find(source)).map(addressRecord)
                : Optional.ofNullable(judge.workers.find(new WorkerEntry.Key(source, name)))
                        .map(entry -> entry.toRecord(now));
    }

    /** Returns the source under which a subject is tracked. An IPv6 address is tracked by its /64. */
    private static @Nullable Source sourceOf(Subject subject) {
        AddressRange network = subject.network();
        boolean address = network.prefixBits() == 8 * network.firstAddress().length;
        return address ? Source.of(network.firstAddress()) : subject.source();
    }

    private @Nullable Ban coveringBan(Subject subject) {
        if (sourceOf(subject) == null) {
            return null;
        }
        BanRecord ban = judge.findActiveBan(subject.network().firstAddress(), subject.worker());
        return ban == null ? null : ban.toBan();
    }

    // ---- records

    long lastDecision() {
        return lastDecision.get();
    }

    /** See {@link Guard#applyDecision}. */
    void applyDecision(long sequence, String network, @Nullable Ban ban) {
        Subject subject = Subject.parse(network);
        if (subject != null && ban == null) {
            judge.bans.lift(subject);
        } else if (subject != null && ban != null) {
            judge.bans.put(BanRecord.of(subject, ban), judge.clock.epochMillis());
            judge.recordLockout(subject, ban.untilMillis());
        }
        lastDecision.set(sequence);
        judge.changes.incrementAndGet();
    }

    List<GuardRecord> records(int limit) {
        long sequence = lastDecision.get(); // Read first, so that the bans below include that decision.
        Stream<GuardRecord> position = sequence == 0
                ? Stream.empty()
                : Stream.of(new GuardRecord(JOURNAL + sequence, 0, 0, GuardStep.NONE.name(), 0, List.of(), null));
        return Stream.concat(subjectRecords(sequence == 0 ? limit : limit - 1).stream(), position)
                .toList();
    }

    private List<GuardRecord> subjectRecords(int limit) {
        Map<String, GuardRecord> all = new LinkedHashMap<>();
        long now = judge.clock.epochMillis();
        long activeSinceMillis = now
                - Math.max(
                        judge.config.banMemory().toMillis(),
                        judge.config.workQuiet().toMillis());
        judge.addresses.forEach(
                entry -> putIfRelevant(all, entry.toRecord(now), entry.hasAcceptedSince(activeSinceMillis)));
        judge.workers.forEach(entry -> putIfRelevant(all, entry.toRecord(now), false));
        for (BanRecord ban : judge.bans.all()) {
            all.compute(
                    ban.subject().toString(),
                    (text, existing) -> (existing == null ? scoreRecordOf(ban, now) : existing).withBan(ban.toBan()));
        }
        return all.values().stream()
                // A worker name with many merged-mining addresses can exceed the limit.
                .filter(record -> record.subject().length() <= GuardRecord.MAX_SUBJECT_CHARS)
                .sorted(Comparator.comparingLong((GuardRecord record) -> record.ban() == null ? 0 : 1)
                        .thenComparingLong(GuardRecord::badMilli)
                        .thenComparingLong(GuardArchive::lastEventMillis)
                        .reversed())
                .limit(limit)
                .toList();
    }

    private static void putIfRelevant(Map<String, GuardRecord> all, GuardRecord record, boolean hasAcceptedShares) {
        if (hasAcceptedShares || record.badMilli() >= 1_000) {
            all.put(record.subject(), record);
        }
    }

    private static long lastEventMillis(GuardRecord record) {
        return record.events().isEmpty() ? 0 : record.events().get(0).epochMillis();
    }

    /**
     * Returns the record of the behaviour that led to a ban, if it is still tracked. Its points have been reset by
     * then, but its events remain.
     */
    private GuardRecord scoreRecordOf(BanRecord ban, long now) {
        return findRecord(ban.subject(), entry -> entry.toRecord(now), now)
                .orElseGet(() -> new GuardRecord(
                        ban.subject().toString(), 0, 0, GuardStep.NONE.name(), ban.sinceMillis(), List.of(), null));
    }

    /**
     * Restores a persisted record. A record whose subject cannot be parsed, such as one written by a newer version, is
     * skipped.
     */
    void restore(GuardRecord record) {
        if (record.subject().startsWith(JOURNAL)) {
            Calls.parsed(() -> Long.parseLong(record.subject().substring(JOURNAL.length())))
                    .ifPresent(sequence -> lastDecision.accumulateAndGet(sequence, Math::max));
            return;
        }

        Subject subject = Subject.parse(record.subject());
        if (subject == null) {
            return;
        }
        long now = judge.clock.epochMillis();
        Source source = subject.source();
        if (source != null && (record.badMilli() > 0 || !record.events().isEmpty())) {
            restoreScore(source, subject.worker(), clampTimes(record, now), now);
        }
        Ban ban = record.ban();
        if (ban != null) {
            judge.bans.restore(BanRecord.of(subject, ban), now);
            judge.recordLockout(subject, ban.untilMillis());
        }
    }

    private void restoreScore(Source source, @Nullable String worker, GuardRecord record, long now) {
        if (worker == null) {
            judge.addresses.acquire(source, judge::newAddress).restore(record, now);
            judge.addresses.release(source);
        } else {
            WorkerEntry entry = judge.acquireWorker(source, worker);
            entry.restore(record);
            judge.workers.release(entry.key);
        }
    }

    /** Clamps a record's times to now, so that setting the clock back does not prolong the effect of earlier events. */
    private static GuardRecord clampTimes(GuardRecord record, long now) {
        List<StandingEvent> events = record.events().stream()
                .map(event -> event.epochMillis() <= now
                        ? event
                        : new StandingEvent(now, event.kind(), event.times(), event.points()))
                .toList();
        return new GuardRecord(
                record.subject(),
                record.goodMilli(),
                record.badMilli(),
                record.step(),
                Math.min(record.atMillis(), now),
                events,
                record.ban());
    }
}
