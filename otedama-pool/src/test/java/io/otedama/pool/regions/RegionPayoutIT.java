package io.otedama.pool.regions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.LitecoinRpc;
import io.otedama.pool.drill.PaymentAudit;
import io.otedama.pow.ScryptProofOfWork;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Miners of two regions are paid to the base unit. */
@Tag(Tags.PROCESS)
class RegionPayoutIT extends LitecoinRegions {
    private static final int WINDOW = 10;

    @Test
    void pplnsPaysTheSharesAndBlocksOfBothRegions() throws Exception {
        usePplns(WINDOW);
        sites.startThreads();
        mineInBothRegions();
        matureAndAssertPaid();
    }

    @Test
    @Tag(Tags.LONG)
    void fppsPaysEachShareThePriceOfItsRegionalJob() throws Exception {
        useFpps();
        sites.start();
        mineInBothRegions();
        matureAndAssertPaid();
    }

    private void mineInBothRegions() {
        mineShares(sites.eu, alice, 4);
        mineShares(sites.us, bob, 3);
        sites.awaitBooked();
        mineBlock(sites.eu, alice);
        sites.awaitBooked();
        mineShares(sites.us, alice, 2);
        mineShares(sites.us, bob, 5);
        mineBlock(sites.us, bob);
    }

    @Test
    @Tag(Tags.LONG)
    void addressAndCustomerAccountEarnBothMergedCoins() throws Exception {
        String daveDoge = "mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn";
        String carolDoge = "mrCDrCybB6J1vRfbwM5hemdJz73FwDBC8r";
        Customer dave = newCustomer("DOGE=" + daveDoge);
        Customer carol = new Customer("carol", "x", newAddress(), 10);
        try (RegtestChain doge = RegtestChain.builder()
                        .network(Network.named("dogecoin-regtest").orElseThrow())
                        .proofOfWork(new ScryptProofOfWork())
                        .transactionsPerBlock(0) // Their fees would differ between templates.
                        .mergedChainId(98)
                        .build();
                RegtestServer daemon = RegtestServer.start(doge)) {
            usePplns(WINDOW);
            merge(daemon);
            sites.add(sites.main, "accounts: {logins: both, addressDelay: 0}\n");
            sites.start();
            sites.main.run("account", "create", "carol", "--fee", "10%", "--pay-to", carol.address());
            sites.main.run("account", "set", "carol", "--coin", "DOGE", "--pay-to", carolDoge);

            Map<Hash256, Long> dogeRewards = new HashMap<>();
            for (Site region : List.of(sites.eu, sites.us)) {
                await("the new account in the region")
                        .pollInterval(Deployment.POLL)
                        .ignoreException(CompletionException.class)
                        .untilAsserted(() -> connect(region, carol).close());
                mineShares(region, carol, 4);
                mineShares(region, dave, 2);
                region.stop();
                region.start(); // Its first job builds on the merged chain's current tip.
                BlockTemplate next = doge.template();
                dogeRewards.put(mineBlock(region, dave), next.coinbaseValue());
                await("the merged block").until(() -> doge.height() == next.height());
                sites.awaitBooked();
            }

            doge.mineBlocks(100);
            matureAndAssertPaid();
            JournalOracle oracle = sites.journals();
            await().pollInterval(Deployment.POLL).untilAsserted(() -> {
                doge.mineBlock();
                assertThat(PaymentAudit.received(doge, daveDoge)).isEqualTo(oracle.pplns(dave, WINDOW, dogeRewards));
                assertThat(PaymentAudit.received(doge, carolDoge)).isEqualTo(oracle.pplns(carol, WINDOW, dogeRewards));
            });
        }
    }

    private void merge(RegtestServer daemon) throws IOException {
        String address = new LitecoinRpc(daemon.endpoint(), daemon.user(), daemon.password())
                .call("getnewaddress")
                .asText();
        String coin = "merged:\n- chain: dogecoin-regtest\n  nodes: " + daemon.url() + "\n";
        sites.add(sites.eu, coin);
        sites.add(sites.us, coin);
        sites.add(
                sites.main,
                coin + "  address: %s\n  wallet: %s\n  payments: {interval: 0}\n".formatted(address, daemon.url()));
    }
}
