package io.otedama.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.simulation.world.Choices;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A scenario with a typing error must not pass as if it had tested something. */
class MistypedScenarioTest {
    @Test
    void aFlagMustBeTrueOrFalse() {
        Choices choices = new Choices(1, Map.of("merged", "yes"));
        assertThatThrownBy(() -> choices.chance("merged", 25)).hasMessageContaining("true, false");
    }

    @Test
    void reportsChoiceThatNoFeatureUses() {
        Choices choices = new Choices(1, Map.of("merged", "true", "upstream", "true"));
        assertThat(choices.chance("merged", 0)).isTrue();
        assertThat(choices.unused()).containsExactly("upstream");
    }

    @Test
    void rejectsFaultThatScenarioDoesNotSupport() {
        List<Event> history = Event.parse("3:kill,900:reorg");
        assertThatThrownBy(() -> Event.requireOffered(history, Set.of("kill")))
                .hasMessageContaining("reorg")
                .hasMessageContaining("[kill]");
    }
}
