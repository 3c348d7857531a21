package io.otedama.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemoryBudgetTest {
    @Test
    void bytesCountUntilTheirOwnerAndItsTasksAreDone() {
        MemoryBudget budget = new MemoryBudget(10);
        MemoryBudget.Lease lease = budget.lease();
        List<Runnable> queue = new ArrayList<>();
        assertThat(lease.resize(11)).isFalse();
        assertThat(lease.resize(10)).isTrue();
        assertThat(lease.offer(queue::add, () -> {})).isTrue();
        assertThat(lease.offer(task -> false, () -> {})).isFalse();

        lease.release();
        assertThat(budget.lease().resize(1)).isFalse();
        queue.get(0).run();

        assertThat(lease.resize(1)).isFalse();
        assertThat(budget.lease().resize(10)).isTrue();
    }
}
