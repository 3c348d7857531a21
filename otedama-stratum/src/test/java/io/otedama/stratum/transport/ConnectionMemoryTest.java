package io.otedama.stratum.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.otedama.memory.MemoryBudget;
import io.otedama.spi.PoolClock;
import java.net.InetAddress;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class ConnectionMemoryTest {
    private static final int RESPONSE_BYTES = 16 * 1_024;

    private final MemoryBudget budget = new MemoryBudget(MemoryBudget.MIN_BYTES, PoolClock.system());
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final ConnectionMemory memory =
            Objects.requireNonNull(ConnectionMemory.of(channel, InetAddress.getLoopbackAddress(), budget));

    @Test
    void unsentOutputAloneClosesAConnectionBeforeItExceedsTheBudget() {
        for (long unsent = 0; unsent < budget.limitBytes() && channel.isOpen(); unsent += RESPONSE_BYTES) {
            assertThat(budget.usedBytes()).isBetween(unsent, budget.limitBytes());
            var unused = channel.write(Unpooled.wrappedBuffer(new byte[RESPONSE_BYTES]));
            memory.chargeProtocol(0);
        }

        assertThat(channel.isOpen()).isFalse();
        assertThat(memory.isAborted()).isTrue();
        assertThat(budget.usedBytes()).isZero();
    }
}
