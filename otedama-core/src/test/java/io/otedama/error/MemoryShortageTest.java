package io.otedama.error;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MemoryShortageTest {
    private final MemoryShortage shortage = new MemoryShortage();

    private boolean isLastingAfter(int times, long stepNs) {
        boolean lasting = false;
        for (int i = 0; i < times; i++) {
            lasting = shortage.isLasting(new OutOfMemoryError("Java heap space"), i * stepNs);
        }
        return lasting;
    }

    @Test
    void frequentOutOfMemoryErrorsAreLastingShortage() {
        assertThat(isLastingAfter(MemoryShortage.FAILURE_THRESHOLD - 1, 1)).isFalse();
        assertThat(isLastingAfter(1, 1)).isTrue();
        assertThat(shortage.isLasting(new IllegalStateException(), 1)).isFalse();
    }

    @Test
    void occasionalOutOfMemoryErrorsAreNotLastingShortage() {
        assertThat(isLastingAfter(100, MemoryShortage.WINDOW_NS / 5)).isFalse();
    }
}
