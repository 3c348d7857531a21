package io.otedama.gateway.notify;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.gateway.notify.NotifyTarget.Form;
import io.otedama.metrics.Fleet;
import io.otedama.metrics.Fleet.Finding;
import io.otedama.metrics.WorkerCondition;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.PoolClock;
import io.otedama.testkit.HttpReceiver;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OfflineNotificationsTest {
    private static final long MINUTE = 60_000;
    private static final Duration SILENCE = Duration.ofMinutes(10);

    private final WorkerReports reports = new WorkerReports(SILENCE, null, true);
    private final Map<String, Long> lastShares = new LinkedHashMap<>();

    private void stop(String account, int workers, long atMillis) {
        IntStream.range(0, workers).forEach(i -> lastShares.put(account + ".rig" + i, atMillis));
    }

    /** Returns the batches of an hour's scans. The pool is down for a moment in the middle. */
    private List<List<Notification>> batches() {
        return LongStream.rangeClosed(1, 360)
                .mapToObj(scan -> check(scanAt(scan * 10_000)))
                .filter(batch -> !batch.isEmpty())
                .toList();
    }

    private List<Notification> check(Fleet.Scan scan) {
        return reports.check(scan).stream()
                .map(change -> WorkerNotifications.of(change, SILENCE, scan.epochMillis()))
                .toList();
    }

    private Fleet.Scan scanAt(long now) {
        long servedSince = now < 30 * MINUTE ? 0 : 30 * MINUTE;
        List<Finding> findings = new ArrayList<>();
        lastShares.forEach((worker, last) -> findings.add(new Finding(
                worker,
                MinerAuthenticator.accountOf(worker),
                false,
                new WorkerCondition(WorkerCondition.State.OFFLINE, last, 0, 0),
                last,
                now - Math.max(last, servedSince))));
        return new Fleet.Scan(now, servedSince, 0, findings);
    }

    private static NotifyTarget target(Form form, HttpReceiver receiver) {
        return new NotifyTarget(
                form, form == Form.TELEGRAM ? "1" : receiver.url(), "1:a", receiver.url(), "", List.of(), SILENCE);
    }

    private static Digest digestOf(int accounts) {
        DigestBacklog backlog = new DigestBacklog(List.of());
        for (int i = 0; i < accounts; i++) {
            backlog.add(new Notification(
                    Notification.Kind.WORKER_SILENT, 1, "offline", Map.of("account", "farm-" + i + "x")));
        }
        return backlog.next(kind -> true).orElseThrow();
    }

    @Test
    void aMassOutageIsOneMessageThatNamesEveryCustomerEvenAfterARestart(@TempDir Path directory) throws IOException {
        stop("zeller", 12, MINUTE);
        stop("acme", 40, MINUTE + 35_000);
        stop("berg", 25, MINUTE + 80_000);
        stop("never-mined", 1, 0);
        List<List<Notification>> batches = batches();
        assertThat(batches).hasSize(1);

        try (HttpReceiver receiver = new HttpReceiver()) {
            NotifyTarget target = target(Form.WEBHOOK, receiver);
            try (Outbox outbox = new Outbox(directory.resolve("notify.json"), List.of(target), 0)) {
                outbox.add(batches.get(0));
            }
            try (Outbox outbox = new Outbox(directory.resolve("notify.json"), List.of(target), 0)) {
                Digest message = outbox.next(target, kind -> true).orElseThrow();
                assertThat(message.title()).isEqualTo("77 workers offline");
                assertThat(message.text()).startsWith("acme: 40\nberg: 25\nzeller: 12\n");

                outbox.add(batches.get(0).subList(0, 1));
                outbox.delivered(target, message);
                assertThat(outbox.next(target, kind -> true).orElseThrow().accounts())
                        .isEqualTo(Map.of("acme", 1L));
            }
        }
    }

    @Test
    void aNewLeaderRepeatsOnlyWhatThePreviousRunMayNotHaveSent() {
        stop("old", 1, MINUTE);
        stop("recent", 1, 19 * MINUTE);
        assertThat(check(scanAt(30 * MINUTE))).isEmpty();
        assertThat(check(scanAt(40 * MINUTE))).isEmpty();
        assertThat(check(scanAt(41 * MINUTE)))
                .extracting(Notification::text)
                .containsExactly("recent.rig0 has sent no share for 22 minutes");
    }

    @Test
    void workersThatKeepFailingDoNotHoldBackTheMessage() {
        IntStream.range(0, 30).forEach(i -> stop("farm" + i, 1, MINUTE + i * 30_000L));
        assertThat(batches().get(0).get(0).epochMillis()).isEqualTo(14 * MINUTE);
    }

    @ParameterizedTest
    @CsvSource({"DISCORD, content, 2000, 160", "TELEGRAM, text, 4096, 350", "NTFY, , 4095, 350"})
    void eachChannelNamesAsManyCustomersAsItsLimitAllows(Form form, String field, int limit, int named)
            throws Exception {
        try (HttpReceiver receiver = new HttpReceiver()) {
            List<String> texts = new ArrayList<>();
            for (Digest digest : List.of(digestOf(named), digestOf(1_000))) {
                new HttpDelivery(target(form, receiver), PoolClock.system()).send(digest);
                String body = receiver.posts().get(texts.size()).body();
                texts.add(
                        field == null
                                ? body
                                : new ObjectMapper().readTree(body).get(field).asText());
            }
            assertThat(texts.get(0).replace("\\", ""))
                    .contains(digestOf(named).accounts().keySet());
            assertThat(texts.get(1)).hasSizeBetween(limit - 20, limit).containsPattern("and \\d+ more");
        }
    }

    @Test
    void theWorkersOfAccountsBeyondTheLimitAreCounted() {
        assertThat(digestOf(Digest.MAX_ACCOUNTS).text()).doesNotContain("other workers");
        assertThat(digestOf(Digest.MAX_ACCOUNTS + 1).text()).contains("other workers: 1\n");
    }
}
