package io.otedama.gateway.ws;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.security.Source;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UpdateTurnsTest {
    @Test
    void aVisitorWithManyTopicsDelaysOnlyItsOwn() {
        UpdateTurns<String> turns = new UpdateTurns<>(3);
        Set<String> many = Set.of("a", "b", "c", "d", "e", "f");
        Set<String> updated = new HashSet<>();

        for (int tick = 0; tick < 3; tick++) {
            Set<String> chosen = turns.next(Map.of(new Source(false, 1), many, new Source(false, 2), Set.of("own")));
            assertThat(chosen).hasSize(3).contains("own");
            updated.addAll(chosen);
        }

        assertThat(updated).containsAll(many);
    }
}
