package io.otedama.examples.guides;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import org.junit.jupiter.api.Test;

@NeedsBitcoind
class DashboardGuideIT extends GuideRunner {
    private final List<Excerpt> settings = blocks("yaml");

    DashboardGuideIT() {
        super("docs/guides/dashboard.md");
    }

    @Test
    void aPrivatePoolHasItsOwnNameAndListsNoMiners() throws Exception {
        Host host = host("pool.example.org");
        Daemon node = Daemon.bitcoind(host, Daemon.LOGIN);
        host("mempool.example.org").listenIfUnused(443);
        host.saveSettings("nodes: " + Daemon.URL + "\npayout: solo\n");
        for (Excerpt addition : settings) {
            host.addSettings("pool.yaml", addition.text());
        }
        RunningPool pool = host.startPool(Host.OTEDAMA + " run");

        Command stranger = host.start(Host.OTEDAMA + " mine --user " + MINER + " --shares 1");
        pool.mineBlock(node, MINER + ".rig1", page.inline("correct-horse,"));

        assertThat(stranger.awaitExit()).isOne();
        assertThat(stranger.output()).contains("rejected this miner");
        assertThat(pool.request("/").body()).containsIgnoringCase("<!doctype html>");
        assertThat(pool.get("pool").toString())
                .contains("Garage Pool", "pool@example.org", "pool.example.org")
                .contains(host.substitute("https://mempool.example.org/block/"))
                .doesNotContain("correct-horse");
        await().until(() -> pool.get("miners/" + MINER + "/workers").toString().contains("rig1"));
        assertThat(pool.request("/api/v1/miners").statusCode()).isEqualTo(401);
    }
}
