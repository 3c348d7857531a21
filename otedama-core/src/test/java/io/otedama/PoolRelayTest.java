package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.chain.Sha256d;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.BlockRelay;
import io.otedama.spi.CoinNode;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.FoundBlock;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.RelayHost;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.PlainPool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a pool uses a block relay to peer pools. */
class PoolRelayTest {

    private final FakeNode node = new FakeNode(FakeNode.HARD_BITS);
    private final List<Hash256> found = new CopyOnWriteArrayList<>();
    private final List<Network> attached = new CopyOnWriteArrayList<>();
    private RelayHost host = RelayHost.SILENT;

    /** The block that the node needs before it has work, or null if it gets work at once. */
    private @Nullable Hash256 awaited;

    /** A relay that supplies the blocks that the node needs before it has work. */
    private final class FakeRelay implements BlockRelay {
        @Override
        public void host(RelayHost pool) {
            host = pool;
        }

        @Override
        public void attach(CoinNode own, Network network) {
            attached.add(network);
        }

        @Override
        public void onFound(FoundBlock block) {
            found.add(block.hash());
            if (block.hash().equals(awaited)) {
                assertThat(host.takesMiners()).isFalse();
                node.unreachable = false;
                node.pushBlock(7, 1);
            }
        }

        @Override
        public void onTemplate(BlockTemplate template) {}

        @Override
        public String name() {
            return "helper";
        }

        @Override
        public void start() {
            if (awaited == null) {
                node.pushBlock(7, 1);
            }
        }

        @Override
        public ComponentHealth health() {
            return ComponentHealth.up("helper", "linked");
        }

        @Override
        public void close() {}
    }

    @Test
    void relayBootstrapsNodeThatHasNoWorkYet() {
        node.noInitialTemplate = true;
        try (Pool pool = PlainPool.builder(node, new FakeFrontEnd())
                .payout(PayoutTerms.parse("prop:fee=100,donation=200,donation-to=" + PlainPool.ADDRESS))
                .startTimeout(Duration.ofMinutes(1))
                .relay(new FakeRelay())
                .build()) {
            pool.start();
            assertThat(pool.state()).isEqualTo(PoolState.RUNNING);
            assertThat(host.feeBasisPoints())
                    .as("all that is taken before miners share")
                    .isEqualTo(300);
        }
    }

    private static byte[] block(int transactionCount) {
        byte[] coinbase = Hex.decode("01000000" + "01" + "00".repeat(32) + "ffffffff" + "0151" + "ffffffff" + "01"
                + "00f2052a01000000" + "0151" + "00000000");
        Hash256 root = transactionCount == 1 ? Sha256d.of(coinbase) : Hash256.ZERO;
        byte[] header = new BlockHeader(
                        4, Network.BITCOIN_REGTEST.genesis(), root, 5, FakeNode.EASY_BITS, transactionCount)
                .toBytes();
        return Hex.decode(Hex.encode(header) + "01" + Hex.encode(coinbase));
    }

    private static Hash256 saveBlockFile(Path data, int height, byte[] rawBlock) throws IOException {
        Hash256 hash = BlockHeader.parse(rawBlock, 0).hash();
        Files.write(Files.createDirectories(data.resolve("blocks")).resolve(height + "-" + hash + ".block"), rawBlock);
        return hash;
    }

    @Test
    void savedBlockIsRelayedBeforeNodeHasWork(@TempDir Path data) throws IOException {
        node.noInitialTemplate = true;
        saveBlockFile(data, 3, new byte[90]);
        saveBlockFile(data, 4, block(2)); // This block lacks its transactions, which only a Template Provider has.
        awaited = saveBlockFile(data, 5, block(1));
        try (Pool pool = PlainPool.builder(node, new FakeFrontEnd())
                .dataDirectory(data)
                .startTimeout(Duration.ofMinutes(1))
                .relay(new FakeRelay())
                .build()) {
            pool.start();
        }
        assertThat(found).containsExactly(awaited);
    }

    @Test
    void savedBlockIsRelayedWhileNodeIsUnreachable(@TempDir Path data) throws IOException {
        InMemoryJournal journal = new InMemoryJournal();
        try (Pool first =
                PlainPool.builder(node, new FakeFrontEnd()).journal(journal).build()) {
            first.start();
        }
        awaited = saveBlockFile(data, 5, block(1));
        node.unreachable = true; // The node is unreachable until the peers have the block.
        try (Pool pool = PlainPool.builder(node, new FakeFrontEnd())
                .journal(journal)
                .dataDirectory(data)
                .startTimeout(Duration.ofSeconds(5))
                .relay(new FakeRelay())
                .build()) {
            pool.start();
        }
        assertThat(found).containsExactly(awaited);
        assertThat(attached).containsExactly(Network.BITCOIN_REGTEST);
    }
}
