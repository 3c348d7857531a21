package io.otedama.p2p;

import io.otedama.block.NodeSubmitter;
import io.otedama.chain.Hash256;
import io.otedama.error.NodeException;
import io.otedama.internal.Log;
import io.otedama.internal.Threads;
import io.otedama.p2p.OwnNodes.SubmitResponse;
import io.otedama.p2p.link.PeerMemory;
import io.otedama.spi.BlockHolding;
import io.otedama.spi.BlockHolding.Part;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.ChainView;
import io.otedama.spi.CoinNode;
import io.otedama.spi.SubmitResult;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Submits peer pools' blocks to this pool's daemons, one block at a time. The pool's own blocks use separate threads
 * and never wait for these. Each daemon has its own {@link NodeSubmitter}, so a hung daemon does not delay the others.
 * Every daemon receives the block, and the first acceptance determines the result.
 */
final class OwnDaemons implements OwnNodes, AutoCloseable {
    /** The maximum number of queued blocks, and of queued lookups. */
    static final int MAX_QUEUED = 64;

    /**
     * The maximum number of queued reads for peers. They have their own queue, so that they neither delay nor displace
     * a new block.
     */
    static final int MAX_QUEUED_READS = 8;

    /**
     * How long to wait for another daemon to accept a block after one has rejected it. A Template Provider rejects
     * every block that is not its own.
     */
    private static final long OTHER_DAEMONS_TIMEOUT_MS = 15_000;

    private static final long CLOSE_WAIT_MS = 3_000;
    private static final Log LOG = Log.of(OwnDaemons.class);

    private final Supplier<List<BlockSubmitter>> submitters;
    private final ChainView chain;
    private final Runnable onAccepted;
    private final PeerMemory memory;
    private final ExecutorService submitExecutor = Threads.prestarted("otedama-federation-node", MAX_QUEUED);
    private final ExecutorService readExecutor = Threads.pool("otedama-federation-read", 1, MAX_QUEUED_READS);
    private final AtomicLong queuedBytes = new AtomicLong();

    private final ExecutorService lookupExecutor = Threads.pool("otedama-federation-look", 1, MAX_QUEUED);
    private final Map<BlockSubmitter, OwnDaemon> daemons = new ConcurrentHashMap<>();

    /**
     * @param submitters supplies the daemons' submitters; called on each use
     * @param onAccepted run for each block that a daemon has accepted
     */
    OwnDaemons(Supplier<List<BlockSubmitter>> submitters, ChainView chain, Runnable onAccepted, PeerMemory memory) {
        this.memory = memory;
        this.submitters = submitters;
        this.chain = chain;
        this.onAccepted = onAccepted;
    }

    /** Creates the instance for the pool's main chain. */
    static OwnDaemons of(CoinNode node, PeerMemory memory) {
        return new OwnDaemons(
                node::submitters, node.chain(), () -> node.templates().refresh(), memory);
    }

    private List<OwnDaemon> daemons() {
        return submitters.get().stream()
                .map(submitter -> daemons.computeIfAbsent(submitter, key -> new OwnDaemon(key, chain)))
                .toList();
    }

    @Override
    public void submit(byte[] rawBlock, Hash256 hash, Hash256 parent, Consumer<SubmitResponse> callback) {
        Runnable task = () -> {
            try {
                callback.accept(submitToAll(rawBlock, hash, parent));
            } finally {
                release(rawBlock);
            }
        };
        if (reserve(rawBlock)) {
            if (Threads.offer(submitExecutor, task)) {
                return;
            }
            release(rawBlock);
        }
        callback.accept(new SubmitResponse.Unreachable("too many blocks are queued for the nodes"));
    }

    /** One block is submitted whatever its size, and whatever else fills the memory. */
    private boolean reserve(byte[] rawBlock) {
        if (queuedBytes.getAndAdd(rawBlock.length) == 0) {
            memory.add(rawBlock.length);
        } else if (!memory.tryAdd(rawBlock.length)) {
            queuedBytes.addAndGet(-rawBlock.length);
            return false;
        }
        return true;
    }

    private void release(byte[] rawBlock) {
        queuedBytes.addAndGet(-rawBlock.length);
        memory.add(-rawBlock.length);
    }

