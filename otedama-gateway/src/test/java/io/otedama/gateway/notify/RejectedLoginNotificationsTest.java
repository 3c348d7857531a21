package io.otedama.gateway.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.metrics.RejectedLogin;
import io.otedama.testkit.FreePort;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RejectedLoginNotificationsTest {
    private final RejectedLoginNotifications notifications = new RejectedLoginNotifications();
    private final List<RejectedLogin> listed = new ArrayList<>();
    private final List<Notification> sent = new ArrayList<>();
    private long now = 1_800_000_000_000L;

    private void list(String name, boolean isKnown) {
        listed.add(new RejectedLogin(
                name, "unknown account " + name + "; check it", "192.0.2.1", "", 3, now, now, isKnown));
    }

    private void check(int times) {
        for (int i = 0; i < times; i++) {
            now += RejectedLoginNotifications.CHECK_MS;
            notifications.check(() -> listed, now).ifPresent(sent::add);
        }
    }

    @Test
    void theMinersOfOneMistakeAreReportedOnceAndTogether() {
        list("acmee.s21-21", true);
        check(1);
        for (int i = 0; i < 10; i++) {
            list("https://evil.example/" + i, true);
        }
        check(10_000);
        assertThat(sent).hasSize(1);
        assertThat(sent.get(0).text())
                .contains("'acmee.s21-21' from 192.0.2.1, 3 times: unknown account")
                .contains("evil[.]example")
                .endsWith("and 1 more")
                .doesNotContain("://", "evil.example");
    }

    @ParameterizedTest
    @CsvSource({"false, 1", "true, 24"})
    void aDayOfNewNamesIsBounded(boolean isKnown, int messages) {
        for (int minute = 0; minute < 24 * 60; minute++) {
            listed.clear();
            list("guess" + minute, isKnown);
            check(3);
        }
        assertThat(sent).hasSize(messages);
    }

    @Test
    void aStrangerDoesNotDelayTheFarmsMessage() {
        list("guess", false);
        check(2);
        list("acmee.rig1", true);
        check(2);
        assertThat(sent).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"workers, 600, true", "workers, 0, false", "alarms, 600, false"})
    void onlyRecipientsOfOfflineWorkersAreTold(String topic, int silence, boolean isTold, @TempDir Path directory) {
        // The outbox is not connected, so nothing is sent to this address.
        NotifyTarget target = new NotifyTarget(
                NotifyTarget.Form.WEBHOOK,
                "http://127.0.0.1:" + FreePort.find(),
                "",
                "",
                "",
                List.of(topic),
                Duration.ofSeconds(silence));
        Outbox outbox = new Outbox(directory.resolve("notify.json"), List.of(target), 0);
        list("acmee.rig1", true);
        check(2);
        outbox.add(sent);
        assertThat(outbox.next(target, kind -> true).isPresent()).isEqualTo(isTold);
    }
}
