package io.otedama.examples.guides;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.math.BigDecimal;
import org.junit.jupiter.api.Test;

@NeedsBitcoind
class SoloGuideIT extends GuideRunner {
    private final Excerpt init = block("otedama init");
    private final Excerpt initOutput = block("Found a node");
    private final Excerpt writtenSettings = block("written by init");
    private final Excerpt run = block("^otedama run");
    private final Excerpt runOutput = block("stratum: listening");
    private final Excerpt mine = block("otedama mine");
    private final Excerpt status = block("otedama status");
    private final Excerpt foundBlock = block("^found block");

    SoloGuideIT() {
        super("docs/start/solo.md");
    }

    @Test
    void aBlockPaysItsWholeRewardToTheMiner() throws Exception {
        Host home = host("192.168.1.10");
        home.fillIn("127.0.0.1:18443", "127.0.0.1:8332");
        Daemon node = Daemon.bitcoind(home, "");

        home.run(init.text(), "", "").assertShows(home.substitute(initOutput.text()));
        String zmq = "tcp://127.0.0.1:";
        String commentedTopic = "https://ntfy.example/my-pool";
        assertThat(home.path("pool.yaml"))
                .hasContent(home.substitute(writtenSettings.text())
                        .replace(zmq + home.port(28332), zmq + 28332)
                        .replace(home.substitute(commentedTopic), commentedTopic));

        RunningPool pool = home.startPool(run.text());
        pool.command().assertShows(runOutput.text());
        assertThat(pool.adminKey()).startsWith("otk_");

        home.fillIn("ADDRESS", MINER);
        home.run(mine.text());
        pool.command().awaitOutput("found block.*\\n");
        pool.command().assertShows(foundBlock.text());
        await().until(() -> pool.get("workers").toString().contains(MINER + ".rig1"));
        await().until(() -> node.height() > 0);
        await().untilAsserted(() -> home.run(status.text()).assertShows("Health      all checks pass"));
        pool.command().stop();

        String firstBlock = node.cli("getblock " + node.cli("getblockhash 1") + " 2");
        assertThat(firstBlock).contains("\"value\": 50.00000000", "\"address\": \"" + MINER + "\"");
        assertThat(node.balance(MINER)).isGreaterThanOrEqualTo(BigDecimal.valueOf(50));
    }
}
