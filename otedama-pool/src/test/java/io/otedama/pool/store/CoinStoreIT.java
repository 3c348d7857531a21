package io.otedama.pool.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.OfflineCoin;
import io.otedama.StoreProjector;
import io.otedama.chain.Network;
import io.otedama.internal.LittleEndian;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.StoreServer;
import io.otedama.spi.BootRecord;
import io.otedama.spi.QueryStore;
import io.otedama.storage.jdbc.PostgresServer;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.testkit.Tags;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands find the store of a merged coin in the place where a running pool writes it, for every kind of store. */
class CoinStoreIT {
    private static final OfflineCoin COIN = new OfflineCoin("namecoin", "NMC");

    @TempDir
    Path data;

    @Test
    void findsMergedCoinStoreInSqliteFiles() {
        check(CoinStore.ofPool(data, null));
    }

    @Test
    @Tag(Tags.POSTGRES)
    void findsMergedCoinStoreOnPostgresServer() throws IOException {
        try (EmbeddedPostgres server = PostgresServer.start()) {
            String url = "jdbc:postgresql://localhost:" + server.getPort() + "/postgres?user=postgres";
            check(CoinStore.ofPool(data, new StoreServer(url)));
        }
    }

    private void check(CoinStore poolStore) {
        CoinStore coinStore = poolStore.ofCoin(COIN);
        assertThat(coinStore.exists()).isFalse();

        try (FileJournal journal = FileJournal.open(DataDirectory.JOURNAL.in(data), JournalConfig.defaults());
                QueryStore own = poolStore.open();
                QueryStore merged = own.ofCoin(COIN.chain()).orElseThrow()) {
            journal.append(
                    new BootRecord().encode(LittleEndian.bytes(256), 1, 1, Network.BITCOIN_REGTEST.id(), "pool"));
            journal.flush();
            StoreProjector.rebuild(COIN.journal(journal), merged, sequence -> {});
        }

        assertThat(poolStore.ofCoin(OfflineCoin.OWN).exists()).isFalse();
        assertThat(coinStore.exists()).isTrue();
        assertThat(coinStore.read().sequence()).isEqualTo(1);
        assertThat(coinStore.removalHint()).contains(COIN.chain());
        try (QueryStore reopened = coinStore.open()) {
            assertThat(reopened.position().sequence()).isEqualTo(1);
        }
    }
}
