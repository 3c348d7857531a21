package io.otedama.gateway.notify;

import static io.otedama.gateway.notify.FarmMailRig.OPERATOR;
import static io.otedama.gateway.notify.FarmMailRig.mailbox;
import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the operator and a customer read about workers. */
@Tag(Tags.SLOW)
class WorkerMessagesTest {
    @TempDir
    private Path data;

    private FarmMailRig rig;

    @AfterEach
    void stop() {
        rig.close();
    }

    @BeforeEach
    void start() throws IOException {
        rig = new FarmMailRig(data, 1);
    }

    private void assertBothRead(String... titles) {
        assertThat(rig.subjects(OPERATOR)).containsExactly(titles);
        assertThat(rig.subjects(mailbox(0))).containsExactly(titles);
        assertThat(rig.server.mails)
                .as("a recipient without a threshold gets nothing")
                .hasSize(2 * titles.length);
    }

    @Test
    void eachChangeIsToldOnceAcrossRestartsWithTheCompanyAndTheTypedName() {
        String worker = "farm0.Hall-%C3%85";
        for (Runnable change : List.<Runnable>of(
                () -> rig.slow(worker), () -> rig.stop(worker), () -> rig.slow(worker), rig::repairAll)) {
            change.run();
            rig.run(Duration.ofSeconds(20));
            rig.restart();
            rig.minutes(13);
            rig.restart();
            rig.minutes(20);
        }

        assertBothRead("worker underperforming", "worker offline", "worker back online", "worker back to normal");
        assertThat(rig.server.mails.subList(0, 2))
                .allMatch(mail -> mail.text().contains("at 33% of its usual hashrate"));
        assertThat(rig.server.mails).allSatisfy(mail -> {
            assertThat(mail.subject()).contains("Fjörd Hosting");
            assertThat(mail.sender()).isEqualTo("Fjörd Hosting");
            assertThat(mail.replyTo()).isEqualTo("help@pool.example");
            assertThat(mail.text()).contains("Hall-Å", "Fjörd Hosting", "Contact: help@pool.example");
        });
    }

    @ParameterizedTest
    @CsvSource({"15,4", "20,20", "12,100"})
    void aLoopingWorkerIsReportedTwiceUntilItStaysWell(int minutesOff, int minutesOn) {
        for (int i = 0; i < 6; i++) {
            rig.stop("farm0.rig");
            rig.minutes(minutesOff);
            rig.repairAll();
            rig.minutes(minutesOn);
        }
        rig.run(WorkerReports.MAX_PROBATION);

        assertBothRead("worker offline", "worker back online", "worker offline", "worker back online");
    }

    @Test
    void theOutageOfAWorkerWhoseHashrateWasAcceptedIsToldOnce() {
        rig.dismissed.add("farm0.rig");
        rig.stop("farm0.rig");
        rig.minutes(15);

        assertBothRead("worker offline");
    }

    @Test
    void aNightOfCurtailmentIsOneMessageEachWay() {
        for (int night = 0; night < 2; night++) {
            for (int i = 0; i < 50; i++) {
                rig.stop("farm0.rig" + i);
                rig.run(Duration.ofSeconds(2));
            }
            rig.minutes(8 * 60);
            rig.repairAll();
            rig.minutes(16 * 60);
        }

        assertBothRead("50 workers offline", "50 workers back online", "50 workers offline", "50 workers back online");
    }

    @Test
    void aWorkerThatReturnsInTimeIsNotReportedAndADismissedOneIsNotBack() {
        rig.stop("farm0.sold");
        rig.minutes(20);
        rig.stop("farm0.brief");
        rig.run(Duration.ofSeconds(630));
        rig.repairAll();
        rig.dismissed.add("farm0.sold");
        rig.minutes(60);

        assertBothRead("worker offline");
    }
}
