package io.otedama.examples.guides;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.testkit.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The public test networks are left out, and the mainnet node has no peers and only its genesis block. */
@NeedsBitcoind
@Tag(Tags.LONG)
class GoingLiveGuideIT extends GuideRunner {

    private static final String SIGNET_MINER = "tb1qw508d6qejxtdg4y5r3zarvary0c5xw7kxpjzsx";
    private static final int SIGNET_RPC = 38332;

    private final Excerpt signet = block("signetchallenge");
    private final Excerpt run = block("otedama init");
    private final Excerpt mine = block("otedama mine");
    private final Excerpt firstTrial = block("First trial block");
    private final Excerpt check = block("otedama check");
    private final Excerpt checklist = block("check: missing");

    GoingLiveGuideIT() {
        super("docs/start/going-live.md");
    }

    @Test
    void signetAcceptsATrialAndABlockAndMainnetListsWhatIsMissing() throws Exception {
        Host rehearsal = host("rehearsal");
        Daemon node = Daemon.bitcoindOn(rehearsal, signet.text(), "signet", SIGNET_RPC);
        RunningPool pool = rehearsal.startPool(run.text());
        assertThat(pool.command().output()).contains("chain=bitcoin-signet");

        rehearsal.fillIn("ADDRESS", SIGNET_MINER);
        Command miner = rehearsal.start(mine.text());
        pool.command().awaitOutput("First trial block.*\\n");
        pool.command().assertShows(rehearsal.substitute(firstTrial.text()));
        await().until(() -> node.height() > 0);
        miner.kill();
        pool.command().stop();

        Host production = host("production");
        Daemon.bitcoindOn(production, "server=1\n", "main", Daemon.BITCOIN_RPC);
        production.run("otedama init --yes --mode shared --wallet pool");
        production.run(check.text()).assertShows(checklist.text());
    }
}
