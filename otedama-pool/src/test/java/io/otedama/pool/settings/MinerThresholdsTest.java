package io.otedama.pool.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Network;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.input.EnvironmentText;
import io.otedama.pool.input.Problems;
import io.otedama.pool.input.Section;
import io.otedama.pool.input.YamlFile;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.DataCommands;
import io.otedama.spi.BootRecord;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.FeeRate;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Per-miner payment thresholds, in the settings and on the command line. */
class MinerThresholdsTest {
    private static final String ALICE = "bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9";
    private static final String BOB = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
    private static final String DOGE = "DDogepartyxxxxxxxxxxxxxxxxxxw1dfzr";
    private static final String WALLET = "http://u:p@127.0.0.1:1/wallet/w";
    private static final String VALID_YAML =
            "nodes: http://u:p@127.0.0.1:1\naddress: " + BOB + "\npayout: pplns\nwallet: " + WALLET + "\n";
    private static final String MERGED = "merged:\n  - { chain: doge, nodes: 'http://u:p@127.0.0.1:1', address: " + DOGE
            + ", wallet: '" + WALLET + "', payments: { thresholds: { %s: 500 } } }\n";

    @TempDir
    Path directory;

    private PoolSettings read(String yaml) throws IOException {
        Path file = Files.writeString(directory.resolve("pool.yaml"), yaml);
        Problems problems = new Problems(key -> key);
        Section root = new Section("", YamlFile.read(file), problems, new EnvironmentText(name -> null));
        return new SettingsReader(root, problems).read();
    }

    private List<String> problems(String yaml) {
        return catchThrowableOfType(ConfigurationException.class, () -> read(yaml)).problems().stream()
                .map(ConfigProblem::toString)
                .toList();
    }

    @Test
    void thresholdsAreKeyedByMinerAddress() throws IOException {
        PoolSettings settings = read(VALID_YAML + "payments:\n  threshold: 70\n  thresholds:\n    " + ALICE
                + ": 5_000\n    " + BOB.toUpperCase(Locale.ROOT) + ": '60'\n" + MERGED.formatted(DOGE));
        assertThat(Objects.requireNonNull(settings.wallet()).policy().thresholds())
                .isEqualTo(Map.of(ALICE, 5_000L, BOB.toUpperCase(Locale.ROOT), 60L));
        assertThat(Objects.requireNonNull(settings.merged().get(0).wallet())
                        .policy()
                        .thresholds())
                .isEqualTo(Map.of(DOGE, 500L));
    }

    @Test
    @Tag(Tags.SLOW)
    void rejectsInvalidAddressOrThreshold() {
        String own = VALID_YAML + "payments: { thresholds: ";
        assertThat(problems(own + "{ " + DOGE + ": 5 } }"))
                .singleElement()
                .asString()
                .startsWith("payments.thresholds: address " + DOGE + " belongs to dogecoin")
                .endsWith("Use addresses of bitcoin-regtest");
        assertThat(problems(VALID_YAML + MERGED.formatted(ALICE)))
                .singleElement()
                .asString()
                .startsWith("merged[0].payments.thresholds: address " + ALICE + " belongs to bitcoin-regtest")
                .endsWith("Use addresses of dogecoin");
        assertThat(problems(own + "{ rig: 5, " + ALICE + ": 0, " + BOB + ": 0.1 } }"))
                .hasSize(3)
                .anyMatch(p -> p.startsWith("payments.thresholds." + BOB + ": '0.1' is not a whole number"))
                .anyMatch(p -> p.startsWith("payments.thresholds: " + ALICE + " has 0. "))
                .anyMatch(p -> p.startsWith("payments.thresholds: address rig is "));
        assertThat(problems(own + "5000 }"))
                .containsExactly("payments.thresholds: is a text. Write its keys below it, indented, or leave it out");
    }

