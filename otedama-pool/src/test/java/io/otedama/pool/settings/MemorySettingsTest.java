package io.otedama.pool.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.error.ConfigurationException;
import io.otedama.memory.MemoryBudget;
import io.otedama.pool.input.EnvironmentText;
import io.otedama.pool.input.FlatSettings;
import io.otedama.pool.input.Problems;
import io.otedama.pool.input.Section;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MemorySettingsTest {
    private static MemorySettings read(String text) {
        Problems problems = new Problems(key -> key);
        Map<String, Object> document = FlatSettings.document(Map.of("memoryBudget", text), problems);
        MemorySettings settings =
                MemorySettings.read(new Section("", document, problems, new EnvironmentText(name -> null)));
        problems.throwIfAny();
        return settings;
    }

    @Test
    void everyUnitIsAPowerOf1024() {
        for (String text : List.of("16777216", "16MiB", "16 MiB", "16MB", "16m", "16384kB")) {
            assertThat(read(text).open().limitBytes()).as(text).isEqualTo(16L << 20);
        }
        assertThat(read("3GiB").budgetBytes()).isEqualTo(3L << 30);
    }

    @Test
    void theDefaultFollowsTheHeap() {
        assertThat(MemorySettings.DEFAULT.open().limitBytes())
                .isEqualTo(MemoryBudget.defaultBytes(Runtime.getRuntime().maxMemory()));
    }

    @Test
    void mistakesNameTheKeyAndTheRemedy() {
        for (String text : List.of("much", "1.5GiB", "25%", "9999999999GiB")) {
            assertThatThrownBy(() -> read(text)).hasMessageContainingAll("memoryBudget", "is not a size", "64MiB");
        }
        assertThatThrownBy(() -> read("64")).hasMessageContainingAll("is 64 bytes", "at least 1MiB");
    }

    @Test
    void onlyRunningThePoolNeedsAHeapThatHoldsTheBudget() {
        MemorySettings settings = read("100000GiB");

        assertThatThrownBy(settings::open)
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll("memoryBudget", "more than the heap", "-Xmx");
    }
}
