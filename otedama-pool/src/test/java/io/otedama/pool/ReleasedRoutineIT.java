package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.account.AccountPolicy;
import io.otedama.account.Logins;
import io.otedama.gateway.notify.NotifyTarget;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.testkit.HttpReceiver;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pools and a signer finish what release 57e115386 left open, with the result that the release itself had. */
@Tag(Tags.SLOW)
class ReleasedRoutineIT extends ReleasedDirectories {
    private static final long COLD_STORAGE = 1_000_000_000L;

    /** An operator may have reviewed the sheet before the upgrade, so its id must still approve it. */
    @ParameterizedTest
    @CsvSource({OPEN_SHEET + ", pplns:fee=200", MARKED_LATE + ", prop:fee=200", PLUGIN + ", 'smpps:fee=200,price=9000'"
    })
    void anOpenSheetHasTheSameAmountsAndIsApprovedAndPaid(String name, String payout) throws IOException {
        try (ReleasedPools pools = new ReleasedPools(name, directory)) {
            ObjectNode sheet =
                    (ObjectNode) JSON.readTree(pools.released.value("sheet")).required("sheet");
            sheet.remove("notes"); // Their wording may change, like that of a reason.
            sheet.required("transactions").forEach(transaction -> ((ObjectNode) transaction).remove("reason"));
            String id = sheet.required("id").asText();

            try (Otedama pool = pools.pplnsPool("pool").payout(payout).start()) {
                await().untilAsserted(() -> assertContains(
                        JSON.readTree(pools.run("ledger reconcile --json --data pool")
                                        .get(0))
                                .path("sheet"),
                        sheet));
                assertThat(pools.run("ledger reconcile --approve " + id + " --data pool")
                                .get(0))
                        .startsWith("reconcile: sheet=" + id + " record=");
                pools.payAndConfirm(pool);
            }

            assertLedger(pools, "ledger after the approval and a payment");
        }
    }

    @Test
    void anOpenOutflowIsBookedAndNoEarlierSendIsChargedAgain() throws IOException {
        try (ReleasedPools pools = new ReleasedPools(COLD, directory)) {
            List<String> outflow = pools.released.values("open outflow");

            try (Otedama pool = pools.pplnsPool("pool")
                    .payments(ReleasedPools.ON_REQUEST.withColdStorage(COLD_STORAGE))
                    .start()) {
                pools.run("ledger withdraw --amount %s --reason rent --reference %s --data pool"
                        .formatted(outflow.get(1), outflow.get(0)));
                pools.payAndConfirm(pool);
            }

            assertLedger(pools, "ledger after the booking and a payment");
        }
    }

    /** Alice's balance is far above the daily limit, so only the moved allowance of the returned reward lets the signer pay it. */
    @Test
    void theSignerPaysAMovedAllowanceAndRemembersWhatItHasReported() throws Exception {
        try (ReleasedPools pools = new ReleasedPools(MOVED, directory)) {
            Path settings = pools.writeSignerSettings();
            Path alertsFile = pools.root.resolve("signer/alerts.json");
            JsonNode alerts = JSON.readTree(alertsFile.toFile());
            assertThat(pools.run("signer status --config signer.yaml"))
                    .zipSatisfy(
                            pools.released.values("signer status"),
                            (line, released) -> assertThat(line).startsWith(released));
            assertThat(pools.run(pools.released.value("move")).get(0))
                    .startsWith(pools.released.value("repeated move"));

            try (CommandThread signer = CommandThread.start("signer", "run", "--config=" + settings);
                    Otedama pool = pools.pplnsPool("pool")
                            .accounts(AccountPolicy.defaults()
                                    .withLogins(Logins.BOTH)
                                    .withAddressDelay(Duration.ZERO))
                            .wallet("signer://" + signer.awaitLine("signer: listening on "))
                            .walletKey(pools.root.resolve("signer/wallet.key"))
                            .start()) {
                pools.payAndConfirm(pool);
            }

            assertLedger(pools, "ledger after paying Alice");
            JsonNode later = JSON.readTree(alertsFile.toFile());
            assertThat(later.required("runMillis").asLong())
                    .isGreaterThan(alerts.required("runMillis").asLong());
            assertContains(later.at("/day/divided"), alerts.requiredAt("/day/divided"));
            assertContains(
                    later.at("/reportedMillis/UNSIGNED_SEND"), alerts.requiredAt("/reportedMillis/UNSIGNED_SEND"));
        }
    }

    /** The customer's alert would wait another 30 seconds, so the gateway's {@code ReleasedAlertsTest} reads it. */
    @Test
    void waitingNotificationsAreDelivered() throws IOException {
        Duration silence = Duration.ofSeconds(10);
        try (ReleasedPools pools = new ReleasedPools(FLEET, directory);
                HttpReceiver telegram = new HttpReceiver();
                HttpReceiver webhook = new HttpReceiver()) {
            // The file identifies a recipient by a hash that includes its port.
            Path outbox = pools.root.resolve("pool/notify.json");
            String key = "WEBHOOK-" + Integer.toHexString((webhook.url() + silence).hashCode());
            Files.writeString(outbox, Files.readString(outbox).replace(pools.released.value("webhook key"), key));

            try (Otedama pool = pools.hostingPool(telegram.url())
                    .notifications(
                            new NotifyTarget(NotifyTarget.Form.WEBHOOK, webhook.url(), "", "", "", List.of(), silence))
                    .start()) {
                assertThat(pool.contacts().list("alice")).hasSize(1);
                await().untilAsserted(() -> assertThat(received(webhook))
                        .contains("PAYMENTS_PAUSED", "alice.dead has sent no share", "alcie[.]rig")
                        .contains("alice.slow is underperforming", "alice.repaired is back to normal"));
            }
        }
    }

    private static String received(HttpReceiver receiver) {
        return receiver.posts().stream().map(HttpReceiver.Post::body).collect(Collectors.joining("\n"));
    }

    private static void assertLedger(ReleasedPools pools, String title) throws IOException {
        assertThat(pools.run("ledger verify --data pool").get(0)).startsWith("ledger: equal");
        assertThat(balances(pools.root.resolve("pool"))).isEqualTo(balances(pools.released.value(title)));
    }
}
