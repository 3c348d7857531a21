package io.otedama.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Work;
import org.junit.jupiter.api.Test;

class FilterQuotaTest {
    private static final long CAPACITY = 700_000;
    private static final Work CHEAP = new Work(0, 1L << 32);
    private static final Work ASIC = new Work(0, 1L << 48);

    private final FilterQuota quota = new FilterQuota();
    private long size;

    private boolean submit(int address, Work work) {
        boolean isAdmitted = quota.admits(address, work, size, CAPACITY);
        if (isAdmitted) {
            quota.onAdmitted(address, work);
            size++;
        }
        return isAdmitted;
    }

    @Test
    void oneAddressMayTakeSevenEighths() {
        while (submit(1, CHEAP)) {
            assertThat(size).isLessThan(CAPACITY);
        }

        assertThat(size).isEqualTo(CAPACITY * 7 / 8);
        assertThat(submit(2, CHEAP)).isTrue();
    }

    @Test
    void aFloodFromManyAddressesLeavesRoomForASmallMinerAndALargeFarm() {
        int rejected = 0;
        for (int i = 0; i < 3 * CAPACITY; i++) {
            submit(1_000 + i % 500, CHEAP);
            rejected += i % 10_000 != 0 || submit(1, CHEAP) ? 0 : 1;
            rejected += i % 1_000 != 0 || submit(2, ASIC) ? 0 : 1;
        }

        assertThat(rejected).isZero();
        assertThat(size).isLessThan(CAPACITY);
    }
}
