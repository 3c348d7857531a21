package io.otedama.pool.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.otedama.account.AccountPolicy;
import io.otedama.account.Logins;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.event.PoolEvent.PaymentConfirmed;
import io.otedama.internal.Directories;
import io.otedama.node.CoreNode;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payout.PayoutTerms;
import io.otedama.pool.testkit.LoggedLines;
import io.otedama.testkit.Tags;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Tags.SLOW)
class SimulateIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir
    Path data;

    private OtedamaBuilder builder() {
        return Otedama.builder()
                .payout(PayoutTerms.prop().withFeePercent(1))
                .listen("127.0.0.1:0")
                .noDashboard()
                .data(data);
    }

    @Test
    void paysNamedMinersKeepsThatOverARestartAndLeavesARealPoolAnEmptyLedger() {
        CompletableFuture<PaymentConfirmed> payment = new CompletableFuture<>();
        OtedamaBuilder simulated = builder()
                .simulate("alice")
                .minerPassword("secret")
                .payments(PaymentPolicy.defaults().withThreshold(5_000_000))
                .accounts(AccountPolicy.defaults().withLogins(Logins.NAMES))
                .on(PaymentConfirmed.class, payment::complete);
        try (Otedama pool = simulated.start()) {
            assertThat(payment).succeedsWithin(PATIENCE);
            await().until(() -> pool.balance("alice").orElseThrow().paid() > 0);
            assertThat(pool.payouts().next().threshold()).isEqualTo(5_000_000);
        }
        try (Otedama pool = simulated.start()) {
            assertThat(pool.balance("alice").orElseThrow().paid()).isPositive();
        }

        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build());
                Otedama real = builder()
                        .node(node.url())
                        .address(node.newWalletAddress())
                        .start()) {
            assertThat(real.balance("alice")).isEmpty();
        }
        assertThat(rejectedKeys(simulated)).containsExactly("data");
    }

    @Test
    void rejectsWhatIsRealFromEverySourceBeforeItWritesAnything(@TempDir Path elsewhere) throws Exception {
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build());
                CoreNode object = CoreNode.builder().endpoint(node.url()).build()) {
            Path file = Files.writeString(elsewhere.resolve("pool.yaml"), "nodes: " + node.url() + "\n");

            assertThat(rejectedKeys(
                            builder().node(node.url()).wallet(node.url()).address(node.newWalletAddress())))
                    .containsExactly("nodes", "wallet", "address");
            assertThat(rejectedKeys(builder().node(object))).containsExactly("node");
            assertThat(rejectedKeys(Otedama.builder(file).environment(Map.of()).data(data)))
                    .containsExactly("nodes");
            assertThat(rejectedKeys(builder().backup(backup -> backup.to(elsewhere))))
                    .containsExactly("backup");
            assertThat(rejectedKeys(builder()
                            .environment(
                                    Map.of("OTEDAMA_NODES", node.url(), "OTEDAMA_BACKUP_TO", elsewhere.toString()))))
                    .containsExactly("nodes", "backup");
        }
        assertThat(data).isEmptyDirectory();
    }

    /** A pool with a relative path looks for an earlier ledger under that path in each folder of the working directory. */
    @Test
    void aNewSimulationDoesNotWarnOfANeighbouringOne() throws Exception {
        Path relative = Path.of("target").resolve(data.getFileName());
        Path neighbour = Path.of("target").resolve(relative).toAbsolutePath();
        try {
            builder().data(neighbour).simulate().start().close();

            String log = LoggedLines.of(
                    "otedama-pool",
                    () -> builder().data(relative).simulate().start().close());

            assertThat(log).contains("Started a new, empty ledger").doesNotContain("a ledger of the same chain");
        } finally {
            Directories.delete(relative);
            Directories.delete(neighbour);
        }
    }

    @Test
    void aFailedBuildReleasesTheChain() {
        OtedamaBuilder builder = builder().simulate().noBackup().coinbaseTag("x".repeat(200));
        assertThatThrownBy(builder::build).hasMessageContaining("coinbaseTag");

        try (Otedama pool = builder.coinbaseTag("x").start()) {
            assertThat(pool.health().live()).isTrue();
        }
    }

    private static List<String> rejectedKeys(OtedamaBuilder builder) {
        try {
            builder.simulate("alice").build().close();
            return List.of();
        } catch (ConfigurationException e) {
            return e.problems().stream().map(ConfigProblem::key).toList();
        }
    }
}
