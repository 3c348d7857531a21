package io.otedama.pool.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.otedama.PoolState;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.event.PoolEvent;
import io.otedama.payment.PaymentPolicy;
import io.otedama.test.PoolExtension;
import io.otedama.test.TestPool;
import io.otedama.testkit.ClosedPort;
import io.otedama.testkit.Tags;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The test kit runs an application's {@link Otedama#builder()}. Only this module has both on its class path. */
@ExtendWith(PoolExtension.class)
class TestKitIT {
    @Test
    @Tag(Tags.SLOW)
    void anApplicationsBuilderMinesAndPaysOnTheTestNode(TestPool pool, @TempDir Path productionData) {
        List<Hash256> found = new CopyOnWriteArrayList<>();
        String productionNode = "http://user:password@" + ClosedPort.address();
        pool.use(Otedama.builder()
                .node(productionNode)
                .wallet(productionNode + "/wallet/pool")
                .address("bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4")
                .data(productionData)
                .vardiff(vardiff -> vardiff.start(Difficulty.of(4096)))
                .payout("prop:fee=10%")
                .payments(PaymentPolicy.defaults().withThreshold(1_000_000_000_000L))
                .on(PoolEvent.BlockFound.class, block -> found.add(block.hash())));
        pool.wallet();
        String alice = pool.address("alice");
        String bob = pool.address("bob");

        pool.miner(alice, "x").mineShares(3);
        Hash256 block = pool.mineBlock(pool.miner(bob, "x"));

        long reward = pool.await(PoolEvent.BlockFound.class, event -> true).coinbaseValue();
        long owed = pool.balance(alice).immature();
        assertThat(found).containsExactly(block);
        assertThat(owed).isCloseTo(reward * 9 / 10 * 3 / 4, within(2L));

        pool.matureBlocks();
        assertThat(pool.pay()).containsOnlyKeys(alice, bob).containsEntry(alice, owed);
        assertThat(pool.balance(alice).paid()).isEqualTo(owed);
        assertThat(pool.instance(Otedama.class).dashboardUrl()).isEmpty();
        assertThat(productionData).isEmptyDirectory();
    }

    @Test
    void aListenersExceptionFailsTheTestAfterThePoolHasStopped() {
        RuntimeException failure = new IllegalStateException("broken listener");
        AtomicReference<Otedama> otedama = new AtomicReference<>();

        assertThatThrownBy(() -> {
                    try (TestPool pool = new TestPool()) {
                        pool.use(Otedama.builder()).on(PoolEvent.BlockFound.class, block -> {
                            throw failure;
                        });
                        otedama.set(pool.payout("pplns").instance(Otedama.class));
                        pool.mineBlock();
                    }
                })
                .isInstanceOf(AssertionError.class)
                .hasRootCause(failure);
        assertThat(otedama.get().termination()).isCompletedWithValue(PoolState.STOPPED);
    }

    @Test
    void aSecondBuilderIsRejectedRatherThanIgnored(TestPool pool) {
        pool.use(Otedama.builder());

        assertThatThrownBy(pool::builder).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> pool.use(Otedama.builder())).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void aBalanceIsFoundUnderTheSpellingOfTheLogin(TestPool pool) {
        String asInAQrCode = "BCRT1QW508D6QEJXTDG4Y5R3ZARVARY0C5XW7KYGT080";
        pool.use(Otedama.builder()).payout("prop");

        pool.mineBlock(pool.miner(asInAQrCode, "x"));

        assertThat(pool.instance(Otedama.class).balance(asInAQrCode))
                .hasValueSatisfying(balance -> assertThat(balance.immature()).isPositive());
    }
}
