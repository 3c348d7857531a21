package io.otedama.p2p;

import io.otedama.block.NodeSubmitter;
import io.otedama.chain.Hash256;
import io.otedama.error.NodeException;
import io.otedama.internal.Threads;
import io.otedama.p2p.OwnNodes.Answer;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Submits peer pools' blocks to this pool's daemons, one block at a time. The pool's own blocks use separate threads
 * and never wait for these. Each daemon has its own {@link NodeSubmitter}, so a hung daemon does not delay the others.
 * Every daemon receives the block, and the first acceptance determines the result.
 */
final class OwnDaemons implements OwnNodes, AutoCloseable {
    /** The maximum number of queued blocks, and of queued lookups. */
    static final int MAX_WAITING = 64;

    /** The maximum total size of the queued blocks. */
    static final long MAX_WAITING_BYTES = 64L * 1024 * 1024;

    /**
     * The maximum number of queued reads for peers. They have their own queue, so that they neither delay nor displace
     * a new block.
     */
    static final int MAX_FETCHES = 8;

    /**
     * How long to wait for another daemon to accept a block after one has rejected it. A Template Provider rejects
     * every block that is not its own.
     */
    private static final long OTHERS_MS = 15_000;

    private static final long CLOSE_WAIT_MS = 3_000;
    private static final Logger LOG = LoggerFactory.getLogger(OwnDaemons.class);

    private final Supplier<List<BlockSubmitter>> submitters;
    private final ChainView chain;
    private final Runnable taken;
    private final ExecutorService thread = Threads.prestarted("otedama-federation-node", MAX_WAITING);
    private final ExecutorService reads = Threads.pool("otedama-federation-read", 1, MAX_FETCHES);
    private final AtomicLong waitingBytes = new AtomicLong();

    private final ExecutorService looks = Threads.pool("otedama-federation-look", 1, MAX_WAITING);
    private final Map<BlockSubmitter, OwnDaemon> daemons = new ConcurrentHashMap<>();

    /**
     * @param submitters supplies the daemons' submitters; called on each use
     * @param taken run for each block that a daemon has accepted
     */
    OwnDaemons(Supplier<List<BlockSubmitter>> submitters, ChainView chain, Runnable taken) {
        this.submitters = submitters;
        this.chain = chain;
        this.taken = taken;
    }

    /** Creates the instance for the pool's main chain. */
    static OwnDaemons of(CoinNode node) {
        return new OwnDaemons(
                node::submitters, node.chain(), () -> node.templates().refresh());
    }

    private List<OwnDaemon> daemons() {
        return submitters.get().stream()
                .map(submitter -> daemons.computeIfAbsent(submitter, key -> new OwnDaemon(key, chain)))
                .toList();
    }

    @Override
    public void submit(byte[] rawBlock, Hash256 hash, Hash256 parent, Consumer<Answer> then) {
        Runnable judging = () -> {
            try {
                then.accept(judge(rawBlock, hash, parent));
            } finally {
                waitingBytes.addAndGet(-rawBlock.length);
            }
        };
        if (waitingBytes.addAndGet(rawBlock.length) > MAX_WAITING_BYTES || !Threads.offer(thread, judging)) {
            waitingBytes.addAndGet(-rawBlock.length);
            then.accept(new Answer.Silence("too many blocks are queued for the nodes"));
        }
    }

    private Answer judge(byte[] rawBlock, Hash256 hash, Hash256 parent) {
        List<OwnDaemon> all = daemons();
        BlockingQueue<Answer> replies = new LinkedBlockingQueue<>(Math.max(1, all.size()));
        all.forEach(daemon -> daemon.submit(rawBlock, hash, parent, replies::add));
        Answer answer = best(replies, all.size());
        if (answer instanceof Answer.Judged judged && judged.result().isSuccess()) {
            taken.run();
        }
        return answer;
    }

    private static Answer best(BlockingQueue<Answer> replies, int daemons) {
        SubmitResult best = null;
        boolean lacksParent = false;
        Answer silence = new Answer.Silence("there is no node");
        try {
            for (int i = 0; i < daemons && (best == null || !best.isSuccess()); i++) {
                Answer reply = best == null ? replies.take() : replies.poll(OTHERS_MS, TimeUnit.MILLISECONDS);
                if (reply == null) {
                    break;
                }
                if (reply instanceof Answer.Silence away) {
                    silence = away;
                } else if (!(reply instanceof Answer.Judged judged)) {
                    lacksParent = true;
                } else if (best == null || judged.result().outcome().compareTo(best.outcome()) < 0) {
                    best = judged.result();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            silence = new Answer.Silence("the pool is shutting down");
        }
        if (best != null && (!lacksParent || best.outcome() != SubmitResult.Outcome.REJECTED)) {
            return new Answer.Judged(best);
        }
        return lacksParent ? new Answer.ParentMissing() : silence;
    }

    @Override
    public void look(Hash256 block, Hash256 parent, Consumer<Holding> then) {
        ask(looks, () -> holding(block, parent), new Holding(Standing.SILENT, false), then);
    }

    private Holding holding(Hash256 block, Hash256 parent) {
        boolean near = false;
        boolean refuses = false;
        Part least = null;
        for (OwnDaemon daemon : daemons()) {
            if (daemon.refuses(block, parent)) {
                refuses = true;
                continue;
            }
            Part part = daemon.look(block).map(BlockHolding::part).orElse(null);
            if (part != null) {
                near |= part.compareTo(Part.BLOCK) >= 0;
                least = least == null || part.compareTo(least) < 0 ? part : least;
            }
        }
        Standing none = refuses ? Standing.REFUSED : Standing.SILENT;
        return new Holding(least == null ? none : Standing.valueOf(least.name()), near);
    }

    @Override
    public void workAbove(Hash256 block, Consumer<BigInteger> then) {
        ask(
                looks,
                () -> daemons().stream()
                        .flatMap(daemon -> daemon.workAbove(block).stream())
                        .min(Comparator.naturalOrder())
                        .orElse(BigInteger.ZERO),
                BigInteger.ZERO,
                then);
    }

    /**
     * Runs a query on a thread that is separate from block submission, so that it never delays a new block.
     *
     * @param busy the result to deliver if the queue is full; the caller retries later
     */
    private static <T> void ask(Executor thread, Supplier<T> question, T busy, Consumer<T> then) {
        if (!Threads.offer(thread, () -> then.accept(question.get()))) {
            then.accept(busy);
        }
    }

    @Override
    public void fetch(Hash256 hash, Consumer<byte[]> then) {
        ask(reads, () -> answer(hash, chain::block), new byte[0], then);
    }

    @Override
    public void header(Hash256 hash, Consumer<byte[]> then) {
        ask(reads, () -> answer(hash, chain::header), new byte[0], then);
    }

    private static byte[] answer(Hash256 hash, Function<Hash256, Optional<byte[]>> question) {
        try {
            return question.apply(hash).orElse(new byte[0]);
        } catch (NodeException e) {
            LOG.debug("Could not read block {} from the node: {}", hash, e.getMessage());
            return new byte[0];
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
        reads.shutdownNow();
        looks.shutdownNow();
        daemons.values().forEach(OwnDaemon::abort);
        if (!Threads.shutdownAndWait(thread, CLOSE_WAIT_MS)) {
            LOG.warn("Shutting down while a node is still processing a peer pool's block");
        }
    }
}
