package io.otedama.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.job.Job;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.ClientClass;
import io.otedama.spi.JobVariant;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.testkit.VirtualClock;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Rule 18 for ports: the precedence of pool, port, miner and operator difficulty settings. */
class PortDifficultyTest {
    private static final int EASY_NETWORK = 0x1d00ffff; // difficulty 1
    private static final int HARD_NETWORK = 0x18013ce9; // difficulty 8.88e11

    private final VirtualClock clock = new VirtualClock(1_700_000_000);
    private final WorkerTable workers = new WorkerTable(8);
    private long jobNumber;

    private static Difficulty difficulty(long value) {
        return Difficulty.of(value);
    }

    private MinerSession sessionOn(PortDifficulty port) {
        SessionTerms terms = new SessionTerms(
                new StaticVardiff(difficulty(16)),
                1,
                difficulty(2),
                difficulty(100_000),
                SessionTerms.BIP320_MASK,
                4,
                8,
                MinerAuthenticator.everybody(),
                workers,
                clock,
                () -> {});
        return new MinerSession(
                new MinerConnection() {
                    @Override
                    public void onVerdict(long token, ShareVerdict verdict) {}

                    @Override
                    public void onVerdictsDelivered() {}
                },
                1,
                terms,
                port);
    }

    private Difficulty nextDifficulty(MinerSession session) {
        return nextDifficulty(session, HARD_NETWORK);
    }

    private Difficulty nextDifficulty(MinerSession session, int bits) {
        session.assign(Job.builder()
                .number(++jobNumber)
                .header(0x20000000, Hash256.ZERO, bits, 100)
                .variants(List.of(new JobVariant(ClientClass.STANDARD, "", 0, new byte[1], new byte[1])))
                .solutions(s -> {})
                .build());
        return Objects.requireNonNull(session.currentTarget()).difficulty();
    }

    private static PortDifficulty portStartingAt(long difficulty) {
        return PortDifficulty.of(new StaticVardiff(difficulty(difficulty)));
    }

    @Test
    void rule18_portStartOverridesPoolStart() {
        assertThat(nextDifficulty(sessionOn(PortDifficulty.POOL))).isEqualTo(difficulty(16));
        assertThat(nextDifficulty(sessionOn(portStartingAt(512)))).isEqualTo(difficulty(512));
    }

    @Test
    void rule18_rememberedDifficultyOverridesPortStart() {
        Worker worker = workers.restore(1, "w");
        worker.rememberDifficulty(difficulty(64), clock.epochMillis());
        MinerSession session = sessionOn(portStartingAt(512));
        session.authorize("w", "x");
        assertThat(nextDifficulty(session)).isEqualTo(difficulty(64));
    }

    @Test
    void rule18_minerSuggestionOverridesRememberedAndPortStart() {
        Worker worker = workers.restore(1, "w");
        worker.rememberDifficulty(difficulty(64), clock.epochMillis());
        MinerSession session = sessionOn(portStartingAt(512));
        session.authorize("w", "sd=128");
        assertThat(nextDifficulty(session)).isEqualTo(difficulty(128));
        session.suggestDifficulty(difficulty(256));
        assertThat(nextDifficulty(session)).isEqualTo(difficulty(256));
    }

    @Test
    void rule18_passwordFixesDifficultyOnVardiffPort() {
        MinerSession session = sessionOn(portStartingAt(512));
        session.authorize("w", "d=32");
        session.suggestDifficulty(difficulty(256));
        assertThat(nextDifficulty(session)).isEqualTo(difficulty(32));
    }

    @Test
    void rule18_fixedPortIgnoresMinerRequests() {
        Worker worker = workers.restore(1, "w");
        worker.rememberDifficulty(difficulty(64), clock.epochMillis());
        MinerSession session = sessionOn(PortDifficulty.fixed(difficulty(1000)));
        session.authorize("w", "d=32,sd=33");
        session.suggestDifficulty(difficulty(256));
        session.nominalHashrate(BigInteger.TEN.pow(15));
        assertThat(nextDifficulty(session)).isEqualTo(difficulty(1000));
        clock.advance(Duration.ofHours(1));
        session.onTick();
        assertThat(session.hasPendingDifficulty()).isFalse();
    }

