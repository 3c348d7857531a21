package io.otedama.stratum.template;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.BlockTemplate;
import io.otedama.spi.RedundantTemplates;
import io.otedama.spi.TemplateUpdate;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.VirtualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which source's templates are relayed, and that heights stay consistent. */
class TemplateRelayTest {
    private static final TemplateProviderConfig CONFIG =
            TemplateProviderConfig.plain("127.0.0.1", 8442).withPatience(Duration.ofSeconds(5));

    private final VirtualClock clock = new VirtualClock(1_700_000_000);
    private final List<TemplateUpdate> updates = new ArrayList<>();
    private boolean isNodeDown;
    private final TemplateRelay relay = new TemplateRelay(
            CONFIG,
            clock,
            (where, error, fatal) -> {},
            () -> {},
            RedundantTemplates.of(new FakeNode(FakeNode.HARD_BITS)),
            () -> isNodeDown);

    @BeforeEach
    void subscribe() {
        relay.subscribe(updates::add);
    }

    private void fromNode(int height, int salt, boolean reorg) {
        relay.onNodeTemplate(new TemplateUpdate(SampleTemplates.atHeight(height, salt), reorg, "node"));
    }

    private BlockTemplate fromProvider(int height, int salt, boolean reorg) {
        BlockTemplate template = SampleTemplates.atHeight(height, salt);
        relay.onProviderTemplate(template, reorg);
        return template;
    }

    private void advanceSeconds(int seconds) {
        clock.advance(Duration.ofSeconds(seconds));
        relay.check();
    }

    private List<String> sources() {
        return updates.stream()
                .map(u -> (u.source().equals("node") ? "n" : "p") + u.template().height() + (u.reorg() ? "r" : ""))
                .toList();
    }

    @Test
    void nodeTemplatesAreNotRelayedWhileProviderWorks() {
        fromNode(100, 1, false);
        fromProvider(100, 1, false);
        fromNode(101, 1, false);
        fromProvider(101, 1, false);
        advanceSeconds(60);
        assertThat(sources()).containsExactly("p100", "p101");
        assertThat(relay.problem()).isEmpty();
    }

    /** Miners that select their own work start from their own provider's time, which may be much earlier. */
    @Test
    void minTimeComesFromNodeTemplate() {
        BlockTemplate nodeTemplate = SampleTemplates.atHeight(100, 1).withMinTime(1_699_990_000);
        relay.onNodeTemplate(new TemplateUpdate(nodeTemplate, false, "node"));
        fromProvider(100, 1, false);
        BlockTemplate next = fromProvider(101, 1, false);
        assertThat(updates)
                .extracting(update -> update.template().minTime())
                .containsExactly(1_699_990_000L, next.minTime());
    }

    @Test
    void fallsBackToNodeWhenProviderNeverConnects() {
        fromNode(100, 1, false);
        advanceSeconds(4);
        assertThat(updates).isEmpty();
        advanceSeconds(1);
        fromNode(101, 1, false);
        assertThat(sources()).containsExactly("n100", "n101");
        assertThat(relay.problem()).contains("using the node's templates");
    }

    @Test
    void lostProviderTakesOverAgainWithItsFirstTemplate() {
        fromProvider(100, 1, false);
        fromNode(100, 1, false);
        relay.onProviderLost("closed");
        advanceSeconds(4);
        assertThat(sources()).containsExactly("p100");
        advanceSeconds(1);
        fromNode(101, 1, false);
        fromProvider(101, 1, false);
        fromNode(102, 1, false);
        assertThat(sources()).containsExactly("p100", "n100", "n101", "p101");
    }

    @Test
    void laggingProviderIsReplacedUntilItCatchesUp() {
        fromProvider(100, 1, false);
        fromNode(101, 1, false);
        advanceSeconds(5);
        fromProvider(100, 2, true);
        assertThat(sources()).containsExactly("p100", "n101");
        assertThat(relay.problem()).contains("is behind, at height 100");
        fromProvider(101, 1, false);
        assertThat(sources()).containsExactly("p100", "n101", "p101");
        assertThat(relay.problem()).isEmpty();
    }

    @Test
    void providerOnDifferentTipIsReplacedUntilTipsAgree() {
        fromNode(100, 1, false);
        fromProvider(100, 2, false);
        advanceSeconds(4);
        assertThat(sources()).containsExactly("p100");
        advanceSeconds(1);
        assertThat(sources()).containsExactly("p100", "n100");
        assertThat(relay.problem()).contains("is on a different tip from the node");
        fromProvider(100, 2, false);
        assertThat(sources()).containsExactly("p100", "n100");
        fromNode(101, 1, false);
        fromProvider(101, 1, false);
        assertThat(sources()).containsExactly("p100", "n100", "n101", "p101");
        assertThat(relay.problem()).isEmpty();
    }

    @Test
    void laggingNodeDoesNotTakeOverUntilItCatchesUp() {
        fromProvider(200, 1, false);
        relay.onProviderLost("closed");
        fromNode(150, 1, true);
        advanceSeconds(60);
        fromNode(151, 1, true);
        assertThat(sources()).containsExactly("p200");
        fromNode(200, 3, false);
        assertThat(sources()).containsExactly("p200", "n200");
    }

    @Test
    void onlyActiveSourceMayLowerHeight() {
        fromProvider(100, 1, false);
        fromProvider(99, 2, true);
        assertThat(sources()).containsExactly("p100", "p99r");
        relay.onProviderLost("closed");
        fromNode(99, 2, false);
        advanceSeconds(5);
        fromNode(98, 3, true);
        assertThat(sources()).containsExactly("p100", "p99r", "n99", "n98r");
    }

    @Test
    void nothingIsRelayedAfterClose() {
        relay.close();
        fromProvider(100, 1, false);
        assertThat(updates).isEmpty();
    }

    @Test
    void providerThatFailsItsTrialsIsTheLastResortUntilItPasses() {
        fromProvider(105, 1, false);
        relay.avoid(Map.of(CONFIG.name(), "bad-cb-height"));
        fromNode(100, 1, false);
        BlockTemplate withheld = fromProvider(101, 1, false);
        assertThat(relay.templateOf(CONFIG.name())).containsSame(withheld);
        assertThat(sources()).containsExactly("p105", "n100r");

        isNodeDown = true;
        fromProvider(102, 1, false);
        isNodeDown = false;
        fromNode(102, 1, false);
        relay.avoid(Map.of());
        fromProvider(102, 1, false);
        assertThat(sources()).containsExactly("p105", "n100r", "p102", "n102", "p102");
    }
}
