package io.otedama.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.Pool;
import io.otedama.PoolState;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.event.PoolEvent.BlockStatusChanged;
import io.otedama.event.PoolEvent.JobIssued;
import io.otedama.event.PoolEvent.Status;
import io.otedama.ledger.Bucket;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.Admission;
import io.otedama.spi.Owner;
import io.otedama.testkit.Tags;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(PoolExtension.class)
class TestPoolTest {
    private static final List<Pool> STARTED = new ArrayList<>();

    @BeforeEach
    void configurePool(TestPool pool) {
        pool.builder().maturity(3);
    }

    @AfterAll
    static void assertExtensionClosedEveryPool() {
        assertThat(STARTED).allMatch(pool -> pool.state() == PoolState.STOPPED);
    }

    @Test
    void minesExactlyTheRequestedSharesAndBlocks(TestPool pool) {
        pool.builder().payout(PayoutTerms.of("pplns"));

        pool.miner(pool.address("alice") + ".rig1", "x").mineShares(40);
        assertThat(pool.chain().height()).isZero();
        Hash256 block = pool.mineBlock();

        STARTED.add(pool.pool());
        assertThat(pool.chain().height()).isOne();
        assertThat(pool.chain().tip().hash()).isEqualTo(block);
        assertThat(pool.pool().snapshot().creditedShares()).isEqualTo(41);
        assertThat(pool.pool().coins().get(0).balances().get(Bucket.IMMATURE)).isPositive();
    }

    @Test
    @Tag(Tags.SLOW)
    void paysNothingForImmatureOrOrphanedBlocksAndPaysWithoutAPoolFee() {
        try (TestPool pool = new TestPool(chain -> chain.transactionsPerBlock(0)).payout("prop:fee=0")) {
            String alice = pool.address("alice");
            TestMiner miner = pool.miner(alice + ".rig1", "x");
            pool.mineBlock(miner);
            pool.chain().reorg(1);
            pool.mineBlock(miner);
            assertThat(pool.pay()).isEmpty();

            pool.matureBlocks();
            assertThat(pool.balance(alice).payable()).isEqualTo(5_000_000_000L);
            assertThat(pool.pay()).containsOnlyKeys(alice).containsValue(5_000_000_000L);
            assertThat(pool.pay()).isEmpty();
            assertThat(pool.balance(pool.address("nobody")).payable()).isZero();
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void paysWithoutAnErrorWhileThePoolIsStillCatchingUpWithAReorg() {
        try (TestPool pool = new TestPool().payout("prop")) {
            pool.mineBlock();
            pool.matureBlocks();
            pool.mineBlock();
            pool.daemon().delayCalls("getblocktemplate", 2, Duration.ofSeconds(1));
            pool.chain().reorg(1);

            assertThat(pool.pay()).containsOnlyKeys(pool.address("miner"));
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void failedPayoutReportsItsReason(TestPool pool) {
        pool.payout("prop");
        pool.mineBlock();
        pool.matureBlocks();
        pool.pool().payouts().orElseThrow().hold("audit");

        assertThatThrownBy(pool::pay).isInstanceOf(AssertionError.class).hasMessageContaining("audit");
    }

    @Test
    @Tag(Tags.SLOW)
    void payoutIsRetriedAfterTheNodeHasFailedACall() {
        try (TestPool pool = new TestPool().payout("prop")) {
            pool.builder().errorHandler((where, error, fatal) -> {});
            pool.mineBlock();
            pool.matureBlocks();
            pool.chain().mineBlocks(10); // The pool verifies a block some way below the tip.
            pool.await(JobIssued.class, job -> job.height() > pool.chain().height());
            // The wallet reads only the height, so just the pool's calls to its node fail.
            String onlyHeight = "{\"height\":" + pool.chain().height() + "}";
            pool.daemon().fakeAnswers("getblockheader", 4, onlyHeight);

            assertThat(pool.pay()).containsOnlyKeys(pool.address("miner"));
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void tracksReorgsAndBlocksOfOtherMiners(TestPool pool) {
        Hash256 orphaned = pool.mineBlock();
        pool.chain().reorg(1);
        Hash256 matured = pool.mineBlock();
        pool.chain().mineBlocks(2);

        assertThat(pool.await(BlockStatusChanged.class, change -> change.status() == Status.ORPHANED)
                        .hash())
                .isEqualTo(orphaned);
        assertThat(pool.await(BlockStatusChanged.class, change -> change.status() == Status.MATURE)
                        .hash())
                .isEqualTo(matured);
    }

    @ParameterizedTest
    @ValueSource(strings = {"litecoin-regtest", "dogecoin-regtest", "bitcoin-cash-regtest"})
    void minesOtherCoins(String name) {
        Network coin = Network.named(name).orElseThrow();
        try (TestPool pool = new TestPool(chain -> chain.network(coin))) {
            pool.builder().payout(PayoutTerms.of("prop"));
            pool.miner(pool.address("alice"), "x").mineShares(2);

            assertThat(pool.mineBlock()).isEqualTo(pool.chain().tip().hash());
        }
    }

    @Test
    void rejectedLoginReportsPoolsReason(TestPool pool) {
        pool.builder()
                .authenticator((user, password) -> password.equals("secret")
                        ? Admission.admitted(Owner.of(user))
                        : Admission.refused("sign up first"));

        assertThatThrownBy(() -> pool.miner("alice", "guess"))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll("alice", "sign up first");
        assertThat(pool.mineBlock(pool.miner("alice", "secret")))
                .isEqualTo(pool.chain().tip().hash());
    }

    @Test
    void listenerExceptionFailsTheTest(TestPool pool) {
        IllegalStateException failure = new IllegalStateException("on purpose");
        pool.builder().listener(event -> {
            throw failure;
        });
        pool.mineBlock();

        assertThatThrownBy(pool::close).isInstanceOf(AssertionError.class).hasCause(failure);
    }

    @Test
    void rejectsConfigurationAfterStart(TestPool pool) {
        pool.pool();

        assertThatThrownBy(pool::builder).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void rejectsDifficultyThatWouldTakeHoursToMine(TestPool pool) {
        pool.builder().fixedDifficulty(Difficulty.ONE);

        assertThatThrownBy(() -> pool.miner("alice", "x").mineShares(1)).hasMessageContaining("difficulty far below");
        try (TestPool hard = new TestPool(chain -> chain.bits(0x1d00ffff))) {
            assertThatThrownBy(hard::mineBlock).hasMessageContaining("easier bits");
        }
    }
}
