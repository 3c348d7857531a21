package io.otedama.simulation;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.simulation.world.Fleet.Submission;
import java.util.Collections;
import org.junit.jupiter.api.Test;

class RejectedSharesTest {
    private static RejectedShares of(int accepted, int rejected) {
        RejectedShares shares = new RejectedShares();
        shares.add(Collections.nCopies(accepted, new Submission(1, "miner", 16, 16, null)));
        shares.add(Collections.nCopies(rejected, new Submission(1, "miner", 16, 0, "duplicate")));
        return shares;
    }

    @Test
    void aSteadyTrickleOfRejectionsIsAViolation() {
        assertThatThrownBy(of(1_900, 100)::check).isInstanceOf(Violation.class).hasMessageContaining("duplicate=100");
    }

    @Test
    void aFewRejectionsAreTolerated() {
        assertThatCode(of(100, 30)::check).doesNotThrowAnyException();
        assertThatCode(of(10_000, 100)::check).doesNotThrowAnyException();
    }
}
