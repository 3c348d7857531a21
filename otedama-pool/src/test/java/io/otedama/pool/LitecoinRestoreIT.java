package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.pool.console.ExitCode;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Restored data directories with a real wallet. */
@Timeout(300)
@Tag(Tags.DAEMON)
class LitecoinRestoreIT {
    private static final int FINAL_DEPTH = 11;

    @TempDir
    private Path directory;

    /**
     * Pool, wallet and daemon are restored from one backup. Later payments exist only on the chain, which the daemon
     * has yet to download.
     */
    @Test
    void noPayoutRunsWhileTheDaemonIsSyncing() throws Exception {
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
            wallet.mine(FINAL_DEPTH);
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

            // The payment above has its block's timestamp, which may be ahead of the clock, so a new journal would
            // treat it as unrecorded.
            try (LitecoinWallet fresh = new LitecoinWallet(chain, "corrected", 2)) {
                repeatACorrectionThatTheBackupLacks(fresh, chain.newAddress(0, LitecoinWallet.BANK));
            }
        }
    }

    /** The backup has an older version's format and does not contain the payee. */
    private void repeatACorrectionThatTheBackupLacks(LitecoinWallet wallet, String payee) throws IOException {
        PayingDirectory original = new PayingDirectory(directory.resolve("original"), wallet);
        PayingDirectory restored = new PayingDirectory(directory.resolve("restored"), wallet);
        wallet.mine(1);
        original.fundReserveInOlderFormat(3 * PayingDirectory.OWED);
        String backups = directory.resolve("backups").toString();
        runSuccessfully(original, "backup", backups);
        String correction = "ledger correct --from pool:reserve --reason refund --amount " + PayingDirectory.OWED
                + " --to " + payee;
        runSuccessfully(original, correction.split(" "));
        CommandRun paid = original.payout("run");
        assertThat(paid.exitCode()).as(paid.err()).isZero();
        String txid = original.openTransaction();
        runSuccessfully(restored, "restore", backups);

        assertThat(restored.payout("run").err()).contains("restored from a backup", "payout book");
        CommandRun booked = restored.payout("book", "all");
        assertThat(booked.exitCode()).as(booked.err()).isZero();
        String fromFees = correction.replace("pool:reserve", "pool:fee") + " --dry-run";
        assertThat(runSuccessfully(restored, fromFees.split(" ")))
                .as("pool:fee has nothing, and loses nothing")
                .contains("alreadyPaid=" + PayingDirectory.OWED);
        assertThat(runSuccessfully(restored, correction.split(" "))).contains("alreadyPaid=" + PayingDirectory.OWED);

        assertThat(restored.balance(payee, "payable")).isZero();
        assertThat(runSuccessfully(restored, "journal", "tail", "--from", "1"))
                .contains("OVERPAYMENT", txid, "RECONCILED");
        assertThat(runSuccessfully(restored, (correction + " --additional").split(" ")))
                .contains("alreadyPaid=0");
        assertThat(restored.balance(payee, "payable")).isEqualTo(PayingDirectory.OWED);
        runSuccessfully(restored, "ledger", "verify");
    }

    private static String runSuccessfully(PayingDirectory pool, String... args) {
        CommandRun run = CommandRun.of(
                Stream.concat(Stream.of(args), Stream.of("--data", pool.data().toString()))
                        .toArray(String[]::new));
        assertThat(run.exitCode()).as(run.err()).isZero();
        return String.join("\n", run.out());
    }
}
