package io.otedama.stratum.upstream;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Target;
import io.otedama.spi.UpstreamJob;
import io.otedama.spi.UpstreamPool;
import io.otedama.stratum.client.UpstreamRecorder;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Jobs that arrive before the difficulty or the version mask, with a grace period that the test ends. */
class FirstJobGateTest {
    private static final int MASK = 0x1fffe000;
    private static final long SCRYPT = 65_536;
    private static final Target ASSUMED = Difficulty.ONE.toTarget(SCRYPT);
    private static final Target STATED = Difficulty.of(4_096).toTarget(SCRYPT);

    private final UpstreamRecorder recorder = new UpstreamRecorder();
    private final List<Runnable> scheduledTasks = new ArrayList<>();
    private final FirstJobGate gate =
            new FirstJobGate(new UpstreamPool.Request(7, MASK, SCRYPT), recorder, scheduledTasks::add);

    private static UpstreamJob job(int mask, Target target) {
        BlockHeader header = new BlockHeader(0, Hash256.ZERO, Hash256.ZERO, 0, 0x1d00ffff, 0);
        return new UpstreamJob(
                header, new byte[0], 8, new byte[0], List.of(), mask, target, true, (e, v, t, n, verdict) -> {});
    }

    @Test
    void aJobWaitsForBothTheDifficultyAndTheMask() {
        gate.onJob(job(0, ASSUMED));
        gate.onTarget(STATED);
        assertThat(recorder.jobs).isEmpty();

        gate.onVersionMask(job(MASK, ASSUMED));
        scheduledTasks.forEach(Runnable::run);
        assertThat(recorder.jobs).extracting(UpstreamJob::target).containsExactly(STATED);
    }

    @Test
    void withoutADifficultyTheProtocolsDefaultAppliesUntilTheFirstOneArrives() {
        for (int i = 0; i < 3; i++) {
            gate.onJob(job(MASK, ASSUMED));
        }
        assertThat(scheduledTasks).hasSize(1);
        scheduledTasks.get(0).run();
        gate.onTarget(STATED);
        gate.onTarget(Difficulty.of(8).toTarget(SCRYPT));

        assertThat(recorder.jobs).extracting(UpstreamJob::target).containsExactly(ASSUMED, STATED);
    }

    @Test
    void heldJobIsDiscardedOnDisconnect() {
        gate.onJob(job(MASK, ASSUMED));
        gate.onDisconnected(UpstreamPool.Failure.CONNECTION, "closed");
        gate.onTarget(STATED);
        scheduledTasks.forEach(Runnable::run);

        assertThat(recorder.jobs).isEmpty();
    }
}
