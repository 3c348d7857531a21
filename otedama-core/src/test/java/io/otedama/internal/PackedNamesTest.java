package io.otedama.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.SeededRandom;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PackedNamesTest {
    private final SeededRandom random = SeededRandom.forTest(PackedNamesTest.class);
    private final PackedNames packed = new PackedNames();

    @Test
    void behavesLikeAMapThroughGrowthAndRemoval() {
        Map<String, Long> model = new LinkedHashMap<>();
        for (int round = 0; round < 3; round++) {
            for (int i = 0; i < 3_000; i++) {
                int number = random.nextInt(5_000);
                String name = "\u00e9".repeat(number % 60) + number;
                int entry = packed.find(name);
                assertThat(entry != PackedNames.NONE).isEqualTo(model.containsKey(name));
                long value = random.nextLong();
                packed.value(entry == PackedNames.NONE ? packed.add(name, Long.BYTES) : entry)
                        .putLong(value);
                model.put(name, value);
            }
            int before = model.size();
            model.values().removeIf(value -> value % 3 == 0);
            assertThat(packed.removeIf(entry -> packed.value(entry).getLong() % 3 == 0))
                    .isEqualTo(before - model.size());
        }

        Map<String, Long> actual = new LinkedHashMap<>();
        packed.forEach(
                entry -> actual.put(packed.name(entry), packed.value(entry).getLong()));
        assertThat(actual.toString()).isEqualTo(model.toString());
    }

    @Test
    void theNewestEntryOfANameHidesOlderOnesAfterGrowth() {
        packed.add("name", 0);
        int newest = packed.add("name", 0);
        for (int i = 0; i < 100; i++) {
            packed.add("other" + i, 0);
        }

        assertThat(packed.find("name")).isEqualTo(newest);
    }
}
