package io.otedama.pool;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.chain.Hash256;
import io.otedama.node.regtest.RegtestBlock;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.settings.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Simulates the other nodes of the network, which keep the chain while the pool's daemon is rolled back, and lets the
 * daemon catch up.
 */
final class KillNetwork {
    /** Printed once the daemon has caught up. */
    static final String SYNCED = "has every block";

    private static final long BLOCK_NS = TimeUnit.MILLISECONDS.toNanos(30);

    /** More responses than are requested during the download. */
    private static final int FAKED_RESPONSES = 900;

    private KillNetwork() {}

    /** Returns the directory of the other nodes' chain, next to the pool's data directory. */
    static Path directory(Path data) {
        return data.resolveSibling("network");
    }

    /**
     * Saves the pool's chain as that of the other nodes, mines its pending transactions, and restores the pool from a
     * copy.
     *
     * @param hostCopy an earlier copy, which replaces the pool's directory
     * @return the payments that are missing from that copy's journal
     */
    static Set<Hash256> rollBackHost(Path data, KillCopy hostCopy, Set<Hash256> acknowledged) throws IOException {
        Files.createDirectories(directory(data));
        PayingDirectory.copy(DataDirectory.CHAIN.in(data), DataDirectory.CHAIN.in(directory(data)));
        try (RegtestChain chain = KillPoolProcess.chain(directory(data));
                RegtestServer node = RegtestServer.start(chain)) {
            chain.mineBlock();
            String address = KillPoolProcess.rpc(node).call("getnewaddress").asText();
            hostCopy.restore(acknowledged);
            regenerateAddresses(data, address);
            return KillChecks.unrecordedSends(node, data);
        }
    }

    /** Deletes the other nodes' chain once the daemon has caught up. */
    static void delete(Path data) throws IOException {
        try (Stream<Path> files = Files.walk(directory(data))) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    /** Regenerates the addresses that a restored wallet had. A real wallet generates them in advance. */
    private static void regenerateAddresses(Path data, String address) throws IOException {
        try (RegtestChain chain = KillPoolProcess.chain(data);
                RegtestServer node = RegtestServer.start(chain)) {
            LitecoinRpc rpc = KillPoolProcess.rpc(node);
            while (!rpc.call("getnewaddress").asText().equals(address)) {
                // Keep generating addresses.
            }
        }
    }

    /**
     * Makes the daemon report headers ahead of its blocks, and feeds it the missing blocks one by one.
     *
     * @return completes when the daemon has all blocks; it reports this a moment later
     */
    static CompletableFuture<Void> catchUp(Path data, RegtestServer node) throws IOException {
        if (!Files.exists(directory(data))) {
            return CompletableFuture.completedFuture(null);
        }
        List<RegtestBlock> blocks;
        try (RegtestChain others = KillPoolProcess.chain(directory(data))) {
            blocks = IntStream.rangeClosed(1, others.height())
                    .mapToObj(height -> others.blockAt(height).orElseThrow())
                    .filter(block -> node.chain().block(block.hash()).isEmpty())
                    .toList();
        }
        ObjectNode info = (ObjectNode) KillPoolProcess.rpc(node).call("getblockchaininfo");
        info.put("headers", info.path("blocks").asInt() + blocks.size());
        node.fakeAnswers("getblockchaininfo", FAKED_RESPONSES, info.toString());
        CompletableFuture<Void> download = CompletableFuture.runAsync(() -> {
            for (RegtestBlock block : blocks) {
                LockSupport.parkNanos(BLOCK_NS);
                var unused = node.chain().submit(block);
            }
        });
        var unused = download.thenRun(() -> {
            node.clearFaults();
            System.out.println(SYNCED);
        });
        return download;
    }
}
