package io.otedama.pool.regions;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.stratum.client.StratumJob;
import io.otedama.stratum.client.WorkUnit;
import io.otedama.testkit.Tags;
import java.nio.file.Files;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Work that must earn nothing. */
@Tag(Tags.LONG)
class RegionRejectionIT extends LitecoinRegions {
    @Test
    void shareSubmittedToTwoRegionsEarnsOnce() throws Exception {
        usePplns(WIDE_WINDOW);
        sites.start();
        try (ShareMiner inEu = connect(sites.eu, alice);
                ShareMiner inUs = connect(sites.us, alice)) {
            StratumJob euJob = inEu.awaitJob(tip());
            StratumJob usJob = inUs.awaitJob(tip());
            // At this difficulty the same numbers often solve the other region's job by chance, which is new work.
            WorkUnit share = Stream.generate(() -> inEu.solve(euJob, false))
                    .limit(1_000)
                    .filter(unit -> !inUs.meets(
                            usJob.header(unit.extranonce2(), unit.time(), unit.nonce(), 0)
                                    .toBytes(),
                            usJob.target()))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("both regions issue the same work"));

            assertThat(inEu.submit(euJob, share).accepted()).isTrue();
            assertThat(inUs.submit(usJob, share).accepted()).isFalse();
            assertThat(euJob.coinbaseFrame()).containsSequence("eu".getBytes(UTF_8));
            assertThat(usJob.coinbaseFrame()).containsSequence("us".getBytes(UTF_8));
        }
        assertThat(sites.awaitBooked().bookedShares()).isOne();
        mineBlock(sites.us, bob);
        matureAndAssertPaid();
    }

    @Test
    void serverWithAWrongKeyEarnsNothingAndDelaysNobody() throws Exception {
        usePplns(WIDE_WINDOW);
        sites.start();
        Site rekeyed = sites.like(sites.eu, "rekeyed");
        sites.distrust(rekeyed);
        rekeyed.restore(sites.eu.backUp());
        Files.delete(rekeyed.data().resolve("region.key"));
        assertThat(rekeyed.key()).isNotEqualTo(sites.eu.key());
        rekeyed.start();
        sites.main.awaitIssue("messages from regional servers are rejected");
        try (ShareMiner miner = new ShareMiner(rekeyed, bob, hash -> {})) {
            miner.mine(tip(), false);
        }
        rekeyed.stop();

        mineShares(sites.eu, alice, 3);
        assertThat(sites.awaitBooked().bookedShares()).isEqualTo(3);
        mineBlock(sites.us, bob);
        matureAndAssertPaid();
    }
}
