package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.otedama.account.Account;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import io.otedama.error.ConfigurationException;
import io.otedama.payout.PayoutTerms;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.MiningJob;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.FaultyJournal;
import io.otedama.testkit.PlainPool;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what a running pool makes of transaction fees and of accounts' own fees. */
class PricesTest {
    private static final long SUBSIDY = 5_000_000_000L;

    private final FakeNode node = new FakeNode(FakeNode.HARD_BITS);
    private final FakeFrontEnd frontEnd = new FakeFrontEnd();
    private final FaultyJournal journal = new FaultyJournal();

    private Pool pool(String terms) {
        return PlainPool.builder(node, frontEnd)
                .journal(journal)
                .payout(PayoutTerms.parse(terms))
                .build();
    }

    @Test
    void clusterWithOlderNodeDoesNotStartWithFpps() {
        journal.bootFormat = 6;
        try (Pool pool = pool("fpps:reserve=1000")) {
            assertThatThrownBy(pool::start)
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessageContainingAll("fpps", "every cluster node is upgraded");
        }
        assertThat(journal.appends()).isZero();
    }

    /** The template does not report its fees, like that of a Template Provider. */
    @ParameterizedTest
    @CsvSource({"'pps:fee=2%',0,true", "'fpps:fee=2%,maxFees=10%',500000000,true", "'pplns:fee=2%',1000000000,false"})
    void estimatesIncludeTheFeesThatTheSchemePays(String terms, long paidFees, boolean isPerShare) {
        try (Pool pool = pool(terms)) {
            pool.start();
            Hash256 tip = Hash256.ofDisplay("ab".repeat(Hash256.BYTES));
            node.push(
                    BlockTemplate.builder()
                            .height(20)
                            .previousBlock(tip)
                            .bits(FakeNode.HARD_BITS)
                            .minTime(1_700_000_000)
                            .curTime(1_700_000_100)
                            .coinbaseValue(SUBSIDY * 6 / 5)
                            .build(),
                    false);
            await().until(() -> frontEnd.ingress().currentJob().previousBlock().equals(tip));

            CoinOutlook outlook = pool.outlooks().get(0);
            assertThat(Objects.requireNonNull(outlook.value()).fees()).isEqualTo(SUBSIDY / 5);
            assertThat(outlook.reward()).isEqualTo((SUBSIDY + paidFees) * 98 / 100);
            assertThat(outlook.withFee(1_000).reward()).isEqualTo((SUBSIDY + paidFees) * 90 / 100);
            assertThat(outlook.hashPrice() != null).isEqualTo(isPerShare);
        }
    }

    @Test
    void forecastAppliesOwnFee() throws Exception {
        try (Pool pool = pool("prop:fee=2%")) {
            pool.start();
            String address = "2MxFajLApXpYk4VodBSZSt7rw8y4ryABkfA";
            pool.accounts().put(Account.named(address).withFee(1_000)).join();
            FakeMiner miner = new FakeMiner(frontEnd, address, "x");
            MiningJob job = frontEnd.ingress().currentJob();
            miner.session.assign(job);
            Target target = ShareTarget.of(Difficulty.MIN, 1).target();
            assertThat(miner.submit(miner.solve(job, 1, target, job.networkTarget())))
                    .isEqualTo(ShareVerdict.ACCEPTED);

            await().untilAsserted(
                            () -> assertThat(pool.coins().get(0).forecast().accounts())
                                    .containsEntry(address, new BlockForecast.Portion(1, SUBSIDY * 90 / 100)));
        }
    }
}
