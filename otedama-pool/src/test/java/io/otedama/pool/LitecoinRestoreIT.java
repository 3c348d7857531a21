package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.pool.console.ExitCode;
import io.otedama.pool.testkit.CommandRun;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Pool, wallet and daemon come out of one backup: only the chain knows what was paid since, and the daemon has yet to read it. */
@Timeout(300)
class LitecoinRestoreIT {
    private static final int DEEP = 11;

    @TempDir
    private Path directory;

    @Test
    void nobodyIsPaidWhileTheDaemonLacksBlocks() throws Exception {
        Path nodes = directory.resolve("nodes");
        Path backup = directory.resolve("backup");
        try (LitecoinRegtest chain = LitecoinWallet.startWithBank(nodes);
                LitecoinWallet wallet = new LitecoinWallet(chain, "restored", 1)) {
            String miner = chain.newAddress(0, LitecoinWallet.BANK);
            PayingDirectory pool = new PayingDirectory(directory.resolve("data"), wallet);
            pool.owe(miner);
            LitecoinNode node = chain.node(0);
            wallet.stop();
            PayingDirectory.copy(nodes.resolve("node0"), backup);
            wallet.launch();

            PayingDirectory restored = pool.copy(directory.resolve("copy"));
            int before = node.height();
            assertThat(pool.payout("run").exitCode()).isZero();
            wallet.mine(DEEP);
            List<String> blocks = wallet.blocksAfter(before);

            wallet.stop();
            node.replaceData(backup);
            wallet.launch();
            blocks.forEach(block -> node.call("submitheader", block.substring(0, 160)));
            CommandRun early = restored.payout("run");
            assertThat(early.exitCode()).isEqualTo(ExitCode.FAILURE);
            assertThat(early.err()).contains("the wallet is behind its chain");

            blocks.forEach(block -> node.call("submitblock", block));
            CommandRun held = restored.payout("run");
            assertThat(held.exitCode()).isEqualTo(ExitCode.FAILURE);
            assertThat(held.err()).contains("payout book");
            assertThat(pool.received(miner)).isEqualTo(PayingDirectory.OWED);
        }
    }
}
