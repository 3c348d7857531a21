package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.pool.embed.Otedama;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.region.MainPoolLink;
import io.otedama.region.ServerConfig;
import io.otedama.region.SigningKey;
import io.otedama.region.VerifyingKey;
import io.otedama.spi.PoolClock;
import io.otedama.spi.RegionTransport;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A main pool and its regional server continue on the directories and messages of release 330c9815e. The main pool was
 * down while the server accepted its last shares, one of which is a block.
 */
@Tag(Tags.SLOW)
class ReleasedRegionsIT extends ReleasedDirectories {
    private static final long BOOKED_SHARES = 5;
    private static final long ALL_SHARES = 9;

    private ReleasedPools pools;

    @BeforeEach
    void unpackPools() throws IOException {
        pools = new ReleasedPools(REGIONS, directory);
    }

    @AfterEach
    void closePools() {
        pools.close();
    }

    @Test
    void serverExportsItsUnbookedSharesOnceAndKeepsMining() throws IOException {
        try (Otedama main = pools.mainPool().start()) {
            assertThat(bookedShares(main)).isEqualTo(BOOKED_SHARES);
            try (Otedama server = pools.regionalServer().start()) {
                awaitReleasedLedger(main);

                // Its last contact may be older than maxLag, which closes the ports until the next reply.
                await().until(() -> server.health().ready());
                pools.mineShare(server, "alice");
                await().until(() -> bookedShares(main) > ALL_SHARES);
            }
            assertThat(bookedShares(main)).isEqualTo(ALL_SHARES + 1);
        }
        assertThat(pools.run("ledger verify --data pool").get(0)).startsWith("ledger: equal");
        assertThat(pools.run("ledger verify --data eu1").get(0)).startsWith("ledger: equal");
    }

    /** The broker still holds such messages after an upgrade, and a server that is upgraded later sends more. */
    @Test
    void mainPoolBooksMessagesOfTheReleasedProtocol() throws IOException {
        try (Otedama main = pools.mainPool().start();
                RegionTransport.Endpoint server = pools.transport.openServer(ReleasedPools.SERVER)) {
            pools.released.values("messages in transit").forEach(message -> send(server, message));

            awaitReleasedLedger(main);
        }
    }

    @Test
    void serverReadsItsSavedSettingsAndAReleasedReply() {
        Path data = pools.root.resolve(ReleasedPools.SERVER);
        ServerConfig config = new ServerConfig(
                ReleasedPools.SERVER,
                pools.transport,
                SigningKey.load(DataDirectory.REGION_KEY.in(data)),
                new VerifyingKey(pools.mainKey()),
                null,
                Duration.ofDays(1),
                DataDirectory.MAIN_POOL_COPY.in(data));

        try (MainPoolLink link = MainPoolLink.open(config, PoolClock.system());
                RegionTransport.Endpoint main = pools.transport.openMain(0)) {
            assertThat(link.settings().address()).isEqualTo(pools.released.value("address"));
            assertThat(link.accounts().isRegisteredName("alice")).isTrue();

            send(main, pools.released.value("last reply"));
            link.finish(-1); // Reads the waiting replies, and has no record to wait for.
            assertThat(link.health().cause()).doesNotContain("rejected");
        }
    }

    /** Release e75782bc4 has booked all those shares and one more block, and a node has rejected its trial block. */
    @Test
    void upgradedPoolsContinueAndKeepTheRejectedTrialBlock() throws IOException {
        try (ReleasedPools upgraded = new ReleasedPools(TRIALS, directory);
                Otedama main = upgraded.mainPool().start();
                Otedama server = upgraded.regionalServer().start()) {
            await().until(() -> server.health().ready());
            upgraded.mineShare(server, "alice");

            await().until(() -> bookedShares(main) == ALL_SHARES + 2);
            assertThat(upgraded.root.resolve("pool/blocks/trials")).isDirectoryContaining("glob:**.trial");
        }
    }

    private static void send(RegionTransport.Endpoint endpoint, String base64) {
        endpoint.send(ReleasedPools.SERVER, Base64.getDecoder().decode(base64)).join();
    }

    /** Waits for the balances that the release had after it booked the same shares. */
    private void awaitReleasedLedger(Otedama main) throws IOException {
        Map<String, List<Long>> expected = balances(pools.released.value("ledger after booking"));
        await().until(() -> bookedShares(main) >= ALL_SHARES);
        await().untilAsserted(
                        () -> assertThat(balances(pools.root.resolve("pool"))).isEqualTo(expected));
        assertThat(bookedShares(main)).isEqualTo(ALL_SHARES);
    }

    private static long bookedShares(Otedama main) {
        return main.pool().regions().get(0).bookedShares();
    }
}
