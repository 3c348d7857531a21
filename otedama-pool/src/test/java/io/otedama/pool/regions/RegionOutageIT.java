package io.otedama.pool.regions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.testkit.Tags;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Miners notice nothing when Kafka fails. {@code -Dotedama.outage.seconds} shortens the outage. */
@Tag(Tags.LONG)
class RegionOutageIT extends LitecoinRegions {
    private static final Duration OUTAGE = Duration.ofSeconds(Long.getLong("otedama.outage.seconds", 600));
    private static final String UNREACHABLE = "the Kafka broker is unreachable";

    @Test
    void blockThatMaturesDuringABrokerOutageIsPaid() throws Exception {
        usePplns(WIDE_WINDOW);
        sites.start();
        mineShares(sites.us, bob, 3);
        sites.awaitBooked();
        try (ShareMiner miner = connect(sites.eu, alice)) {
            int logStart = sites.eu.process().err().length(); // On a busy host, the first connection may time out.
            sites.broker.kill();
            await().during(OUTAGE)
                    .atMost(OUTAGE.plusMinutes(5))
                    .pollInterval(Duration.ofSeconds(5))
                    .until(() -> acknowledged.containsKey(miner.mine(tip(), false)));
            mineBlock(sites.eu, alice);
            generate(100);
            sites.eu.awaitIssue(UNREACHABLE);
            sites.main.awaitIssue(UNREACHABLE);
            assertThat(sites.eu.isReady()).isTrue();
            assertThat(sites.eu.process().err().substring(logStart))
                    .containsOnlyOnce("Reconnecting because " + UNREACHABLE);

            sites.broker.restart();

            assertPaid();
            sites.eu.awaitNoIssue(UNREACHABLE);
            assertThat(miner.disconnects()).isZero();
        }
    }

    @Test
    void unreadSharesAndBlocksSurviveDeletedTopicsAndAWipedBroker() throws Exception {
        usePplns(WIDE_WINDOW);
        sites.start();
        try (ShareMiner miner = connect(sites.eu, alice)) {
            miner.mine(tip(), false);
            sites.broker.deleteTopics("otedama");
            mineBlock(sites.eu, alice);
            sites.awaitBooked();

            sites.main.stop();
            mineShares(sites.us, bob, 5);
            mineBlock(sites.us, bob);
            sites.broker.deleteTopics("otedama");
            sites.main.start();
            sites.awaitBooked();

            sites.broker.wipe();
            miner.mine(tip(), false);
            mineBlock(sites.eu, bob);
            sites.broker.restart();

            matureAndAssertPaid();
            assertThat(miner.disconnects()).isZero();
        }
    }
}