    @Test
    void rule18_operatorWorkerOverrideBeatsPortSettings() {
        MinerSession session = sessionOn(PortDifficulty.fixed(difficulty(1000)).withMinimum(difficulty(500)));
        Worker worker = Objects.requireNonNull(session.authorize("w", "d=32"));
        assertThat(nextDifficulty(session)).isEqualTo(difficulty(1000));
        worker.fixDifficulty(difficulty(7));
        assertThat(nextDifficulty(session)).isEqualTo(difficulty(7));
        worker.fixDifficulty(difficulty(1));
        assertThat(nextDifficulty(session)).as("the pool's minimum").isEqualTo(difficulty(2));
        worker.fixDifficulty(null);
        assertThat(nextDifficulty(session)).isEqualTo(difficulty(1000));
    }

    @Test
    void rule18_portMinimumRaisesEveryMinerRequest() {
        MinerSession session = sessionOn(portStartingAt(512).withMinimum(difficulty(300)));
        assertThat(nextDifficulty(session)).isEqualTo(difficulty(512));
        session.suggestDifficulty(difficulty(8));
        assertThat(nextDifficulty(session)).isEqualTo(difficulty(300));
        session.authorize("w", "d=4");
        assertThat(nextDifficulty(session)).isEqualTo(difficulty(300));
        session.minimumDifficulty(difficulty(900));
        assertThat(nextDifficulty(session)).as("the higher floor").isEqualTo(difficulty(900));
        MinerSession lower = sessionOn(portStartingAt(1).withMinimum(difficulty(1)));
        assertThat(nextDifficulty(lower))
                .as("the pool's minimum holds at every port")
                .isEqualTo(difficulty(2));
    }

    @Test
    void rule18_minerMinimumRaisesFixedPortDifficulty() {
        MinerSession session = sessionOn(PortDifficulty.fixed(difficulty(1000)));
        session.minimumDifficulty(difficulty(4000));
        assertThat(nextDifficulty(session)).isEqualTo(difficulty(4000));
    }

    @Test
    void rule18_networkAndPoolMaximumCapPortDifficulty() {
        MinerSession session =
                sessionOn(PortDifficulty.fixed(difficulty(1_000_000)).withMinimum(difficulty(500_000)));
        assertThat(nextDifficulty(session)).isEqualTo(difficulty(100_000));
        assertThat(nextDifficulty(session, EASY_NETWORK)).isEqualTo(difficulty(1));
    }

    @Test
    void rule18_eachPortHasItsOwnVardiffPolicy() {
        VardiffConfig config = VardiffConfig.defaults().withStartDifficulty(difficulty(4096));
        MinerSession session = sessionOn(PortDifficulty.of(new PoissonVardiff(config)));
        assertThat(nextDifficulty(session)).isEqualTo(difficulty(4096));
        clock.advance(Duration.ofMinutes(10));
        session.onTick();
        assertThat(session.hasPendingDifficulty()).as("idle: gets easier").isTrue();
        MinerSession poolDefaultSession = sessionOn(PortDifficulty.POOL);
        nextDifficulty(poolDefaultSession);
        clock.advance(Duration.ofMinutes(10));
        poolDefaultSession.onTick();
        assertThat(poolDefaultSession.hasPendingDifficulty()).isFalse();
    }

    @Test
    void nominalHashrateUsesPortPolicy() {
        VardiffConfig fast = VardiffConfig.defaults().withInterval(Duration.ofSeconds(1));
        VardiffConfig slow = VardiffConfig.defaults().withInterval(Duration.ofSeconds(10));
        BigInteger speed = BigInteger.valueOf(1L << 40);
        MinerSession fastSession = sessionOn(PortDifficulty.of(new PoissonVardiff(fast)));
        MinerSession slowSession = sessionOn(PortDifficulty.of(new PoissonVardiff(slow)));
        fastSession.nominalHashrate(speed);
        slowSession.nominalHashrate(speed);
        ShareTarget easy = ShareTarget.of(nextDifficulty(fastSession), 1);
        assertThat(nextDifficulty(slowSession).compareTo(easy.difficulty().scaledBy(new java.math.BigDecimal(9))))
                .isPositive();
    }

    @Test
    void rejectsFixedDifficultyBelowMinimum() {
        PortDifficulty fixed = PortDifficulty.fixed(difficulty(10));
        assertThatThrownBy(() -> fixed.withMinimum(difficulty(11))).isInstanceOf(IllegalArgumentException.class);
        assertThat(fixed.withMinimum(difficulty(10)).minimum()).isEqualTo(difficulty(10));
    }
}
