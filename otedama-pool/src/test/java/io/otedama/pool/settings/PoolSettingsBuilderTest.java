package io.otedama.pool.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.internal.RecordCopy;
import io.otedama.pool.input.EnvironmentText;
import io.otedama.pool.input.FlatSettings;
import io.otedama.pool.input.Problems;
import io.otedama.pool.input.Section;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PoolSettingsBuilderTest {
    @Test
    void aCopyKeepsEveryComponent() {
        Problems problems = new Problems(key -> key);
        Map<String, String> keys = Map.ofEntries(
                Map.entry("nodes", "http://user:secret@127.0.0.1:18443"),
                Map.entry("zmq", "tcp://127.0.0.1:28332"),
                Map.entry("templateProvider", "127.0.0.1:8442"),
                Map.entry("address", "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080"),
                Map.entry("listen", "127.0.0.1:4444"),
                Map.entry("sv2", "127.0.0.1:4446"),
                Map.entry("proxies", "10.0.0.0/8"),
                Map.entry("difficulty", "8"),
                Map.entry("data", "data"),
                Map.entry("durability", "os"),
                Map.entry("journal.days", "7"),
                Map.entry("size", "small"),
                Map.entry("sessionStore", "chronicle"),
                Map.entry("store", "postgresql://user:secret@127.0.0.1/pool"),
                Map.entry("payout", "pplns"),
                Map.entry("wallet", "http://user:secret@127.0.0.1:18443/wallet/pool"),
                Map.entry("emptyBlocks", "false"),
                Map.entry("limits.maxWorkers", "3"),
                Map.entry("replica.name", "a"),
                Map.entry("replica.members", "a@127.0.0.1:3350"),
                Map.entry("notify", "http://127.0.0.1:9/hook"));
        Section root =
                new Section("", FlatSettings.document(keys, problems), problems, new EnvironmentText(name -> null));
        PoolSettings settings = new SettingsReader(root, problems).read();

        assertThat(settings.toBuilder().build()).isEqualTo(settings);
        assertThat(settings.toBuilder().data(null).build().data()).isNull();
    }

    @Test
    void everyComponentHasAWorkingSetter() throws ReflectiveOperationException {
        PoolSettings defaults = PoolSettings.defaults();
        for (RecordComponent component : PoolSettings.class.getRecordComponents()) {
            Method setter = PoolSettingsBuilder.class.getMethod(component.getName(), component.getType());
            PoolSettingsBuilder builder = defaults.toBuilder();

            setter.invoke(builder, RecordCopy.value(component, defaults));

            assertThat(builder.build()).as(component.getName()).isEqualTo(defaults);
        }
    }
}
