package io.otedama.examples.guides;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.testkit.Tags;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tags.LONG)
@NeedsBitcoind
class UpstreamsGuideIT extends GuideRunner {
    private final Excerpt init = block("init --upstream");
    private final Excerpt onePool = block("listen:");
    private final Excerpt failOver = block("priority:");
    private final Excerpt split = block("weight:");

    UpstreamsGuideIT() {
        super("docs/guides/upstreams.md");
    }

    @Test
    void minersUseOneUpstreamThenFailOverThenSplitHashrate() throws Exception {
        Host farm = host("farm");
        Host bigHost = host("pool.example");
        Daemon network = Daemon.bitcoind(bigHost, Daemon.LOGIN);
        RunningPool big = PublicPool.startWithTls(bigHost, farm);

        farm.run(init.text(), "", "");
        mineOnce(farm, network);
        farm.saveSettings(onePool.text());
        assertThat(farm.run(Host.OTEDAMA + " check").output()).contains("check: upstream big height=2 ");
        mineOnce(farm, network);
        await().until(() -> big.get("workers").toString().contains("farm.otedama"));

        failOver(farm, network);

        Host smallHost = host("other.example");
        smallHost.shareNodeOf(bigHost);
        PublicPool.start(smallHost);
        farm.saveSettings(onePool.text());
        farm.addSettings("pool.yaml", split.text());
        RunningPool pool = farm.startPool(Host.OTEDAMA + " run");
        await("a turn of each source").pollInterval(Duration.ofSeconds(3)).until(() -> {
            pool.mineBlock(network, "rig");
            return accepted(pool, "big") > 0 && accepted(pool, "small") > 0;
        });
    }

    private static void mineOnce(Host farm, Daemon network) {
        RunningPool pool = farm.startPool(Host.OTEDAMA + " run");
        pool.mineBlock(network, "rig");
        pool.command().stop();
        assertThat(pool.command().output()).doesNotContain("ignores the ledger");
    }

    private void failOver(Host farm, Daemon network) throws Exception {
        Daemon own = Daemon.bitcoind(farm, Daemon.LOGIN);
        for (int height = 1; height <= network.height(); height++) {
            own.cli("submitblock " + network.cli("getblock " + network.cli("getblockhash " + height) + " 0"));
        }
        farm.addSettings("pool.yaml", failOver.text());
        RunningPool pool = farm.startPool(Host.OTEDAMA + " run");
        await().until(() -> source(pool, "own").path("state").asText().equals("ACTIVE"));

        own.stop();

        await().until(() -> source(pool, "backup").path("state").asText().equals("ACTIVE"));
        pool.mineBlock(network, "rig");
        await().until(() -> accepted(pool, "backup") == 1);
        pool.command().stop();
    }

    private static int accepted(RunningPool pool, String name) throws Exception {
        return source(pool, name).findPath("accepted").asInt();
    }

    private static JsonNode source(RunningPool pool, String name) throws Exception {
        return pool.get("upstreams")
                .path("items")
                .valueStream()
                .filter(source -> source.path("name").asText().equals(name))
                .findAny()
                .orElseThrow();
    }
}
