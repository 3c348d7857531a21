package io.otedama.pool.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.pool.input.EnvironmentText;
import io.otedama.pool.settings.PoolOptions;
import io.otedama.pool.testkit.ReservedPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The payout-related settings that the nodes of a cluster compare. */
class MoneySettingsTest {
    private static final String SETTINGS = """
            nodes: http://u:secret@127.0.0.1:1
            address: bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080
            data: pool
            payout: pplns:fee=100,donation=50,donation-to=mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn
            wallet: http://u:secret@127.0.0.1:1/wallet/pool
            payments: { threshold: 500000, fee: pool, interval: 60, thresholds: { mrCDrCybB6J1vRfbwM5hemdJz73FwDBC8r: 700000 } }
            merged:
              - chain: dogecoin
                nodes: http://u:secret@127.0.0.1:2
                address: DDogepartyxxxxxxxxxxxxxxxxxxw1dfzr
                wallet: http://u:secret@127.0.0.1:2
                payments: { confirmations: 9 }
            """;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            address: bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080 | address: mrCDrCybB6J1vRfbwM5hemdJz73FwDBC8r | address
            pplns: | prop: | payout
            pplns: | pplns:window=3, | payout
            fee=100 | fee=101 | payout
            donation=50 | donation=51 | payout
            =mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn | =mrCDrCybB6J1vRfbwM5hemdJz73FwDBC8r | payout donation-to
            wallet/pool | wallet/other | wallet
            500000 | 500001 | payments.threshold
            700000 | 700001 | payments.thresholds
            fee: pool | fee: miners | payments.fee
            interval: 60 | interval: 61 | payments.interval
            confirmations: 9 | confirmations: 8 | merged[dogecoin].payments.confirmations
            """)
    void eachDifferenceIsReportedByKey(String one, String other, String key) throws IOException {
        assertThat(differences(SETTINGS.replace(one, other))).containsExactly(key);
    }

    @Test
    void mainPoolsCompareTheirKeyAndTheirServers() throws IOException {
        try (ReservedPort port = new ReservedPort()) {
            String plain = SETTINGS.replaceAll("127.0.0.1:[12]", port.address());
            String regions = plain + "regions: {kafka: '" + port.address()
                    + "', keyFile: '%s', servers: [{name: eu1, key: %s}]}\n";
            Map<String, String> first = read(regions.formatted(directory.resolve("a.key"), "a1".repeat(32)));
            Map<String, String> otherKey = read(regions.formatted(directory.resolve("b.key"), "a1".repeat(32)));
            Map<String, String> otherServer = read(regions.formatted(directory.resolve("a.key"), "b2".repeat(32)));

            assertThat(read(plain)).containsEntry("regions.servers", "");
            assertThat(first.keySet())
                    .filteredOn(key -> !first.get(key).equals(otherKey.get(key)))
                    .containsExactly("regions.keyFile");
            assertThat(first.keySet())
                    .filteredOn(key -> !first.get(key).equals(otherServer.get(key)))
                    .containsExactly("regions.servers");
        }
    }

    @Test
    void aSettingThatOnlyOneNodeHasIsADifference() throws IOException {
        assertThat(differences(SETTINGS + "accounts: {logins: both, addressDelay: 60}\n"))
                .containsExactlyInAnyOrder("accounts.logins", "accounts.addressDelay");
        for (String key : List.of("feeRate", "feeTarget", "maxFeeRate")) {
            assertThat(differences(SETTINGS.replace("interval: 60", "interval: 60, " + key + ": 1000")))
                    .containsExactly("payments." + key);
        }
    }

    @Test
    void backupTargetsAreCompared() throws IOException {
        assertThat(differences(SETTINGS + "backup: none\n")).containsExactly("backup.to");
        assertThat(read(SETTINGS + "backup: {to: " + directory.resolve("target") + "}\n"))
                .containsEntry("backup.to", directory.resolve("target").toString());
    }

    @Test
    void omittedCoinOrWalletIsOneDifference() throws IOException {
        assertThat(differences(SETTINGS.substring(0, SETTINGS.indexOf("merged:"))))
                .containsExactly("merged");
        assertThat(differences(SETTINGS.substring(0, SETTINGS.indexOf("    wallet:"))))
                .containsExactly("merged[dogecoin].wallet");
    }

    @Test
    void equivalentSettingsDoNotDifferAndSecretsAreOmitted() throws IOException {
        String same = SETTINGS.replace("pplns:", "pplns:window=2.0,")
                .replace("fee=100", "fee=1%")
                .replace("bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080", "BCRT1QW508D6QEJXTDG4Y5R3ZARVARY0C5XW7KYGT080")
                .replace("127.0.0.1", "localhost");
        assertThat(differences(same)).isEmpty();
        assertThat(read(SETTINGS).toString()).doesNotContain("secret");
    }

    private List<String> differences(String text) throws IOException {
        Map<String, String> first = read(SETTINGS);
        Map<String, String> second = read(text);
        return first.keySet().stream()
                .filter(key -> second.containsKey(key) && !first.get(key).equals(second.get(key)))
                .toList();
    }

    private Map<String, String> read(String text) throws IOException {
        Path file = Files.writeString(directory.resolve("pool.yaml"), text);
        return MoneySettings.of(PoolOptions.ofFile(file).load(new EnvironmentText(name -> null)));
    }
}
