package io.otedama.activity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.activity.ActivityEntry.Outcome;
import io.otedama.error.PoolException;
import io.otedama.internal.JournalEndedException;
import io.otedama.spi.PoolClock;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The activity log has each change once, whatever happens to the process. */
class ActivityLogTest {
    private static final Actor KEY = new Actor(Actor.Kind.KEY, "0123", "night shift");

    @TempDir
    Path data;

    /** Each call stands for another process. */
    private ActivityLog log() {
        return ActivityLog.in(data, PoolClock.system());
    }

    private List<ActivityEntry> entries() {
        return log().list(Position.END, entry -> true, 100);
    }

    private Path newestFile() throws IOException {
        return data.resolve(
                "activity/" + new ActivityFiles(data).newestSegment().segment() + ".log");
    }

    @Test
    void killLeavesTheChangeWithAnUnknownOutcomeAndATornLineHidesNothing() throws IOException {
        log().begin(KEY, new Change("first", "")).end(Outcome.DONE, "a note");
        var unused = log().begin(KEY, new Change("killed", ""));
        Files.writeString(
                newestFile(), "change\t2026-01-01T00:00:00Z\tKEY\t1\tx\ttorn\tamount=10", StandardOpenOption.APPEND);
        assertThatThrownBy(() -> log().run(new Change("last", ""), () -> {
                    throw new PoolException("no");
                }))
                .hasMessage("no");

        assertThat(entries())
                .extracting(entry -> entry.change().action() + " " + entry.outcome() + " " + entry.note())
                .containsExactly("last FAILED no", "killed UNKNOWN ", "first DONE a note");
        assertThat(entries().get(2).actor()).isEqualTo(KEY);
    }

    @Test
    void onlyTheOutermostEntryPointRecordsEvenAcrossThreads() {
        ActivityLog log = log();
        Change inner = new Change("inner", "");
        var unused = log.attributing(
                Actor.command("otto"),
                () -> ActivityLog.NONE.record(
                        new Change("outer", ""),
                        () -> CompletableFuture.supplyAsync(log.carry(() -> log.record(inner, () -> 1)))
                                .join()));
        log.run(inner, () -> {});

        assertThat(entries())
                .extracting(
                        entry -> entry.change().action() + " " + entry.actor().kind())
                .containsExactly("inner JAVA", "outer COMMAND");
    }

    @Test
    void secretsAreMaskedAndTextCannotForgeALine() throws IOException {
        String forged = "\t.\nchange\t2026-01-01T00:00:00Z\tKEY\t1\tx\tforged\t";
        String secrets = "otk_0123456789ab_HIDDEN-HIDDEN otw_HIDDEN_HIDDEN_HIDDEN eyJhbGciOiJFUzI1NiJ9.HIDDEN.HIDDEN"
                + " http://user:HIDDEN@127.0.0.1 {\"walletPassword\":\"HIDDEN\"} März";
        log().begin(KEY, new Change(forged, secrets))
                .end(Outcome.FAILED, "x".repeat(1_985) + " otw_HIDDEN_HIDDEN_HIDDEN" + "y ".repeat(9_000));

        assertThat(Files.readString(newestFile())).doesNotContain("HIDDEN").contains("März");
        assertThat(entries())
                .singleElement()
                .satisfies(entry -> assertThat(entry.note()).hasSize(ActivityLines.MAX_FIELD_CHARS + 1));
    }

