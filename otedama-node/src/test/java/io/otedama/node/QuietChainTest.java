package io.otedama.node;

import static io.otedama.node.TestNodes.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.node.TestNodes.Recorder;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.spi.SubmitResult.Outcome;
import io.otedama.testkit.Tags;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A daemon has four RPC threads and keeps processing a call after its caller has disconnected. The fake does the same:
 * a call counts as active until it finishes.
 */
@Tag(Tags.SLOW)
class QuietChainTest {
    private static final int MAX_CONCURRENT_CALLS = 3;

    @Test
    void restartsWithoutNewBlockDoNotExhaustDaemonThreads() {
        try (FakeNode fake = new FakeNode(Network.BITCOIN_REGTEST)) {
            for (int i = 0; i < 20; i++) {
                Recorder recorder = new Recorder();
                try (CoreNode node = TestNodes.builder(fake).build()) {
                    node.templates().subscribe(recorder);
                    node.start();
                    int waits = fake.calls("waitfornewblock");
                    await().atMost(SOON).until(() -> fake.calls("waitfornewblock") > waits);
                    assertThat(recorder.isEmpty()).isFalse();
                }
            }
            assertThat(fake.maxConcurrentCalls()).isLessThanOrEqualTo(MAX_CONCURRENT_CALLS);
        }
    }

    @Test
    void allClientsTogetherLeaveOneDaemonThreadForBlocks() throws Exception {
        ExecutorService callers = Executors.newFixedThreadPool(8);
        try (FakeNode fake = new FakeNode(Network.BITCOIN_REGTEST);
                CoreNode node = TestNodes.builder(fake).build();
                JsonRpcClient wallet = new JsonRpcClient(fake.endpoint(), RpcLimits.DEFAULT);
                JsonRpcClient tool = new JsonRpcClient(fake.endpoint(), RpcLimits.DEFAULT)) {
            node.start();
            await().atMost(SOON).until(() -> fake.calls("waitfornewblock") > 0);
            fake.fault("listunspent", fake.hang());
            List<JsonRpcClient> clients = List.of(wallet, tool);
            for (int i = 0; i < 8; i++) {
                JsonRpcClient client = clients.get(i % 2);
                // A future keeps the failure of an abandoned call from reaching the next test as an uncaught exception.
                var unused = callers.submit(() -> client.call("listunspent"));
            }
            await().atMost(SOON).until(() -> fake.maxConcurrentCalls() == MAX_CONCURRENT_CALLS);
            int polls = fake.calls("getblockchaininfo");
            await().atMost(SOON).until(() -> fake.calls("getblockchaininfo") > polls + 10);

            BlockHeader header = new BlockHeader(0x20000000, fake.chain().tip(), Hash256.ZERO, 1, 0x207fffff, 2);
            assertThat(node.submitters()
                            .get(0)
                            .submit(Arrays.copyOf(header.toBytes(), 200), header.hash())
                            .outcome())
                    .isEqualTo(Outcome.ACCEPTED);
            assertThat(fake.maxConcurrentCalls()).isEqualTo(MAX_CONCURRENT_CALLS);
        } finally {
            callers.shutdownNow();
        }
    }

    @Test
    void slowWalletDoesNotDelayTemplates() {
        ExecutorService callers = Executors.newFixedThreadPool(4);
        try (FakeNode fake = new FakeNode(Network.BITCOIN_REGTEST);
                CoreNode node = TestNodes.builder(fake).build();
                JsonRpcClient wallet = new JsonRpcClient(fake.endpoint(), RpcLimits.DEFAULT)) {
            fake.fault("fundrawtransaction", fake.hang());
            Recorder recorder = new Recorder();
            node.templates().subscribe(recorder);
            node.start();
            for (int i = 0; i < 4; i++) {
                var unused = callers.submit(() -> wallet.call("fundrawtransaction"));
            }
            await().atMost(SOON).until(() -> fake.calls("fundrawtransaction") > 0);

            fake.chain().mine(1);

            await().atMost(SOON).until(() -> recorder.lastHeight() == 5);
            List<Integer> heights = new ArrayList<>();
            recorder.updates.forEach(update -> heights.add(update.template().height()));
            assertThat(heights).containsExactly(4, 5);
        } finally {
            callers.shutdownNow();
        }
    }
}
