package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.health.HealthCode;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The committed reference is what its declarations generate. With {@code -Ddocs.rewrite=true}, this renews it. */
@Tag(Tags.SLOW)
class GeneratedReferenceTest {
    private static final String RENEW = "./mvnw -Pquick test -pl otedama-pool -am -Dtest=GeneratedReferenceTest"
            + " -Dsurefire.failIfNoSpecifiedTests=false -Ddocs.rewrite=true";

    @Test
    void commands() throws IOException {
        assertCurrent("docs/reference/commands.md", new CommandsPage().text());
    }

    @Test
    void routes() throws IOException {
        JsonNode document = RoutesPage.servedDocument();

        assertCurrent("docs/reference/openapi.json", StableJson.of(document, 4));
        assertCurrent("docs/reference/routes.md", new RoutesPage(document).text());
    }

    @Test
    void healthCodes() throws IOException {
        HealthCodesPage page = new HealthCodesPage(WrittenRemedies.ofRepository());

        assertCurrent("docs/reference/health-codes.md", page.text());
        assertCurrent(
                "otedama-gateway/src/main/resources/webroot/assets/health-codes.json",
                StableJson.of(page.forConsole(), 2));
    }

    /** A page with only one of a code's remedies would tell the victim of a theft to book it as a payout. */
    @Test
    void everyRemedyOfACodeIsFound() throws IOException {
        WrittenRemedies remedies = WrittenRemedies.ofRepository();

        assertThat(remedies.of(HealthCode.PAYMENTS_UNBOOKED)).anyMatch(text -> text.contains("secure the wallet"));
        assertThat(remedies.of(HealthCode.MAIN_POOL_NO_CONTACT)).isEqualTo(remedies.of(HealthCode.MAIN_POOL_LAGGING));
        assertThat(remedies.incomplete())
                .as("The page lacks a remedy of these codes. Write it in a form that WrittenRemedies can read")
                .containsExactlyInAnyOrder(
                        HealthCode.JOBS_DROPPED_EARLY,
                        HealthCode.KAFKA_MESSAGE_LIMIT,
                        HealthCode.RESERVE_EXHAUSTED,
                        HealthCode.STORE_FAILING,
                        HealthCode.UPSTREAM_DOWN);
    }

    @Test
    void metrics(@TempDir Path directory) throws Exception {
        List<RegisteredMetrics.Metric> metrics = RegisteredMetrics.ofEveryKindOfPool(directory);

        // Before the page is renewed. PromisedRunTest sees the labels too, but only those of one kind of pool.
        new PromisedList("registered-metrics.txt", "Metrics of every kind of pool, and their types")
                .check(metrics.stream()
                        .map(metric -> metric.name() + " " + metric.type())
                        .collect(Collectors.toCollection(TreeSet::new)));
        assertCurrent("docs/reference/metrics.md", MetricsPage.text(metrics));
    }

    private static void assertCurrent(String name, String generated) throws IOException {
        Path file = SourceTree.ofRepository().root().resolve(name);
        if (Boolean.getBoolean("docs.rewrite")) {
            Files.writeString(file, generated);
        }
        assertThat(file)
                .as("%s is outdated. Renew it with%n%s%n", name, RENEW)
                .usingCharset("UTF-8")
                .hasContent(generated);
    }
}
