package io.otedama.session;

import static io.otedama.session.VardiffSimulation.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Target;
import io.otedama.job.Job;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.ClientClass;
import io.otedama.spi.JobVariant;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.testkit.VirtualClock;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A difficulty that the pool chooses is rounded down to a power of two; an explicitly requested difficulty is kept as
 * is.
 */
class ChosenDifficultyTest {
    private static final int NETWORK_OF_3495 = 0x1b12c000;
    private static final int HARD_NETWORK = 0x18013ce9;

    private final VirtualClock clock = new VirtualClock(1_700_000_000);
    private final WorkerTable workers = new WorkerTable(8);
    private long jobNumber;

    private MinerSession startingAt(long start) {
        VardiffPolicy policy = new PoissonVardiff(VardiffConfig.defaults().withStartDifficulty(Difficulty.of(start)));
        SessionTerms terms = new SessionTerms(
                policy,
                1,
                policy.floorDifficulty(),
                Difficulty.MAX,
                0,
                4,
                8,
                MinerAuthenticator.everybody(),
                workers,
                clock,
                () -> {});
        MinerConnection noOpConnection = new MinerConnection() {
            @Override
            public void onVerdict(long token, ShareVerdict verdict) {}

            @Override
            public void onVerdictsDelivered() {}
        };
        return new MinerSession(noOpConnection, 1, terms);
    }

    private String nextDifficulty(MinerSession session, int bits) {
        session.assign(Job.builder()
                .number(++jobNumber)
                .header(0x20000000, Hash256.ZERO, bits, 100)
                .variants(List.of(new JobVariant(ClientClass.STANDARD, "", 0, new byte[1], new byte[1])))
                .solutions(s -> {})
                .build());
        return Objects.requireNonNull(session.currentTarget()).difficulty().toString();
    }

    @ParameterizedTest
    @CsvSource({"x, 2048", "d=3000, 3000", "sd=3000, 3000", "md=3000, 3000", "d=5000, 2048", "md=5000, 2048"})
    void rule18_belowNetworkDifficultyRequestedValueIsKeptAndOthersArePowersOfTwo(String password, String expected) {
        MinerSession session = startingAt(65_536);
        session.authorize("w", password);
        assertThat(nextDifficulty(session, NETWORK_OF_3495)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"3270, 2048", "4096, 4096", "1000, 1000"})
    void rule18_reconnectingMinerResumesAtPowerOfTwoOrConfiguredStart(long last, String expected) {
        workers.restore(1, "w").rememberDifficulty(Difficulty.of(last), clock.epochMillis());
        MinerSession session = startingAt(1000);
        session.authorize("w", "x");
        assertThat(nextDifficulty(session, HARD_NETWORK)).isEqualTo(expected);
    }

    @Test
    void nominalHashrateYieldsPowerOfTwo() {
        MinerSession session = startingAt(1);
        session.nominalHashrate(BigInteger.TEN.pow(12));
        assertThat(nextDifficulty(session, HARD_NETWORK)).isEqualTo("1024");
    }

    @Test
    void easiestTargetAtPowerOfTwoYieldsThatDifficulty() {
        MinerSession session = startingAt(1);
        session.easiestTarget(Difficulty.of(4096).toTarget(1));
        assertThat(nextDifficulty(session, HARD_NETWORK)).isEqualTo("4096");
    }

    @Test
    void idleMinerFallsFromConfiguredStartThroughPowersOfTwoToFloor() {
        MinerSession session = startingAt(1_000_000);
        assertThat(nextDifficulty(session, HARD_NETWORK)).isEqualTo("1000000");
        for (int expected = 262_144; expected > 1; expected /= 2) {
            clock.advance(Duration.ofSeconds(25));
            session.onTick();
            assertThat(nextDifficulty(session, HARD_NETWORK)).isEqualTo(Integer.toString(Math.max(expected, 512)));
        }
    }

    @Test
    void powerOfTwoSurvivesDecimalTruncation() {
        for (int exponent = -32; exponent < 79; exponent++) {
            Difficulty power = Difficulty.of(new BigDecimal(Math.scalb(1.0, exponent)));
            Target target = power.toTarget(1);
            assertThat(power.toPowerOfTwo()).isEqualTo(power);
            assertThat(Difficulty.notEasierThan(target, 1).toTarget(1)).isEqualTo(target);
        }
    }

    /** The hashrates span one doubling, including those on the boundary between two powers of two. */
    @ParameterizedTest
    @ValueSource(doubles = {0.98, 1, 1.02, 1.2, 1.33, 1.41, 1.5, 1.7, 1.9})
    void vardiffSettlesOnPowerOfTwoWithoutOscillating(double factor) {
        double hashrate = factor * 65_536 * 0x1p32 / 5;
        int changesAfterSettling = 0;
        for (int seed = 1; seed <= 20; seed++) {
            VardiffSimulation miner = new VardiffSimulation(
                    new PoissonVardiff(VardiffConfig.defaults()), Difficulty.of(1000), hashrate, seed);
            miner.run(1800 * SECOND);
            int settled = miner.messages().size();
            miner.run(5 * 3600 * SECOND);
            changesAfterSettling += miner.messages().size() - settled;
            assertThat(miner.messages())
                    .as("seed %d", seed)
                    .allMatch(sent ->
                            Long.bitCount(sent.difficulty().toBigDecimal().longValueExact()) == 1);
        }
        assertThat(changesAfterSettling).as("changes in 100 hours").isLessThan(25);
    }
}
