package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Network;
import io.otedama.contract.internal.SampleEvents;
import io.otedama.event.PoolEvent;
import io.otedama.gateway.view.EventRing;
import io.otedama.gateway.view.EventView;
import io.otedama.payout.PayoutSchemes;
import io.otedama.pow.ProofOfWorks;
import io.otedama.test.ShiftedSha256d;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A new chain, algorithm, scheme, event or journal record must be added in every place that "Where something new goes"
 * lists for it.
 */
@Tag(Tags.SLOW)
class ExtensionChecklistTest {
    private static final Path ROOT = SourceTree.ofRepository().root();

    @Test
    void everyChainFileIsBuiltInAndDocumented() throws IOException {
        List<String> coins;
        try (Stream<Path> files = Files.list(ROOT.resolve("otedama-core/src/main/resources/io/otedama/chain"))) {
            coins = files.map(file -> file.getFileName().toString().replace(".txt", ""))
                    .toList();
        }

        assertThat(Network.known()).extracting(Network::name).containsAll(coins);
        assertThat(new ManualTables("reference/chains.md")
                        .tables().get(0).rows().stream()
                                .flatMap(row -> Stream.of(row.get(0).split(", ")))
                                .map(coin -> coin.toLowerCase(Locale.ROOT).replace(' ', '-')))
                .containsAll(coins);
    }

    @Test
    void everyAlgorithmIsListedInTheSettingsReference() {
        assertThat(new ManualTables("reference/settings.md")
                        .rows()
                        .filter(row -> row.get(0).startsWith("`algorithm`")))
                .singleElement()
                .satisfies(row -> assertThat(ManualTables.code(row.get(1)))
                        .containsExactlyInAnyOrderElementsOf(ProofOfWorks.load().names().stream()
                                .filter(name -> !name.equals(ShiftedSha256d.NAME))
                                .toList()));
    }

    @Test
    void everyPayoutSchemeIsDocumented() {
        assertThat(ReferenceTablesTest.names("concepts/payouts.md", "scheme"))
                .containsExactlyInAnyOrderElementsOf(PayoutSchemes.builtIn());
    }

    @Test
    void everyEventIsDocumented() {
        assertThat(ReferenceTablesTest.names("reference/embedding.md", "event"))
                .containsExactlyInAnyOrderElementsOf(
                        SampleEvents.types().stream().map(Class::getSimpleName).toList());
    }

    @Test
    void gatewayPublishesEveryPublicAndAccountEventUnderADistinctType() throws ReflectiveOperationException {
        List<PoolEvent> events = SampleEvents.with("text");
        List<EventView> shown = new ArrayList<>();
        EventRing ring = new EventRing(0);
        ring.attach(shown::add);

        events.forEach(ring::onEvent);

        assertThat(shown)
                .hasSameSizeAs(events.stream()
                        .filter(event -> EventView.isPublic(event) || event instanceof PoolEvent.AccountEvent)
                        .toList())
                .extracting(EventView::type)
                .doesNotHaveDuplicates();
        assertThat(shown)
                .filteredOn(view -> !view.needsAccountCredential())
                .hasSameSizeAs(events.stream().filter(EventView::isPublic).toList());
    }
}
