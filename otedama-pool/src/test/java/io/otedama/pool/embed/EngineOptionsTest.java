package io.otedama.pool.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.otedama.PoolBuilder;
import io.otedama.chain.Difficulty;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.session.StaticVardiff;
import io.otedama.session.Vardiff;
import io.otedama.session.VardiffPolicy;
import io.otedama.spi.CoinbaseSplitSource.CoinbaseSplit;
import io.otedama.test.TestPool;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** {@link OtedamaBuilder} offers what {@link PoolBuilder} does. */
class EngineOptionsTest {
    private static final Map<String, String> OTHER_NAMES = Map.ofEntries(
            Map.entry("payoutAddress", "address"),
            Map.entry("dataDirectory", "data"),
            Map.entry("fixedDifficulty", "difficulty"),
            Map.entry("difficultyBounds", "vardiff"),
            Map.entry("noPayout", "payout"),
            Map.entry("paymentsFrom", "wallet"),
            Map.entry("paymentsByChain", "wallet"),
            Map.entry("authenticatorByChain", "login"),
            Map.entry("formerPaysTo", "upstream"),
            Map.entry("config", "set"),
            Map.entry("sharedMemoryBudget", "memoryBudget"));

    /** The engine's page gives the reason for each. */
    private static final Set<String> BARE_ENGINE_ONLY = Set.of("clock", "network", "awaitNodeSync", "problemsByChain");

    private final TestPool pool = new TestPool();

    @AfterEach
    void closePool() {
        pool.close();
    }

    private static Stream<String> setters(Class<?> builder) {
        return Stream.of(builder.getMethods())
                .filter(method -> method.getReturnType() == builder)
                .map(Method::getName);
    }

    @Test
    void everySettingOfTheBareEngineHasACounterpart() {
        assertThat(setters(PoolBuilder.class)
                        .filter(name -> !BARE_ENGINE_ONLY.contains(name))
                        .map(name -> OTHER_NAMES.getOrDefault(name, name)))
                .isSubsetOf(Stream.concat(setters(OtedamaBuilder.class), setters(EngineOptions.class))
                        .toList());
    }

    @Test
    void choicesReachTheEngine() {
        AtomicInteger splits = new AtomicInteger();
        AtomicInteger sessions = new AtomicInteger();
        VardiffPolicy policy = new VardiffPolicy() {
            @Override
            public Difficulty startDifficulty() {
                return Difficulty.of("0.000000004");
            }

            @Override
            public Vardiff open(long nowNs) {
                sessions.incrementAndGet();
                return new StaticVardiff(startDifficulty()).open(nowNs);
            }
        };
        pool.use(Otedama.builder())
                .vardiff(bounds -> bounds.max(Difficulty.of(1)))
                .engine(engine -> engine.vardiff(policy).maturity(150).coinbaseSplits((value, client, budget) -> {
                    splits.incrementAndGet();
                    return CoinbaseSplit.POOL_ONLY;
                }));

        pool.miner("alice", "x").mineShares(1);

        assertThat(sessions).hasPositiveValue();
        assertThat(splits).hasPositiveValue();
        assertThat(pool.pool().outlooks().get(0).maturity()).isEqualTo(150);
    }

    @Test
    void conflictsWithTheSettingsAreRejected() {
        OtedamaBuilder builder = pool.use(Otedama.builder())
                .payout("prop")
                .engine(engine -> engine.name("mine")
                        .maxWorkers(16)
                        .vardiff(new StaticVardiff(Difficulty.of(1)))
                        .coinbaseSplits((value, client, budget) -> CoinbaseSplit.POOL_ONLY));

        assertThat(rejectedKeys(builder)).containsExactlyInAnyOrder("difficulty", "engine.coinbaseSplits");
        assertThat(rejectedKeys(builder.replica("a", cluster -> {})))
                .contains("engine.name")
                .doesNotContain("engine.maxWorkers");
    }

    private static Stream<String> rejectedKeys(OtedamaBuilder builder) {
        return catchThrowableOfType(ConfigurationException.class, builder::build).problems().stream()
                .map(ConfigProblem::key);
    }
}
