package io.otedama.upstream;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Difficulty;
import io.otedama.job.ExtranonceAllocator;
import io.otedama.job.ExtranonceLayout;
import io.otedama.job.Job;
import io.otedama.job.JobTable;
import io.otedama.spi.ClientClass;
import io.otedama.spi.MiningJob.Purpose;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how an upstream's work becomes the miners' jobs, and when those jobs expire. */
class UpstreamJobsTest extends SourceFixture {

    @Test
    void aCleanJobOrANewBlockKillsOnlyThatUpstreamsJobs() {
        start(weighted(1, 1));
        Job ofFirst = newest();
        pass(30);
        Job ofSecond = newest();

        a.sendNewWork(true);
        assertThat(table.isCurrent(ofFirst)).isFalse();
        assertThat(table.isCurrent(ofSecond)).isTrue();

        b.height++;
        b.sendNewWork(false);
        assertThat(table.isCurrent(ofSecond)).isFalse();
        sources.step();
        assertThat(newest().purpose()).isEqualTo(Purpose.NEW_BLOCK);
        assertThat(newest().height()).isEqualTo(101);
    }

    @Test
    void theTimeMayRunAheadOfTheJobsByItsAgePlusTenMinutes() {
        start(primaryAndBackup());
        long sent = clock.epochMillis() / 1000;
        pass(45);

        assertThat(newest()).isNotSameAs(jobs.get(0));
        assertThat(newest().minTime()).isEqualTo(sent);
        assertThat(newest().maxTime(sent + 45)).isEqualTo(sent + 45 + 600);
    }

    @ParameterizedTest
    @CsvSource({"8,7,2,4", "7,7,2,4", "6,6,1,4", "5,5,1,3", "4,4,1,2"})
    void aThousandJobsOnOneBlockFitEveryExtranonceSize(int granted, int configured, int first, int second) {
        a.extranonceBytes = granted;
        start(primaryAndBackup().withExtranonceBytes(configured));
        assertThat(config.layout()).isEqualTo(new ExtranonceLayout(first, second, 0, 0));
        for (int i = 0; i < 1_100; i++) {
            a.sendNewWork(false);
            pass(1);
        }
        forward(newest(), 1);

        assertThat(jobs).hasSize(1_101);
        assertThat(table.find(newest().number())).isSameAs(newest());
        assertThat(table.find(jobs.get(0).number())).isNull();
        assertThat(a.submitted.get(0)).hasSize(granted);
    }

    @Test
    void identicalWorkNeverRepeatsItsCounter() {
        a.extranonceBytes = 7;
        start(primaryAndBackup());
        while (mining().equals("a")) {
            a.difficulty = Difficulty.of(1 + jobs.size());
            a.listener.onJob(a.job(jobs.size() % 2 == 0));
            redifficulty = true;
            pass(1);
        }

        assertThat(jobs.subList(0, jobs.size() - 1))
                .hasSize(256)
                .extracting(SourceFixture::prefix)
                .doesNotHaveDuplicates();
        assertThat(first().problem()).isEqualTo(Fault.NO_NEW_WORK.cause());
    }

    @Test
    void aReleasedExtranonceIsFreeFromTheNextJobForEverybody() {
        a.extranonceBytes = 4;
        start(primaryAndBackup().withExtranonceBytes(4));
        ExtranonceAllocator extranonces = new ExtranonceAllocator(config.layout());
        for (int reconnect = 1; reconnect <= 10_000; reconnect++) {
            long value = extranonces.allocate(table.extranonceEpoch());
            assertThat(value).isBetween(0L, 255L);
            extranonces.release(value, table.extranonceEpoch());
            if (reconnect % 200 == 0) {
                a.sendNewWork(false);
                pass(1);
            }
        }

        long epoch = table.extranonceEpoch();
        redifficulty = true;
        pass(1);
        assertThat(newest().purpose()).isEqualTo(Purpose.REDIFFICULTY);
        assertThat(table.extranonceEpoch()).isEqualTo(epoch);
    }

    @Test
    void anOtedamaUpstreamRecognisesEveryCoinbaseSizeThatCanBeAnnounced() {
        for (ClientClass kind : ClientClass.all()) {
            assertThat(ClientClass.ofUserAgent("otedama-upstream/" + kind.maxCoinbaseBytes())
                            .maxCoinbaseBytes())
                    .isEqualTo(kind.maxCoinbaseBytes());
        }
    }

    @Test
    void aFloodOfCleanJobsDoesNotReachTheMiners() {
        start(primaryAndBackup());
        for (int i = 0; i < 1_000; i++) {
            a.sendNewWork(true);
            clock.advance(Duration.ofMillis(1));
            sources.step();
        }
        assertThat(jobs).hasSize(11);
    }

    @Test
    void aFloodOfAlternatelyValidAndInvalidJobsDoesNotReachTheMiners() {
        start(primaryAndBackup());
        b.listener.onDisconnected("closed");
        for (int i = 0; i < 1_000; i++) {
            a.extranonceBytes = i % 2 == 0 ? 1 : 8;
            a.sendNewWork(true);
            clock.advance(Duration.ofMillis(1));
            sources.step();
        }
        assertThat(jobs.size()).isLessThan(5);

        pass(1);
        assertThat(table.isCurrent(newest())).isTrue();
    }

    @Test
    void aFloodFromAnIdleUpstreamTakesNoJobFromTheActiveOne() {
        start(primaryAndBackup());
        Job job = newest();
        for (int i = 0; i < 2 * JobTable.MAX_JOBS; i++) {
            b.height++;
            b.sendNewWork(true);
            clock.advance(Duration.ofMillis(10));
            sources.step();
        }

        assertThat(jobs).containsExactly(job);
        assertThat(table.isCurrent(table.find(job.number()))).isTrue();
    }

    @Test
    void aJobOutlastsAWholeTurnOfTheFastestPossibleFlood() {
        start(weighted(1, 1));
        Job ofFirst = newest();
        pass(30);
        while (mining().equals("b")) {
            b.sendNewWork(true);
            clock.advance(Duration.ofMillis(100));
            sources.step();
        }

        assertThat(jobs).hasSizeGreaterThan(300);
        assertThat(table.find(ofFirst.number())).isSameAs(ofFirst);
        assertThat(table.isCurrent(ofFirst)).isTrue();
    }
}
