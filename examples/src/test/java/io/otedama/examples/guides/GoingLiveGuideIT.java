package io.otedama.examples.guides;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.testkit.Tags;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The public test networks are left out, and the mainnet node has no peers and only its genesis block. */
@NeedsBitcoind
@Tag(Tags.LONG)
class GoingLiveGuideIT extends GuideRunner {

    private static final String SIGNET_MINER = "tb1qw508d6qejxtdg4y5r3zarvary0c5xw7kxpjzsx";
    private static final int SIGNET_RPC = 38332;

    /** The blocks that mature a reward take about 500 million hashes. */
    private static final Duration MATURITY_TIMEOUT = Duration.ofHours(1);

    private final Excerpt signet = block("signetchallenge");
    private final Excerpt run = block("otedama init");
    private final Excerpt mine = block("otedama mine");
    private final Excerpt firstTrial = block("First trial block");
    private final Excerpt transactions = block("listtransactions");
    private final Excerpt restore = block("otedama restore");
    private final Excerpt check = block("otedama check");
    private final Excerpt checklist = block("check: missing");

    GoingLiveGuideIT() {
        super("docs/start/going-live.md");
    }

    @Test
    void signetPaysBeforeAndAfterARestoreAndMainnetListsWhatIsMissing() throws Exception {
        Host rehearsal = host("rehearsal");
        Daemon node = startNode(rehearsal);
        RunningPool pool = rehearsal.startPool(run.text());
        assertThat(pool.command().output()).contains("chain=bitcoin-signet");

        rehearsal.fillIn("ADDRESS", SIGNET_MINER);
        Command miner = startMiner(rehearsal);
        pool.command().awaitOutput("First trial block.*\\n");
        pool.command().assertShows(rehearsal.substitute(firstTrial.text()));
        await("a mature block")
                .atMost(MATURITY_TIMEOUT)
                .pollInterval(Duration.ofSeconds(2))
                .failFast("the miner has exited", () -> !miner.shell().isAlive())
                .until(() -> node.height() > 100);
        await("a payment from the wallet")
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> rehearsal.run(transactions.text()).output().contains("\"send\""));

        miner.kill();
        pool.command().kill();
        node.stop();
        restoreAndPayAgain(rehearsal, startNode(rehearsal));

        Host production = host("production");
        Daemon.bitcoindOn(production, "server=1\n", "main", Daemon.BITCOIN_RPC);
        production.run("otedama init --yes --mode shared --wallet pool");
        production.run(check.text()).assertShows(checklist.text());
    }

    private void restoreAndPayAgain(Host host, Daemon node) {
        long paymentsBefore = payments(node);
        RunningPool restored = host.startPool(restore.text());
        assertThat(restored.command().output()).contains(page.inline("complete=true"));

        Command miner = startMiner(host);
        await("a payment by the restored pool")
                .atMost(MATURITY_TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> payments(node) > paymentsBefore);
        miner.kill();
        await().pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() ->
                        assertThat(restored.request("/health/ready").body()).contains("\"troubles\":[]"));
        restored.command().stop();
    }

    /** The first value of a key counts, so the node has no fallback fee, like the reader's. */
    private Daemon startNode(Host host) throws IOException {
        return Daemon.bitcoindOn(host, signet.text() + "fallbackfee=0\n", "signet", SIGNET_RPC);
    }

    /** The hosts' JVM options turn off the compiler that hashes quickly. */
    private Command startMiner(Host host) {
        return host.start("unset JDK_JAVA_OPTIONS\n" + mine.text());
    }

    private static long payments(Daemon node) {
        return node.cli("-rpcwallet=pool listtransactions '*' 10000")
                .lines()
                .filter(line -> line.contains("\"send\""))
                .count();
    }
}