    @Test
    @Tag(Tags.SLOW)
    void oldestSegmentIsDeletedAndPagesSpanSegments() throws IOException {
        Path directory = Files.createDirectory(data.resolve("activity"));
        for (int i = 1; i < ActivityLog.MAX_SEGMENTS; i++) {
            Files.createFile(directory.resolve(i + ".log"));
        }
        ActivityLog log = log();
        ActivityLog.Recording slow = log.begin(KEY, new Change("slow", ""));
        int count = 2 * ActivityLog.SEGMENT_BYTES / ActivityLines.MAX_FIELD_CHARS;
        for (int i = 0; i < count; i++) {
            log.run(new Change("change " + i, "x".repeat(ActivityLines.MAX_FIELD_CHARS)), () -> {});
        }
        slow.end(Outcome.DONE, "");

        List<ActivityEntry> all = new ArrayList<>();
        for (List<ActivityEntry> page = entries();
                !page.isEmpty();
                page = log.list(page.get(page.size() - 1).position(), entry -> true, 100)) {
            all.addAll(page);
        }
        assertThat(all).hasSize(count + 1).doesNotHaveDuplicates().allMatch(entry -> entry.outcome() == Outcome.DONE);
        assertThat(new ActivityFiles(data).numbers())
                .hasSize(ActivityLog.MAX_SEGMENTS)
                .startsWith(2L);
        assertThat(Files.size(newestFile())).isLessThanOrEqualTo(ActivityLog.SEGMENT_BYTES);
    }

    /** Fills the newest segment, so that the next line retires the oldest. */
    private void fillLog() throws IOException {
        long newest = new ActivityFiles(data).newestSegment().segment();
        for (int i = 1; i <= ActivityLog.MAX_SEGMENTS; i++) {
            int size = i == ActivityLog.MAX_SEGMENTS ? ActivityLog.SEGMENT_BYTES : 0;
            Files.write(data.resolve("activity/" + (newest + i) + ".log"), new byte[size]);
        }
    }

    @Test
    void archiveKeepsIdsAndLateOutcomesAndListsARestoredSegmentOnce() throws IOException {
        log().begin(KEY, new Change("sign-up", ""), Retention.RECENT).end(Outcome.DONE, "");
        log().begin(KEY, new Change("März", "recent")).end(Outcome.FAILED, "recent");
        ActivityLog.Recording slow = log().begin(KEY, new Change("slow", ""));
        Path first = newestFile();
        byte[] content = Files.readAllBytes(first);
        ActivityEntry archived = entries().get(1);
        fillLog();
        slow.end(Outcome.DONE, "");
        Files.write(first, content);
        fillLog();
        log().run(new Change("last", ""), () -> {});

        assertThat(entries())
                .contains(archived)
                .extracting(entry -> entry.change().action() + " " + entry.outcome())
                .containsExactly("last DONE", "slow DONE", "März FAILED");
        assertThat(log().list(entries().get(1).position(), entry -> true, 100)).containsExactly(archived);
    }

    @Test
    void archiveDropsItsOldestSegment() throws IOException {
        log().run(new Change("first", ""), () -> {});
        for (int i = 1; i <= ActivityLog.MAX_SEGMENTS; i++) {
            int size = i == ActivityLog.MAX_SEGMENTS ? ActivityLog.SEGMENT_BYTES : 0;
            Files.write(data.resolve("activity/" + i + ".archive"), new byte[size]);
        }
        fillLog();
        log().run(new Change("last", ""), () -> {});

        assertThat(ActivityFiles.archive(data).numbers())
                .hasSize(ActivityLog.MAX_SEGMENTS)
                .startsWith(2L);
        assertThat(entries()).hasSize(2);
    }

    @Test
    void changeThatWasNotConfirmedHasAnUnknownOutcome() {
        for (Exception cause : List.of(new TimeoutException(), new JournalEndedException("failover"))) {
            log().begin(KEY, new Change("slow", "")).fail(new PoolException("may have stored it", cause));
        }

        assertThat(entries()).extracting(ActivityEntry::outcome).containsExactly(Outcome.UNKNOWN, Outcome.UNKNOWN);
    }

    @Test
    void logThatCannotBeWrittenDoesNotPreventAChange() throws IOException {
        Files.createFile(data.resolve("activity"));

        assertThat(log().record(new Change("pause", ""), () -> "made")).isEqualTo("made");
    }
}
