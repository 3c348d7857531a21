package io.otedama.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SafeCloseTest {
    @Test
    void independentResourcesCloseConcurrently() {
        CountDownLatch both = new CountDownLatch(2);
        CountDownLatch met = new CountDownLatch(2);
        AutoCloseable part = () -> {
            both.countDown();
            if (both.await(1, TimeUnit.MINUTES)) {
                met.countDown();
            }
        };
        SafeClose.closeInParallel(
                part,
                null,
                () -> {
                    throw new IllegalStateException("one that fails keeps no other from closing");
                },
                part);
        assertThat(met.getCount()).as("parts that have not met").isZero();
    }
}
