package io.otedama.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import io.otedama.job.Job;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.ClientClass;
import io.otedama.spi.JobVariant;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.testkit.VirtualClock;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the nominal hashrate, easiest target and version rolling that a Stratum V2 miner can declare. */
class NominalHashrateTest {
    private final VirtualClock clock = new VirtualClock(1_700_000_000);
    private int versionMask = SessionTerms.BIP320_MASK;
    private int rollable = -1;
    private int difficultyUpdates;
    private long jobNumber;

    private MinerSession session(VardiffPolicy policy) {
        SessionTerms terms = new SessionTerms(
                        policy,
                        1,
                        Difficulty.of("0.001"),
                        Difficulty.MAX,
                        versionMask,
                        4,
                        8,
                        MinerAuthenticator.everybody(),
                        new WorkerTable(3),
                        clock,
                        () -> difficultyUpdates++)
                .rolling(rollable);
        return new MinerSession(
                new MinerConnection() {
                    @Override
                    public void onVerdict(long token, ShareVerdict verdict) {}

                    @Override
                    public void onVerdictsDelivered() {}
                },
                1,
                terms);
    }

    private static PoissonVardiff oneSharePerMinute() {
        return new PoissonVardiff(VardiffConfig.defaults().withInterval(Duration.ofMinutes(1)));
    }

    private Job job(int bits) {
        return Job.builder()
                .number(++jobNumber)
                .header(0x20000000, Hash256.ZERO, bits, 100)
                .variants(List.of(new JobVariant(ClientClass.STANDARD, "", 0, new byte[1], new byte[1])))
                .solutions(s -> {})
                .build();
    }

    private @Nullable ShareTarget assigned(MinerSession session, int bits) {
        session.assign(job(bits));
        return session.currentTarget();
    }

    @Test
    void startDifficultyMatchesNominalHashrate() {
        MinerSession s = session(oneSharePerMinute());
        // 6e15 hashes per minute, at 2^32 hashes per difficulty-1 share.
        s.nominalHashrate(BigInteger.valueOf(100_000_000_000_000L));
        assertThat(assigned(s, 0x18013ce9).difficulty()).isEqualTo(Difficulty.of(1_048_576));
    }

    @Test
    void staticPolicyIgnoresNominalHashrate() {
        MinerSession s = session(new StaticVardiff(Difficulty.of(16)));
        s.nominalHashrate(BigInteger.TEN.pow(14));
        assertThat(assigned(s, 0x18013ce9).difficulty()).isEqualTo(Difficulty.of(16));
    }

    @Test
    void targetIsNeverEasierThanMinerAccepts() {
        MinerSession s = session(new StaticVardiff(Difficulty.of(16)));
        Target easiest = Target.ofHex("00000000000346dc5d63886594af4f0d844d013a92a305532617c1bda5119ce0");
        s.easiestTarget(easiest);
        ShareTarget target = assigned(s, 0x18013ce9);
        assertThat(target.target()).isLessThanOrEqualTo(easiest);
        assertThat(target.difficulty()).isEqualTo(Difficulty.of("20000"));
    }

    @Test
    void newEasiestTargetReplacesPreviousOne() {
        MinerSession s = session(new StaticVardiff(Difficulty.of(16)));
        s.easiestTarget(Difficulty.of(500).toTarget(1));
        assertThat(assigned(s, 0x18013ce9).difficulty()).isEqualTo(Difficulty.of(500));
        s.easiestTarget(Target.MAX);
        assertThat(difficultyUpdates).isEqualTo(1);
        assertThat(assigned(s, 0x18013ce9).difficulty()).isEqualTo(Difficulty.of(16));
    }

    @Test
    void networkTargetIsHardestUnlessMinerRequiresHarder() {
        MinerSession s = session(new StaticVardiff(Difficulty.of(16)));
        assertThat(assigned(s, 0x207fffff).target()).isGreaterThanOrEqualTo(Target.ofCompact(0x207fffff));
        s.easiestTarget(Target.DIFFICULTY_1);
        assertThat(assigned(s, 0x207fffff).target()).isEqualTo(Target.DIFFICULTY_1);
    }

    @Test
    void zeroHashrateUsesDefaultStartDifficulty() {
        MinerSession s = session(oneSharePerMinute());
        s.nominalHashrate(BigInteger.ZERO);
        assertThat(assigned(s, 0x18013ce9).difficulty()).isEqualTo(VardiffConfig.DEFAULT_START);
    }

    @Test
    void versionRollingGrantsAllAvailableBip323BitsOrNone() {
        MinerSession s = session(oneSharePerMinute());
        assertThat(s.allowVersionRolling()).isTrue();
        assertThat(s.versionMask()).isEqualTo(0x1fffffe0);
        rollable = 0x1ffffee0;
        MinerSession namecoinSession = session(oneSharePerMinute());
        assertThat(namecoinSession.allowVersionRolling()).isTrue();
        assertThat(namecoinSession.versionMask()).isEqualTo(rollable);
        versionMask = 0;
        MinerSession fixed = session(oneSharePerMinute());
        assertThat(fixed.allowVersionRolling()).isFalse();
        assertThat(fixed.versionMask()).isZero();
    }
}
