package io.otedama.accounting;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.RegionBatchRecord;
import io.otedama.spi.RegionNoteRecord.Span;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * How far the main pool has booked one regional server's journal. There is a position for each run, because a server that
 * is restored, wiped or copied reuses sequences, but never within a run. Runs are never removed, since any old backup may
 * offer them again; each takes 25 bytes of the state. Not thread-safe.
 */
public final class BookedServer {
    private final String name;

    /** In the order in which they were last booked. */
    private final Map<Long, Run> runs = new LinkedHashMap<>();

    private Run latest = new Run(0);
    private long untilMillis;
    private long lossAcceptedMillis;
    private @Nullable Span gap;
    private @Nullable Span replaced;
    private @Nullable Span repriced;

    private static final class Run {
        private final long id;
        private long position;
        private long shares;
        private boolean isIncomplete;

        Run(long id) {
            this.id = id;
        }
    }

    BookedServer(String name) {
        this.name = name;
    }

    void onBatch(RegionBatchRecord.Origin origin, long position) {
        advance(origin.run(), position);
        untilMillis = origin.untilMillis();
    }

    void onShare(long sequence) {
        latest.position = sequence;
        latest.shares++;
    }

    void onGap(Span missing) {
        gap = missing;
    }

    /** Extends a period that has not been accepted yet, so that a second restore does not hide the first. */
    void onReplaced(Span missing) {
        long fromMillis = replaced == null ? missing.fromMillis() : replaced.fromMillis();
        replaced = new Span(missing.run(), missing.sequence(), fromMillis, missing.untilMillis());
    }

    void onRepriced(Span period) {
        repriced = period;
    }

    void onLossAccepted(long epochMillis) {
        lossAcceptedMillis = epochMillis;
        gap().ifPresent(missing -> {
            advance(missing.run(), missing.sequence());
            latest.isIncomplete = true;
        });
        gap = null;
        repriced = null;
        replaced = null;
    }

    private void advance(long runId, long position) {
        latest = Objects.requireNonNullElseGet(runs.remove(runId), () -> new Run(runId));
        latest.position = position;
        runs.put(runId, latest);
    }

    String name() {
        return name;
    }

    /** Returns the last booked sequence of a run; 0 if nothing of it is booked. */
    public long position(long runId) {
        Run run = runs.get(runId);
        return run == null ? 0 : run.position;
    }

    /** Returns the positions of the most recently booked runs, in a new map. */
    public Map<Long, Long> recentPositions(int limit) {
        Map<Long, Long> positions = new HashMap<>();
        runs.values().stream()
                .skip(Math.max(0, runs.size() - limit))
                .forEach(run -> positions.put(run.id, run.position));
        return positions;
    }

    /** Returns the run that was booked last; 0 if there is none. */
    public long latestRun() {
        return latest.id;
    }

    /** Returns the number of booked shares of a run; empty if the operator has accepted the loss of some. */
    public OptionalLong shares(long runId) {
        Run run = runs.getOrDefault(runId, new Run(runId));
        return run.isIncomplete ? OptionalLong.empty() : OptionalLong.of(run.shares);
    }

    /** Returns the number of booked shares of all runs. */
    public long totalShares() {
        return runs.values().stream().mapToLong(run -> run.shares).sum();
    }

    /** Returns the time, by the server's clock, until which its journal is booked; 0 if nothing is. */
    public long untilMillis() {
        return untilMillis;
    }

    boolean isBehind(long epochMillis) {
        long completeUntilMillis = replaced == null ? untilMillis : replaced.fromMillis();
        return Math.max(completeUntilMillis, lossAcceptedMillis) < epochMillis;
    }

    /** Returns the records that the server no longer has, and that keep its later ones from being booked. */
    public Optional<Span> gap() {
        return Optional.ofNullable(gap).filter(missing -> position(missing.run()) < missing.sequence());
    }

    /** Returns the period in which shares may have been lost with an earlier journal, until the operator accepts that. */
    public Optional<Span> replaced() {
        return Optional.ofNullable(replaced);
    }

    /** Returns the period whose work was booked under a later scheme, until the operator accepts that. */
    public Optional<Span> repriced() {
        return Optional.ofNullable(repriced);
    }

    void write(StateWriter out, LedgerRules rules) {
        out.putAll(
                runs.values(),
                run -> out.putLong(run.id)
                        .putLong(run.position)
                        .putLong(run.shares)
                        .putBoolean(run.isIncomplete));
        out.putLong(untilMillis);
        writeSpan(out, gap);
        writeSpan(out, replaced);
        writeSpan(out, repriced);
        if (rules.datesRecoveries()) {
            out.putLong(lossAcceptedMillis);
        }
    }

    void read(StateReader in, LedgerRules rules) {
        for (int i = in.getInt(); i > 0; i--) {
            advance(in.getLong(), in.getLong());
            latest.shares = in.getLong();
            latest.isIncomplete = in.getBoolean();
        }
        untilMillis = in.getLong();
        gap = readSpan(in);
        replaced = readSpan(in);
        repriced = readSpan(in);
        lossAcceptedMillis = rules.datesRecoveries() ? in.getLong() : 0;
    }

    private static void writeSpan(StateWriter out, @Nullable Span span) {
        out.putBoolean(span != null);
        if (span != null) {
            out.putLong(span.run())
                    .putLong(span.sequence())
                    .putLong(span.fromMillis())
                    .putLong(span.untilMillis());
        }
    }

    private static @Nullable Span readSpan(StateReader in) {
        return in.getBoolean() ? new Span(in.getLong(), in.getLong(), in.getLong(), in.getLong()) : null;
    }
}
