package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.EarningsReport;
import io.otedama.chain.Difficulty;
import io.otedama.gateway.view.SourceView;
import io.otedama.spi.UpstreamVerdict;
import io.otedama.upstream.SourceStatus;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests how the dashboard shows backup and upstream pools, in a real browser. */
class BackupPoolsIT extends BrowserSession {
    private static final String HOSTILE = "<img src=x onerror=window.hacked=1>";

    private static JsonObject pool(String key, boolean ready, String payout, String... addresses) {
        return new JsonObject()
                .put("pool", key)
                .put("ready", ready)
                .put("addresses", new JsonArray(List.of(addresses)))
                .put("payout", payout)
                .put("feeBasisPoints", 150)
                .put("loadPercent", 12)
                .put("untilAt", 1_800_000_000_000L);
    }

    @Test
    void backupPoolAddressesAreCopyableAndEscaped() {
        ScriptedPool scripted = ScriptedPool.of(20);
        try (ScriptedGateway gateway = new ScriptedGateway(scripted)) {
            page.open(gateway.url());
            page.awaitText(LIVE, "Live");
            assertThat(page.text("main")).doesNotContain("Backup pools");
            scripted.backups
                    .add(pool(
                            "1a2b3c4d",
                            true,
                            "pplns",
                            "stratum+tcp://pool-b.example:3333",
                            "stratum2+tcp://pool-b.example:3336/9bXiEd8boQVhq7WddEcERUL5tyyJVFYdU8th3HfbNXK3Yw6GRXh"))
                    .add(pool("5e6f7a8b", false, HOSTILE, HOSTILE));
            page.open(gateway.url() + "#/blocks");
            page.open(gateway.url() + "#/");
            page.awaitText("main", text -> text.contains("Backup pools") && text.contains("Pool 1a2b3c4d"));
            assertThat(page.text("[data-ready=true]")).contains("Available", "PPLNS · fee 1.50", "pool-b.example");
            assertThat(page.text("[data-ready=false]")).contains("Unavailable", HOSTILE);
            assertThat(page.count("[data-ready] .copy")).isEqualTo(3);
            assertThat(page.script("return window.hacked === undefined")).isEqualTo(true);
            assertThat(page.accessibilityViolations()).isEmpty();
            page.screenshot("backups-light");
            page.phone(false);
            page.assertFitsThePhone();
            page.screenshot("backups-phone");
            assertThat(page.consoleErrors()).isEmpty();
        }
    }

    @Test
    void upstreamPoolsAreListedOnlyWhenConfigured() {
        ScriptedPool scripted = ScriptedPool.of(20);
        try (ScriptedGateway gateway = new ScriptedGateway(scripted)) {
            page.open(gateway.url());
            page.awaitText(LIVE, "Live");
            assertThat(page.text("main")).doesNotContain("Upstream pools");

            Map<UpstreamVerdict, Long> verdicts = Map.of(UpstreamVerdict.ACCEPTED, 4_321L, UpstreamVerdict.STALE, 17L);
            EarningsReport.Account earnings =
                    new EarningsReport.Account("", "daily", 500_000, 1_000, 973, 0.973, null, List.of());
            Stream.of(
                            new SourceStatus(
                                    "big", SourceStatus.State.ACTIVE, "", 1, 70, 0.7, Difficulty.of(65_536), verdicts),
                            new SourceStatus("hub", SourceStatus.State.RECOVERING, HOSTILE, 1, 30, 0.3, null, Map.of()),
                            new SourceStatus("own", SourceStatus.State.STANDBY, "", 2, 1, 0, null, Map.of()))
                    .map(source -> SourceView.of(
                            source,
                            Optional.of(earnings).filter(any -> source.name().equals("big"))))
                    .forEach(source -> scripted.upstreams.add(JsonObject.mapFrom(source)));
            page.open(gateway.url() + "#/blocks");
            page.open(gateway.url() + "#/");
            page.awaitText("main", text -> text.contains("Upstream pools") && text.contains("Recovering"));

            assertThat(page.text("main")).contains("4,321", "97.3", "Standby", HOSTILE);
            assertThat(page.accessibilityViolations()).isEmpty();
            page.screenshot("upstreams-light");
            page.phone(false);
            page.assertFitsThePhone();
            assertThat(page.consoleErrors()).isEmpty();
        }
    }
}
