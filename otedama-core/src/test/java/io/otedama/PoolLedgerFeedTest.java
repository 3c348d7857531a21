package io.otedama;

import static io.otedama.ledger.LedgerPosition.START;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.account.Account;
import io.otedama.chain.Address;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.error.FeedPositionException;
import io.otedama.internal.LittleEndian;
import io.otedama.ledger.LedgerEntry;
import io.otedama.ledger.LedgerPage;
import io.otedama.spi.CorrectionRecord;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeMergedNode;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.PlainPool;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the ledger feeds of a running pool with a merge-mined coin. */
class PoolLedgerFeedTest {
    private static final Network NAMECOIN = Network.named("namecoin").orElseThrow();

    @Test
    void eachCoinHasAFeedOfItsOwn() {
        String address = Address.ofScript(Hex.decode("0014" + "11".repeat(20)), NAMECOIN)
                .orElseThrow()
                .canonical();
        try (Pool pool = PlainPool.builder(new FakeNode(FakeNode.HARD_BITS), new FakeFrontEnd())
                        .merge(MergedCoin.of(NAMECOIN, new FakeMergedNode(1, FakeNode.EASY_BITS), address))
                        .build();
                LedgerPages pages = new LedgerPages()) {
            pool.start();
            PoolCoin primary = pool.coins().get(0);
            PoolCoin merged = pool.coins().get(1);
            pool.accounts().put(Account.named("alice")).join();
            credit(primary, 100, "first");
            credit(merged, 7, "second");
            pool.accounts().settle("alice", merged.ticker(), 5).join();

            LedgerPage ofPrimary = pages.read(primary, START, 10);
            assertThat(describe(ofPrimary))
                    .containsExactly("CORRECTION pool:fee -100 first", "CORRECTION alice 100 first");
            LedgerPage ofMerged = pages.read(merged, START, 10);
            assertThat(describe(ofMerged))
                    .containsExactly(
                            "CORRECTION pool:fee -7 second", "CORRECTION alice 7 second", "SETTLEMENT alice -5 ");

            LedgerEntry first = ofMerged.entries().get(0);
            try (LedgerFeed feed = LedgerFeed.open(merged, first.position())) {
                assertThat(feed.poll()).contains(ofMerged.entries().get(1));
            }
            assertThatThrownBy(() -> pages.read(primary, first.position(), 10))
                    .isInstanceOf(FeedPositionException.class)
                    .hasMessageContaining("another pool or coin");

            pool.accounts().put(Account.named("bob")).join(); // Like a share, this record is the same for all coins.
            assertThatThrownBy(() ->
                            pages.read(merged, pages.read(primary, START, 10).position(), 10))
                    .isInstanceOf(FeedPositionException.class);
            assertThatThrownBy(() ->
                            pages.read(primary, pages.read(merged, START, 10).position(), 10))
                    .isInstanceOf(FeedPositionException.class);
            assertThatThrownBy(() -> pages.read(primary, START, LedgerPages.MAX_ENTRIES + 1))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    /** Writes the record itself, because the operator may move only money that the pool has earned. */
    private static void credit(PoolCoin coin, long amount, String reference) {
        CorrectionRecord record = new CorrectionRecord()
                .encode(LittleEndian.bytes(256), 1, amount, "pool:fee", "alice", "rebate")
                .withReference(reference);
        coin.accounting().gate().write(record);
    }

    private static List<String> describe(LedgerPage page) {
        return page.entries().stream()
                .map(entry -> entry.kind() + " " + entry.account() + " " + entry.payable() + " " + entry.reference())
                .toList();
    }
}
