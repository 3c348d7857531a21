package io.otedama.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.node.rpc.CallGate.Kind;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CallSlotsTest {
    private final CallSlots slots = CallSlots.of("a daemon of this test");

    @Test
    void interruptedWalletCallDoesNotLeakItsSlot() {
        Runnable work = Objects.requireNonNull(slots.take(Kind.USUAL, false, 0, () -> false));
        assertThat(slots.take(Kind.USUAL, false, 0, () -> false)).isNotNull();

        assertThat(slots.take(Kind.USUAL, true, TimeUnit.MINUTES.toNanos(5), CallSlotsTest::interrupt))
                .isNull();

        assertThat(Thread.interrupted()).isTrue();
        work.run();

        assertThat(slots.take(Kind.USUAL, true, 0, () -> false))
                .as("room for the wallet")
                .isNotNull();
    }

    private static boolean interrupt() {
        Thread.currentThread().interrupt();
        return false;
    }
}
