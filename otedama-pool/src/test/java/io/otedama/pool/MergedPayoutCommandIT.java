package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.Pool;
import io.otedama.chain.Network;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.payout.PayoutTerms;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.drill.PaymentAudit;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.DataCommands;
import io.otedama.pool.testkit.QuickDemo;
import io.otedama.pool.testkit.RegtestPool;
import io.otedama.pool.testkit.TestMiner;
import io.otedama.pow.ScryptProofOfWork;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The payout commands pay a merge-mined coin from the kind of wallet that such coins have. */
@Timeout(300)
@Tag(Tags.SLOW)
class MergedPayoutCommandIT {
    private static final String MINER = "mrCDrCybB6J1vRfbwM5hemdJz73FwDBC8r";
    private static final String MERGED_ADDRESS = "mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn";

    @TempDir
    Path data;

    @Test
    void payoutCommandPaysTheMergedCoinOfAStoppedPoolOnce() throws Exception {
        try (MergedChildren children = new MergedChildren()) {
            mine(children);
            long owed = payout("plan", "--coin", "doge").path("total").asLong();
            assertThat(owed).isPositive();
            children.chain(98).mineBlocks(3); // This gives the wallet enough funds.

            JsonNode run = payout("run", "--coin", "DOGE", "--wallet", children.url(98));
            assertThat(run.path("amount").asLong()).as("%s", run).isEqualTo(owed);
            assertThat(payout("status", "--coin", "dogecoin-regtest").path("open"))
                    .hasSize(1);
            run = payout("run", "--coin", "DOGE", "--wallet", children.url(98));
            assertThat(run.path("payments").asInt()).as("%s", run).isZero();
            children.chain(98).mineBlocks(1);
            assertThat(PaymentAudit.received(children.chain(98), MERGED_ADDRESS))
                    .isEqualTo(owed);

            CommandRun wrong = command("payout", "status", "--coin", "BTC");
            assertThat(wrong.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
            assertThat(wrong.err()).contains("--coin", "never merge-mined 'BTC'", "Use one of DOGE, PEP");
        }
    }

    /** Mines until the miner has a payable balance in the merged coin. The pool itself pays nobody. */
    private void mine(MergedChildren children) throws Exception {
        RegtestChain parent = RegtestChain.builder()
                .network(Network.LITECOIN_REGTEST)
                .proofOfWork(new ScryptProofOfWork())
                .build();
        StratumServer stratum = new StratumServer(StratumConfig.builder()
                .listen(new InetSocketAddress("127.0.0.1", 0))
                .build());
        try (RegtestServer node = RegtestServer.start(parent);
                Pool pool = children.addTo(
                                RegtestPool.builder(node.url(), MINER, stratum)
                                        .payout(PayoutTerms.of("prop"))
                                        .journal(FileJournal.open(
                                                DataDirectory.JOURNAL.in(data), JournalConfig.defaults())),
                                false)
                        .build()) {
            pool.start();
            try (TestMiner miner = new TestMiner(
                    stratum.localAddress().getPort(),
                    new ScryptProofOfWork(),
                    MINER + ".rig",
                    "d=0.001, doge=" + MERGED_ADDRESS)) {
                miner.start();
                await().atMost(Duration.ofMinutes(2))
                        .until(() -> pool.merged().get(0).payable() > 0);
            }
        }
    }

    @Test
    void payoutCommandWorksOnTheMergedChainOfADemo() throws Exception {
        CommandRun demo = CommandRun.of(QuickDemo.arguments(data, "--merged", "--algorithm", "scrypt", "--blocks", "2")
                .toArray(String[]::new));
        assertThat(demo.exitCode()).as(demo.err()).isZero();
        assertThat(payout("run", "--coin", "DOGE").path("state").asText()).isEqualTo("idle");
    }

    private JsonNode payout(String command, String... options) throws IOException {
        return new DataCommands(data).payout(command, options);
    }

    private CommandRun command(String... args) {
        return new DataCommands(data).run(args);
    }
}
