package io.otedama.examples.guides;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Network;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.pool.drill.PaymentAudit;
import io.otedama.pow.ScryptProofOfWork;
import io.otedama.testkit.Tags;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Litecoin's daemon is real. No package registry has Dogecoin's, so the embedded chain stands in for it. */
@Tag(Tags.LONG)
class MergedMiningGuideIT extends GuideRunner {
    private static final Network DOGECOIN = Network.named("dogecoin-regtest").orElseThrow();
    private static final String DOGECOIN_MINER = "mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn";

    private final Excerpt demo = block("demo --merged");
    private final Excerpt settings = block("merged:");

    MergedMiningGuideIT() {
        super("docs/guides/merged-mining.md");
    }

    @Test
    void aMinerIsPaidInBothCoins() throws Exception {
        Host host = host("pool.example");
        Daemon litecoind = Daemon.litecoindWithPeer(host, Daemon.LOGIN, host("peer.example"));

        RunningPool demoPool = host.startPool(demo.text());
        await().until(() -> demoPool.get("merged").findPath("paid").asLong() > 0);
        demoPool.command().stop();

        try (RegtestChain dogecoin = RegtestChain.builder()
                        .network(DOGECOIN)
                        .proofOfWork(new ScryptProofOfWork())
                        .mergedChainId(DOGECOIN.rules().chainId().orElseThrow())
                        .coinbaseMaturity(DOGECOIN.rules().coinbaseMaturity())
                        .build();
                RegtestServer dogecoind = RegtestServer.start(dogecoin, "otedama", "secret", host.port(22555));
                JsonRpcClient wallet = new JsonRpcClient(NodeEndpoint.parse(dogecoind.url()), RpcLimits.DEFAULT)) {
            host.fillIn("ltc1q…", litecoind.createWallet("pool"));
            host.fillIn("D…", wallet.call("getnewaddress").asText());
            host.fillIn("ADDRESS", DOGECOIN_MINER);
            host.saveSettings(settings.text());
            RunningPool pool = host.startPool(Host.OTEDAMA + " run");

            String miner = litecoind.createWallet("miner");
            String mine = Host.OTEDAMA + " mine --algorithm scrypt --shares 10 --user " + miner + " --password ";
            await("a block on each chain").until(() -> {
                host.run(mine + page.inline("DOGE="));
                return dogecoin.height() > 0 && litecoind.height() > 1;
            });
            litecoind.generate(101);
            var unusedBlocks = dogecoin.mineBlocks(DOGECOIN.rules().coinbaseMaturity() + 1);

            await("a payment in Dogecoin").pollInterval(Duration.ofSeconds(1)).until(() -> {
                pool.payNow(pool.adminKey(), page.inline("?coin="));
                var unusedBlock = dogecoin.mineBlock();
                return PaymentAudit.received(dogecoin, DOGECOIN_MINER) > 0;
            });
            assertThat(pool.awaitPayment(pool.adminKey(), litecoind, miner)).isPositive();
        }
    }
}
