package io.otedama.pool.soak;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.PooledByteBufAllocator;
import io.otedama.testkit.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tags.SLOW)
class LeakWatchTest {
    @Test
    void detectsUnreleasedBuffer() {
        try (LeakWatch watch = new LeakWatch()) {
            leak();
            assertThatThrownBy(watch::check).isInstanceOf(AssertionError.class).hasMessageContaining("LEAK");
        }
    }

    private static void leak() {
        PooledByteBufAllocator.DEFAULT.directBuffer().writeByte(1);
    }

    @Test
    void reportsNothingWithoutLeak() throws InterruptedException {
        try (LeakWatch watch = new LeakWatch()) {
            PooledByteBufAllocator.DEFAULT.directBuffer().writeByte(1).release();
            watch.check();
        }
    }
}
