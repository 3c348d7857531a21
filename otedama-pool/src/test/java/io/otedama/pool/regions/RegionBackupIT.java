package io.otedama.pool.regions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Network;
import io.otedama.testkit.Tags;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A main pool with a continuous backup loses its disk, and needs no command but {@code restore}. */
@Tag(Tags.LONG)
class RegionBackupIT extends LitecoinRegions {
    @ParameterizedTest
    @ValueSource(strings = {"pplns", "fpps"})
    void regionsSendTheLostRecordsAgainAndNobodyIsPaidTwice(String scheme, @TempDir Path disks) throws Exception {
        if (scheme.equals("fpps")) {
            useFpps();
        } else {
            usePplns(WIDE_WINDOW);
        }
        Path target = Files.createDirectory(disks.resolve("target"));
        sites.add(sites.main, "backup: {to: %s, interval: 1}\n".formatted(target));
        sites.start();
        mineShares(sites.us, alice, 3);
        sites.awaitBooked();
        sites.main.awaitBackup();

        Path unmounted = Files.move(target, disks.resolve("unmounted"));
        mineShares(sites.eu, bob, 4);
        mineShares(sites.us, alice, 1);
        mineBlock(sites.eu, alice);
        sites.awaitBooked();
        sites.main.loseDisk();
        Files.move(unmounted, target);
        restore();
        assertThat(sites.journals().bookedShares()).isEqualTo(3);
        sites.main.start();
        sites.awaitBooked();

        generate(Network.COINBASE_MATURITY);
        await().until(this::hasUnconfirmedPayment);
        sites.main.loseDisk();
        restore();
        sites.main.start();
        assertPaid();

        mineShares(sites.eu, alice, 2);
        mineBlock(sites.us, bob);
        matureAndAssertPaid();
        List.of(sites.main, sites.eu, sites.us).forEach(Site::awaitHealthy);
    }

    private void restore() {
        assertThat(sites.main.run("restore")).endsWith("complete=true");
    }
}