    private SubmitResponse submitToAll(byte[] rawBlock, Hash256 hash, Hash256 parent) {
        List<OwnDaemon> all = daemons();
        BlockingQueue<SubmitResponse> replies = new LinkedBlockingQueue<>(Math.max(1, all.size()));
        all.forEach(daemon -> daemon.submit(rawBlock, hash, parent, replies::add));
        SubmitResponse result = bestResult(replies, all.size());
        if (result instanceof SubmitResponse.Evaluated evaluated
                && evaluated.result().isSuccess()) {
            onAccepted.run();
        }
        return result;
    }

    private static SubmitResponse bestResult(BlockingQueue<SubmitResponse> replies, int daemons) {
        SubmitResult best = null;
        boolean lacksParent = false;
        SubmitResponse unreachable = new SubmitResponse.Unreachable("there is no node");
        try {
            for (int i = 0; i < daemons && (best == null || !best.isSuccess()); i++) {
                SubmitResponse reply =
                        best == null ? replies.take() : replies.poll(OTHER_DAEMONS_TIMEOUT_MS, TimeUnit.MILLISECONDS);
                if (reply == null) {
                    break;
                }
                if (reply instanceof SubmitResponse.Unreachable failure) {
                    unreachable = failure;
                } else if (!(reply instanceof SubmitResponse.Evaluated evaluated)) {
                    lacksParent = true;
                } else if (best == null || evaluated.result().outcome().compareTo(best.outcome()) < 0) {
                    best = evaluated.result();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            unreachable = new SubmitResponse.Unreachable("the pool is shutting down");
        }
        if (best != null && (!lacksParent || best.outcome() != SubmitResult.Outcome.REJECTED)) {
            return new SubmitResponse.Evaluated(best);
        }
        return lacksParent ? new SubmitResponse.ParentMissing() : unreachable;
    }

    @Override
    public void lookUp(Hash256 block, Hash256 parent, Consumer<BlockStatus> callback) {
        runQuery(lookupExecutor, () -> blockStatus(block, parent), new BlockStatus(BlockState.SILENT, false), callback);
    }

    private BlockStatus blockStatus(Hash256 block, Hash256 parent) {
        boolean availableLocally = false;
        boolean rejected = false;
        Part min = null;
        for (OwnDaemon daemon : daemons()) {
            if (daemon.hasRejected(block, parent)) {
                rejected = true;
                continue;
            }
            Part part = daemon.lookUp(block).map(BlockHolding::part).orElse(null);
            if (part != null) {
                availableLocally |= part.compareTo(Part.BLOCK) >= 0;
                min = min == null || part.compareTo(min) < 0 ? part : min;
            }
        }
        BlockState fallback = rejected ? BlockState.REFUSED : BlockState.SILENT;
        return new BlockStatus(min == null ? fallback : BlockState.valueOf(min.name()), availableLocally);
    }

    @Override
    public void workAbove(Hash256 block, Consumer<BigInteger> callback) {
        runQuery(
                lookupExecutor,
                () -> daemons().stream()
                        .flatMap(daemon -> daemon.workAbove(block).stream())
                        .min(Comparator.naturalOrder())
                        .orElse(BigInteger.ZERO),
                BigInteger.ZERO,
                callback);
    }

    /**
     * Runs a query on a thread that is separate from block submission, so that it never delays a new block.
     *
     * @param busyResult the result to deliver if the queue is full; the caller retries later
     */
    private static <T> void runQuery(Executor executor, Supplier<T> query, T busyResult, Consumer<T> callback) {
        if (!Threads.offer(executor, () -> callback.accept(query.get()))) {
            callback.accept(busyResult);
        }
    }

    @Override
    public void fetch(Hash256 hash, Consumer<byte[]> callback) {
        runQuery(readExecutor, () -> readOrEmpty(hash, chain::block), new byte[0], callback);
    }

    @Override
    public void header(Hash256 hash, Consumer<byte[]> callback) {
        runQuery(readExecutor, () -> readOrEmpty(hash, chain::header), new byte[0], callback);
    }

    private static byte[] readOrEmpty(Hash256 hash, Function<Hash256, Optional<byte[]>> query) {
        try {
            return query.apply(hash).orElse(new byte[0]);
        } catch (NodeException e) {
            LOG.debug("Could not read block {} from the node: {}", hash, e.getMessage());
            return new byte[0];
        }
    }

    @Override
    public void close() {
        submitExecutor.shutdownNow();
        readExecutor.shutdownNow();
        lookupExecutor.shutdownNow();
        daemons.values().forEach(OwnDaemon::abort);
        if (!Threads.shutdownAndWait(submitExecutor, CLOSE_WAIT_MS)) {
            LOG.warn("Shutting down while a node is still processing a peer pool's block");
        }
    }
}
