package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.account.Contacts.Contact;
import io.otedama.pool.embed.Otedama;
import io.otedama.testkit.HttpReceiver;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The approved sheet, opening balances, contacts and backups of release ff3b92f57. */
@Tag(Tags.SLOW)
class ReleasedSheetIT extends ReleasedDirectories {
    private static final String CHAT = "987654321";

    @ParameterizedTest
    @ValueSource(strings = {"copy", "backup"})
    void eachKindOfBackupRestoresTheLedgerAndTheContacts(String backup) throws IOException {
        Path root = unpack(SHEET);

        ReleasedTranscript.run(root, "restore ./" + backup + " --data restored");

        assertThat(balances(root.resolve("restored")))
                .isEqualTo(balances(ReleasedTranscript.of(SHEET).value("ledger of " + backup)));
        assertThat(root.resolve("restored/contacts.json")).hasSameBinaryContentAs(root.resolve("pool/contacts.json"));
    }

    @Test
    void poolRepeatsNeitherSheetNorImportAndPaysAndAlertsItsCustomer() throws IOException {
        try (ReleasedPools pools = new ReleasedPools(SHEET, directory);
                HttpReceiver telegram = new HttpReceiver()) {
            try (Otedama pool = pools.hostingPool(telegram.url())
                    .backup(backup -> backup.to(pools.root.resolve("backup")))
                    .start()) {
                assertThat(pool.contacts().list("alice"))
                        .containsExactly(new Contact(pools.released.value("contact"), CHAT, false, true));
                assertThat(pools.run("account import ./customers.csv --data pool"))
                        .anyMatch(line -> line.startsWith("opening balances: credited=0 repeated=2 "));
                pools.run("ledger reconcile --approve " + pools.released.value("sheet") + " --data pool");

                pools.payAndConfirm(pool);

                await().untilAsserted(() -> assertThat(telegram.posts())
                        .anySatisfy(post -> assertThat(post.body()).contains(CHAT, "payout started")));
            }

            assertThat(pools.run("restore ./backup --data second").get(0)).contains("complete=true");
            assertThat(pools.run("ledger verify --data pool").get(0)).startsWith("ledger: equal");
            assertThat(balances(pools.root.resolve("pool")))
                    .isEqualTo(balances(pools.root.resolve("second")))
                    .isEqualTo(balances(pools.released.value("ledger after the next payment")));
        }
    }
}
