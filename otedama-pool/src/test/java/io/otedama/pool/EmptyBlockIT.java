package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.Pool;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.internal.RecordCopy;
import io.otedama.node.CoreNode;
import io.otedama.pool.testkit.StepMiner;
import io.otedama.pow.ScryptProofOfWork;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import io.otedama.testkit.Tags;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * When a real daemon has a new tip but returns no template, miners still get a job, and a block found on it is
 * accepted.
 */
@Timeout(600)
@Tag(Tags.DAEMON)
class EmptyBlockIT {
    private static final String WALLET = "w";

    /**
     * Regtest with a retarget interval. Like Bitcoin mainnet, it guarantees that difficulty and rules stay the same for
     * a number of blocks, which plain regtest does not.
     */
    private static final Network REGTEST = RecordCopy.with(
            Network.LITECOIN_REGTEST,
            Map.of("rules", RecordCopy.with(Network.LITECOIN_REGTEST.rules(), Map.of("retargetBlocks", 144))));

    @TempDir
    private Path directory;

    @Test
    void blockFoundBeforeATemplateArrivesIsAccepted() throws Exception {
        try (LitecoinRegtest chain = LitecoinRegtest.start(directory, 2);
                CuttingProxy proxy = new CuttingProxy(chain.node(0).rpcUrl())) {
            chain.fundedWallet(0, WALLET);
            String address = chain.newAddress(0, WALLET);
            StratumServer stratum = new StratumServer(StratumConfig.builder()
                    .listen(new InetSocketAddress("127.0.0.1", 0))
                    .build());
            try (Pool pool = Pool.builder()
                    .node(CoreNode.builder()
                            .endpoint("http://" + LitecoinNode.USER + ":" + LitecoinNode.PASSWORD + "@127.0.0.1:"
                                    + proxy.port())
                            .network(REGTEST)
                            .build())
                    .payoutAddress(address)
                    .frontEnd(stratum)
                    .build()) {
                pool.start();
                await().atMost(Duration.ofMinutes(5))
                        .until(() -> pool.snapshot().job() != null);
                blockTemplateRequests(proxy);
                String tip = chain.mine(0, WALLET, 1).get(0);
                StepMiner.awaitWorkOn(pool, Hash256.ofDisplay(tip));
                // A template would include this transaction.
                chain.node(0).callWallet(WALLET, "sendtoaddress", address, 1);
                try (StepMiner miner = new StepMiner(stratum.localAddress().getPort(), new ScryptProofOfWork())) {
                    miner.mine(1);
                    String found = miner.found().get(0).toString();
                    await().atMost(Duration.ofMinutes(5))
                            .until(() -> chain.node(0).tip().equals(found));
                    JsonNode block = chain.node(0).call("getblock", found, 1);
                    assertThat(block.path("previousblockhash").asText()).isEqualTo(tip);
                    assertThat(block.path("tx")).hasSize(1);
                }
            }
        }
    }

    private static void blockTemplateRequests(CuttingProxy proxy) {
        proxy.cut("getblocktemplate", false, () -> blockTemplateRequests(proxy));
    }
}
