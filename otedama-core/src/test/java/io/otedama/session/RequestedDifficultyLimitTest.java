package io.otedama.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Puzzle;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import io.otedama.job.Job;
import io.otedama.spi.ClientClass;
import io.otedama.spi.JobVariant;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.MiningJob;
import io.otedama.testkit.VirtualClock;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** A miner's own fixed difficulty must not let it monopolize the verifier threads of a coin family. */
class RequestedDifficultyLimitTest {
    private static final int HARD_NETWORK = 0x18013ce9;
    private static final Difficulty REQUESTED = Difficulty.of(100);

    private final VirtualClock clock = new VirtualClock(1_700_000_000);
    private final SessionTerms terms = new SessionTerms(
            new PoissonVardiff(new VardiffConfig(Duration.ofSeconds(30), Difficulty.of(65_536))),
            1,
            Difficulty.of(64),
            Difficulty.MAX,
            SessionTerms.BIP320_MASK,
            4,
            8,
            MinerAuthenticator.everybody(),
            new WorkerTable(8),
            clock,
            () -> {});
    private long jobNumber;

    private static final class UnusedPuzzle implements Puzzle {
        @Override
        public Target target() {
            return Target.ofCompact(HARD_NETWORK);
        }

        @Override
        public Puzzle forJob(long boot, long number) {
            return this;
        }

        @Override
        public Attempt attempt(long extranonce, byte[] answer) {
            throw new UnsupportedOperationException();
        }
    }

    private MiningJob nextJob(boolean hasPuzzle) {
        Job job = Job.builder()
                .number(++jobNumber)
                .header(0x20000000, Hash256.ZERO, HARD_NETWORK, 100)
                .variants(List.of(new JobVariant(ClientClass.STANDARD, "", 0, new byte[1], new byte[1])))
                .solutions(solution -> {})
                .build();
        return (MiningJob) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {MiningJob.class},
                (proxy, method, arguments) -> hasPuzzle && method.getName().equals("puzzle")
                        ? new UnusedPuzzle()
                        : method.invoke(job, arguments));
    }

    /** Mines for ten minutes at a constant hashrate, and returns the last difficulty. */
    private Difficulty mine(PortDifficulty port, boolean hasPuzzle, int hashesPerSecond) {
        SessionDifficulty session = new SessionDifficulty(terms, port);
        session.applyPassword(PasswordOptions.parse("w", "d=" + REQUESTED));
        session.assign(nextJob(hasPuzzle));
        long end = clock.epochMillis() + Duration.ofMinutes(10).toMillis();
        while (clock.epochMillis() < end) {
            ShareTarget target = Objects.requireNonNull(session.current());
            clock.advance(Duration.ofSeconds(Long.parseLong(target.difficulty().toString()))
                    .dividedBy(hashesPerSecond));
            session.onShare(target, ReplyQueue.UNKNOWN_HASH, true);
            if (session.isPending()) {
                session.assign(nextJob(hasPuzzle));
            }
        }
        return Objects.requireNonNull(session.current()).difficulty();
    }

    @Test
    void vardiffTakesOverFromAMinerThatFloodsTheVerifier() {
        assertThat(mine(PortDifficulty.POOL, true, 2_000)).isBetween(Difficulty.of(16_384), Difficulty.of(131_072));
    }

    @Test
    void moderateShareRateKeepsRequestedDifficulty() {
        assertThat(mine(PortDifficulty.POOL, true, 50)).isEqualTo(REQUESTED);
    }

    @Test
    void operatorFixedDifficultyAndCheapHashesAreNotLimited() {
        assertThat(mine(PortDifficulty.fixed(REQUESTED), true, 2_000)).isEqualTo(REQUESTED);
        assertThat(mine(PortDifficulty.POOL, false, 2_000)).isEqualTo(REQUESTED);
    }
}
