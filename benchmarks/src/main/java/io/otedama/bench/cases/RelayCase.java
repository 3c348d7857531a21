package io.otedama.bench.cases;

import io.otedama.bench.node.MockNode;
import io.otedama.bench.node.MockNodeConfig;
import io.otedama.bench.run.BenchResult;
import io.otedama.bench.run.ScratchDirectory;
import io.otedama.bench.run.Waits;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.p2p.Federation;
import io.otedama.p2p.MemberState;
import io.otedama.spi.BlockRelay;
import io.otedama.spi.CoinNode;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.FoundBlock;
import io.otedama.stratum.StratumServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures the time and bytes that a found block needs to reach the node of a peer pool with the same mempool. Two real
 * pools and their mock nodes run in one process, over loopback.
 *
 * <p>The reported time, {@code foundToFirstByte}, starts when the pool that found the block calls
 * {@code BlockRelay.onFound}. It includes the transfer over TLS and the peer pool's work of checking the proof of
 * work and reconstructing the block. It ends when the peer's mock node reads the first byte of {@code submitblock}.
 */
@Command(
        name = "relay",
        description = "Time and bytes from a found block to the node of another pool of the federation.")
public final class RelayCase extends BlocksCase {
    /** Results in transactions of 500 bytes on average. */
    private static final int SCRIPT_BYTES = 218;

    private static final String LOOPBACK = "127.0.0.1";

    @Option(names = "--transactions", description = "transactions per block, 500 bytes each")
    private int transactions = 4000;

    /** One pool of the measured federation, with its mock node. */
    private static final class Site implements AutoCloseable {
        private final StratumServer server =
                new StratumServer(MeasuredPool.server().build());
        private final RecordingRelay relay;
        private final MeasuredPool pool;

        private Site(MockNodeConfig chain, Federation federation) throws IOException {
            relay = new RecordingRelay(federation);
            pool = new MeasuredPool(chain, server, MeasuredPool.EVERY_HASH, settings -> settings.relay(relay));
        }

        @Override
        public void close() {
            pool.close();
        }
    }

    @Override
    BenchResult run() throws IOException, InterruptedException {
        MockNodeConfig chain = chain(transactions, SCRIPT_BYTES);
        try (ScratchDirectory keys = new ScratchDirectory(null)) {
            Path finderKey = keys.path().resolve("one");
            Path peerKey = keys.path().resolve("other");
            Federation first = Federation.builder()
                    .keyFile(finderKey)
                    .listen(new InetSocketAddress(LOOPBACK, 0))
                    .member(Federation.keyOf(peerKey))
                    .build();
            try (Site finder = new Site(chain, first);
                    CountingRelay wire = new CountingRelay(first.address().orElseThrow())) {
                Federation second = Federation.builder()
                        .keyFile(peerKey)
                        .member(Federation.keyOf(finderKey) + "@" + LOOPBACK + ":" + wire.port())
                        .build();
                try (Site peer = new Site(chain, second);
                        BlockFinder miner = new BlockFinder(finder.server.localAddress())) {
                    Waits.require(
                            () -> second.members().stream().anyMatch(MemberState::linked),
                            TIMEOUT_SECONDS,
                            "the two pools have no link");
                    return measure(finder, peer, miner, wire);
                }
            }
        }
    }

    private BenchResult measure(Site finder, Site peer, BlockFinder miner, CountingRelay wire)
            throws InterruptedException {
        Latencies latencies = new Latencies();
        long bytesBefore = 0;
        long blockBytes = 0;
        for (int i = 0; i < warmUp + blocks; i++) {
            peer.relay.awaitWorkOn(miner.awaitWork());
            finder.pool.node.chain().awaitPrepared();
            peer.pool.node.chain().awaitPrepared();
            rest();
            if (i == warmUp) {
                bytesBefore = wire.down() + wire.up();
            }

            miner.submit();
            long foundNs = finder.relay.awaitFound();
            MockNode.Submission arrival = peer.pool.node.awaitSubmission(foundNs);
            if (i >= warmUp) {
                latencies.add(arrival.firstByteNs() - foundNs);
                blockBytes += arrival.blockBytes();
            }
        }
        rest(); // Wait for the verdict on the last block.
        BenchResult result = result("relay", transactions)
                .number("blockBytes", blockBytes / blocks)
                .number("wireBytesPerBlock", (wire.down() + wire.up() - bytesBefore) / blocks);
        latencies.report(result, "foundToFirstByte");
        return result;
    }

    /** Wraps a federation and records when its pool reports blocks and new work. Thread-safe. */
    private static final class RecordingRelay implements BlockRelay {
        private static final int QUEUE_CAPACITY = 1_024;

        private final Federation federation;
        private final BlockingQueue<Long> found = new ArrayBlockingQueue<>(QUEUE_CAPACITY);
        private volatile Hash256 templateParent = Hash256.ZERO;

        RecordingRelay(Federation federation) {
            this.federation = federation;
        }

        /**
         * Waits for the pool's next found block, and returns the {@code System.nanoTime()} at which it was reported.
         */
        long awaitFound() throws InterruptedException {
            Long atNs = found.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            if (atNs == null) {
                throw new IllegalStateException("the pool reported no block within " + TIMEOUT_SECONDS + " s");
            }
            return atNs;
        }

        /** Waits until the pool has a template on top of a block, and therefore the transactions of the next block. */
        void awaitWorkOn(Hash256 block) {
            Waits.require(
                    () -> templateParent.equals(block), TIMEOUT_SECONDS, "the peer pool has no job on block " + block);
        }

        @Override
        public void attach(CoinNode node, Network network) {
            federation.attach(node, network);
        }

        @Override
        public void onFound(FoundBlock block) {
            found.add(System.nanoTime());
            federation.onFound(block);
        }

        @Override
        public void onTemplate(BlockTemplate template) {
            federation.onTemplate(template);
            templateParent = template.previousBlock();
        }

        @Override
        public String name() {
            return federation.name();
        }

        @Override
        public void start() {
            federation.start();
        }

        @Override
        public void close() {
            federation.close();
        }

        @Override
        public ComponentHealth health() {
            return federation.health();
        }
    }
}
