package io.otedama.pool.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.pool.console.ExitCode;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.pool.testkit.QuickDemo;
import io.otedama.pool.testkit.RunningCommand;
import io.otedama.pool.testkit.StepMiner;
import io.otedama.pow.Sha256dProofOfWork;
import io.otedama.testkit.Tags;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The state that survives when a demo stops or is killed. */
@Tag(Tags.SLOW)
class DataDirectoryIT {
    private static final Pattern HEIGHT = Pattern.compile("reward \\S+, height (\\d+)");

    @TempDir
    Path data;

    @Test
    void secondDemoResumesWhereFirstStopped() throws Exception {
        String first = runDemo("--blocks", "2");
        String second = runDemo("--blocks", "2");

        assertThat(heightIn(first)).isEqualTo(2);
        assertThat(heightIn(second)).isEqualTo(4);
        assertThat(second).contains("2 blocks in the chain").doesNotContain("differ from the chain");
    }

    @Test
    void chainKeepsItsCoinbaseMaturityAcrossRestarts() throws Exception {
        runDemo("--blocks", "5", "--maturity", "3", "--durability", "os");
        try (CommandThread other = start("--blocks", "1", "--maturity", "4")) {
            assertThat(other.awaitExit()).isEqualTo(ExitCode.CONFIGURATION);
            assertThat(other.err()).contains("--data: ", "coinbaseMaturity is 3 there, not 4");
        }
        try (CommandThread restarted = start("--miners", "0")) {
            mine(restarted, 1); // The new block makes an older one mature.
            restarted.awaitErr(" is MATURE");
        }
    }

    @Test
    @Tag(Tags.PROCESS)
    void killedDemoResumesAndItsLedgerVerifies() throws Exception {
        try (PoolProcess first = QuickDemo.startProcess(data, "--maturity", "1", "--miners", "0")) {
            mine(first, 2);
            // Block submission does not wait for a slow disk, so the chain may have the block before the journal does.
            await().until(() -> isJournaled(2));
            first.kill();
        }
        String second = runDemo("--blocks", "1");

        assertThat(heightIn(second)).isGreaterThanOrEqualTo(2);
        assertThat(second).doesNotContain("differ from the chain");
        CommandRun verify = CommandRun.of("ledger", "verify", "--data", data.toString());
        assertThat(verify.exitCode()).as(verify.err()).isZero();
    }

    /** Mines blocks on a demo that has no other miners. */
    private static void mine(RunningCommand demo, int blocks) throws Exception {
        try (StepMiner miner = new StepMiner(demo.awaitPort(), new Sha256dProofOfWork())) {
            miner.mine(blocks);
        }
    }

    private boolean isJournaled(int height) {
        return JournalCommandTest.journal("tail", data, "--from", "1").out().stream()
                .anyMatch(line -> line.contains(" BLOCK ") && line.contains(" height=" + height + " "));
    }

    private String runDemo(String... options) throws Exception {
        try (CommandThread demo = start(options)) {
            assertThat(demo.awaitExit()).as(demo.err()).isZero();
            assertThat(demo.out().get(3)).startsWith("demo: blocks=" + options[1] + " ");
            return demo.err();
        }
    }

    private CommandThread start(String... options) {
        return QuickDemo.start(data, options);
    }

    private static int heightIn(String err) {
        Matcher height = HEIGHT.matcher(err);
        assertThat(height.find()).as(err).isTrue();
        return Integer.parseInt(height.group(1));
    }
}
