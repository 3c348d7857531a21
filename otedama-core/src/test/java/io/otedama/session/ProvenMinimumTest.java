package io.otedama.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Difficulty;
import io.otedama.chain.ShareTarget;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.testkit.VirtualClock;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests which minimum difficulties the pool forwards to its upstreams. */
class ProvenMinimumTest implements MinerConnection {
    private static final Difficulty HIGH = Difficulty.of(524_288);

    private final VirtualClock clock = new VirtualClock(1_800_000_000);
    private final ClientCensus census = new ClientCensus();
    private final SessionTerms terms = new SessionTerms(
                    new PoissonVardiff(VardiffConfig.defaults()),
                    1,
                    Difficulty.ONE,
                    Difficulty.MAX,
                    0,
                    2,
                    4,
                    MinerAuthenticator.everybody(),
                    new WorkerTable(10),
                    clock,
                    () -> {})
            .on("sha256d");

    private MinerSession session(PortDifficulty port) {
        MinerSession session = new MinerSession(this, 0, terms, port);
        session.countIn(census);
        return session;
    }

    private static void acceptShare(MinerSession session, Difficulty difficulty) {
        session.deliver(0, ShareVerdict.ACCEPTED, ShareTarget.of(difficulty, 1), ReplyQueue.UNKNOWN_HASH);
    }

    static Stream<Consumer<MinerSession>> waysToSetAMinimum() {
        return Stream.of(
                session -> session.identify("NiceHash/1.0.0"),
                session -> session.authorize("rig", "md=524288"),
                session -> session.minimumDifficulty(HIGH),
                session -> session.easiestTarget(HIGH.toTarget(1)));
    }

    @ParameterizedTest
    @MethodSource("waysToSetAMinimum")
    void minimumAppliesFromFirstShareUntilSessionCloses(Consumer<MinerSession> setMinimum) {
        MinerSession session = session(PortDifficulty.POOL);
        setMinimum.accept(session);
        session.onTick();
        assertThat(census.highestMinimum()).isNull();

        acceptShare(session, HIGH);
        assertThat(census.highestMinimum()).isEqualTo(HIGH);

        session.close();
        session.onTick();
        assertThat(census.highestMinimum()).isNull();
    }

    @Test
    void easierShareProvesOnlyItsOwnDifficulty() {
        MinerSession session = session(PortDifficulty.POOL);
        acceptShare(session, Difficulty.of(64));
        assertThat(census.highestMinimum()).isEqualTo(Difficulty.ONE);

        session.minimumDifficulty(HIGH);
        session.onTick();
        assertThat(census.highestMinimum()).isEqualTo(Difficulty.of(64));
    }

    @Test
    void operatorFixedDifficultyIsNotAMinimumBecauseUpstreamsCapIt() {
        MinerSession session = session(PortDifficulty.POOL);
        session.authorize("rig", "x").fixDifficulty(HIGH);
        acceptShare(session, HIGH);

        assertThat(census.highestMinimum()).isEqualTo(Difficulty.ONE);
    }

    @Test
    void highestMinimumLastsUntilItsMinersDisconnectOrGoIdle() {
        PortDifficulty rentals = PortDifficulty.POOL.withMinimum(HIGH);
        MinerSession leaving = session(rentals);
        MinerSession idle = session(rentals);
        acceptShare(leaving, HIGH);
        acceptShare(idle, HIGH);
        acceptShare(session(PortDifficulty.POOL), HIGH);
        idle.onTick();

        leaving.close();
        clock.advance(Duration.ofNanos(ProvenMinimum.PROOF_LIFETIME_NS - 1));
        idle.onTick();
        assertThat(census.highestMinimum()).isEqualTo(HIGH);

        clock.advance(Duration.ofNanos(1));
        idle.onTick();
        assertThat(census.highestMinimum()).isEqualTo(Difficulty.ONE);
    }

    @Override
    public String remoteAddress() {
        return "";
    }

    @Override
    public void onVerdict(long token, ShareVerdict verdict) {}

    @Override
    public void onVerdictsDelivered() {}
}
