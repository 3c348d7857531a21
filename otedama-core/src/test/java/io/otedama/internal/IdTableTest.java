package io.otedama.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class IdTableTest {
    @Test
    void keepsIdsOnBothSidesOfTheArraysLimits() {
        int[] ids = {Integer.MAX_VALUE, -1, 0, 63, 64, 1 << 20, (1 << 20) - 1, 5};
        IdTable table = new IdTable();
        for (int i = 0; i < ids.length; i++) {
            assertThat(table.get(ids[i])).isEqualTo(IdTable.ABSENT);
            table.put(ids[i], i);
        }

        assertThat(IntStream.of(ids).map(table::get)).containsExactly(0, 1, 2, 3, 4, 5, 6, 7);
        assertThat(table.ids()).isEqualTo(IntStream.of(ids).sorted().toArray());
    }
}