    @Test
    @Tag(Tags.SLOW)
    void payoutCommandsAcceptThresholdsAsOptions() throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(1_024).order(ByteOrder.LITTLE_ENDIAN);
        try (FileJournal journal = FileJournal.open(DataDirectory.JOURNAL.in(directory), JournalConfig.defaults())) {
            journal.append(new BootRecord().encode(bytes, 0, 1, Network.BITCOIN_REGTEST.genesis(), "rig"));
            for (String miner : List.of(ALICE, BOB)) {
                journal.append(new CorrectionRecord().encode(bytes, 0, 20_000, "chain", miner, "test"));
            }
            journal.flush();
        }
        DataCommands commands = new DataCommands(directory);
        String low = ALICE.toUpperCase(Locale.ROOT) + "=20000";
        JsonNode plan = commands.payout("plan", "--thresholds", low, "--thresholds", BOB + "=20001");
        assertThat(plan.path("total").asLong()).isEqualTo(20_000);
        assertThat(plan.path("accounts").get(0).path("address").asText()).isEqualTo(ALICE);

        for (CommandRun wrong : List.of(
                commands.run("payout", "plan", "--thresholds", DOGE + "=5"),
                commands.run("payout", "run", "--thresholds", DOGE + "=5", "--wallet", WALLET))) {
            assertThat(wrong.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
            assertThat(wrong.err()).contains("--thresholds: address " + DOGE + " belongs to dogecoin");
        }
    }

    @Test
    void maxFeeDefaultsToChainValueUnlessConfigured() throws IOException {
        Network dogecoin = Network.named("dogecoin").orElseThrow();
        WalletSettings defaults = Objects.requireNonNull(read(VALID_YAML).wallet());
        assertThat(defaults.policyOn(dogecoin).maxFee()).isEqualTo(1_000_000_000);
        assertThat(defaults.policyOn(dogecoin).dust()).isEqualTo(1_000_000);
        assertThat(defaults.policyOn(Network.named("pepecoin").orElseThrow()).maxFee())
                .isEqualTo(1_000_000_000);
        assertThat(Network.known())
                .filteredOn(chain -> chain.rules().family() == null)
                .filteredOn(chain ->
                        !chain.name().startsWith("dogecoin") && !chain.name().startsWith("pepecoin"))
                .allSatisfy(
                        chain -> assertThat(defaults.policyOn(chain).maxFee()).isEqualTo(10_000_000));

        WalletSettings configured = Objects.requireNonNull(
                read(VALID_YAML + "payments: { maxFee: 10000000 }").wallet());
        assertThat(configured.policyOn(dogecoin).maxFee()).isEqualTo(10_000_000);
    }

    @Test
    void planExcludesPaymentsBelowDustLimitOfChain() throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(1_024).order(ByteOrder.LITTLE_ENDIAN);
        try (FileJournal journal = FileJournal.open(DataDirectory.JOURNAL.in(directory), JournalConfig.defaults())) {
            journal.append(new BootRecord()
                    .encode(bytes, 0, 1, Network.named("dogecoin").orElseThrow().genesis(), "rig"));
            journal.append(new CorrectionRecord().encode(bytes, 0, 999_999, "chain", DOGE, "test"));
            journal.flush();
        }
        JsonNode plan = new DataCommands(directory).payout("plan", "--threshold", "1");
        assertThat(plan.path("accounts").get(0).path("reason").asText()).isEqualTo("dust");
    }

    @Test
    void theFeeRateIsFixedOrEstimatedAndMayHaveALimit() throws IOException {
        PoolSettings fixed = read(VALID_YAML + "payments: { feeRate: 200, maxFeeRate: 50000 }");
        assertThat(Objects.requireNonNull(fixed.wallet()).policy().feeRate()).isEqualTo(FeeRate.fixed(200));
        assertThat(Objects.requireNonNull(fixed.wallet()).policy().maxFeeRate()).isEqualTo(50_000);
        PoolSettings estimated = read(VALID_YAML + "payments: { feeTarget: 24 }");
        assertThat(Objects.requireNonNull(estimated.wallet()).policy().feeRate().targetBlocks())
                .isEqualTo(24);

        assertThat(problems(VALID_YAML + "payments: { feeTarget: 0 }"))
                .singleElement()
                .asString()
                .contains("payments.feeTarget");
        assertThat(problems(VALID_YAML + "payments: { feeRate: -1 }"))
                .singleElement()
                .asString()
                .contains("payments.feeRate");
        assertThat(problems(VALID_YAML + "payments: { feeRate: 2000, maxFeeRate: 50 }"))
                .singleElement()
                .asString()
                .contains("payments.maxFeeRate");
    }
}
