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

/** What other nodes have of the chain while the pool's daemon was put back to an earlier moment, and how it gets that again. */
final class KillNetwork {
    /** Said once the daemon has every block again. */
    static final String WHOLE = "has every block";

    private static final long BLOCK_NS = TimeUnit.MILLISECONDS.toNanos(30);

    /** More than are asked for meanwhile. */
    private static final int MANY = 900;

    private KillNetwork() {}

    /** In the directory that a pool has, as other nodes' chain. */
    static Path directory(Path data) {
        return data.resolveSibling("network");
    }

    /**
     * Keeps the chain of a pool's directory as that of other nodes. What waits there gets into a block.
     *
     * @param machine an earlier copy, which takes the place of the pool's directory
     * @return payments that are not in the journal of that copy
     */
    static Set<Hash256> goOn(Path data, KillCopy machine, Set<Hash256> acknowledged) throws IOException {
        Files.createDirectories(directory(data));
        PayingDirectory.copy(DataDirectory.CHAIN.in(data), DataDirectory.CHAIN.in(directory(data)));
        try (RegtestChain chain = KillPoolProcess.chain(directory(data));
                RegtestServer node = RegtestServer.start(chain)) {
            chain.mineBlock();
            String address = KillPoolProcess.rpc(node).call("getnewaddress").asText();
            machine.restore(acknowledged);
            makeAddresses(data, address);
            return KillChecks.forgotten(node, data);
        }
    }

    /** The daemon has every block again. */
    static void forget(Path data) throws IOException {
        try (Stream<Path> files = Files.walk(directory(data))) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    /** Gives a wallet that was put back the addresses that it had: those of a real one are made in advance. */
    private static void makeAddresses(Path data, String address) throws IOException {
        try (RegtestChain chain = KillPoolProcess.chain(data);
                RegtestServer node = RegtestServer.start(chain)) {
            LitecoinRpc rpc = KillPoolProcess.rpc(node);
            while (!rpc.call("getnewaddress").asText().equals(address)) {
                // one more
            }
        }
    }

    /**
     * The daemon says that it has headers of blocks that it lacks, and gets block after block.
     *
     * @return done when it has all; it says so a moment later
     */
    static CompletableFuture<Void> follow(Path data, RegtestServer node) throws IOException {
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
        node.fakeAnswers("getblockchaininfo", MANY, info.toString());
        CompletableFuture<Void> download = CompletableFuture.runAsync(() -> {
            for (RegtestBlock block : blocks) {
                LockSupport.parkNanos(BLOCK_NS);
                var unused = node.chain().submit(block);
            }
        });
        var unused = download.thenRun(() -> {
            node.clearFaults();
            System.out.println(WHOLE);
        });
        return download;
    }
}
