package io.otedama.pool.data;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.chain.Network;
import io.otedama.internal.LittleEndian;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.spi.BootRecord;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.MergedRecord;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that work on a pool take its data directory and its payment policy from the pool's own settings. */
class SettingsOfCommandsTest {
    private static final String ALICE = "bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9";

    @TempDir
    Path home;

    private Path data;
    private Path config;

    @BeforeEach
    void createStoppedPoolWithDebtsInBothCoins() throws IOException {
        data = home.resolve("data");
        ByteBuffer bytes = LittleEndian.bytes(256);
        try (FileJournal journal = FileJournal.open(DataDirectory.JOURNAL.in(data), JournalConfig.defaults())) {
            journal.append(new BootRecord().encode(bytes, 0, 1, Network.BITCOIN_REGTEST.genesis(), "rig"));
            CorrectionRecord debt = new CorrectionRecord().encode(bytes, 0, 150_000_000, "chain", ALICE, "test");
            journal.append(MergedRecord.of("namecoin", debt));
            journal.append(debt);
            journal.flush();
        }
        config = Files.writeString(home.resolve("pool.yaml"), """
                data: %s
                nodes: ["http://user:${NOT_SET_FOR_COMMANDS}@127.0.0.1:1"]
                wallet: "http://user:${NOT_SET_FOR_COMMANDS}@127.0.0.1:1/wallet/pool"
                payments:
                  threshold: 200000000
                merged:
                  - chain: NMC
                    payments:
                      threshold: 300000000
                """.formatted(data));
    }

    private CommandRun run(String commandLine) {
        return CommandRun.of((commandLine + " --config " + config).split(" "));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "journal inspect",
                "journal tail",
                "ledger show",
                "ledger verify",
                "payout status",
                "payout plan",
                "guard list",
                "store rebuild",
                "federation key",
                "replica found"
            })
    void theDataDirectoryComesFromTheFileAndUnrelatedSecretsAreNotNeeded(String command) {
        CommandRun run = run(command);

        assertThat(run.exitCode()).as(run.err()).isZero();
    }

    @Test
    void planUsesPolicyOfEachCoinUnlessOptionOverridesIt() throws IOException {
        assertThat(plan("").path("threshold").asLong()).isEqualTo(200_000_000);
        assertThat(plan("").path("total").asLong()).isZero();
        assertThat(plan(" --coin NMC").path("threshold").asLong()).isEqualTo(300_000_000);
        assertThat(plan(" --threshold 1000000").path("total").asLong()).isEqualTo(150_000_000);
    }

    private JsonNode plan(String options) throws IOException {
        CommandRun plan = run("payout plan --json" + options);
        assertThat(plan.exitCode()).as(plan.err()).isZero();
        return new ObjectMapper().readTree(plan.out().get(0));
    }

    @Test
    void payoutRunReadsWalletFromConfigFile() {
        CommandRun run = run("payout run");

        assertThat(run.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(run.err()).contains("wallet", "NOT_SET_FOR_COMMANDS");
    }

    @Test
    void invalidPolicyDoesNotFallBackToDefaults() throws IOException {
        Files.writeString(config, "data: " + data + "\npayments:\n  maxFe: 5\n");

        CommandRun plan = run("payout plan");

        assertThat(plan.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(plan.err()).contains("payments.maxFe:");
    }
}
