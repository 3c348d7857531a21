package io.otedama.p2p;

import io.otedama.block.NodeSubmitter;
import io.otedama.chain.Hash256;
import io.otedama.error.NodeException;
import io.otedama.internal.RecentMap;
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
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes other pools' blocks to the pool's daemons, one after the other: the pool's own blocks have threads of theirs and never
 * wait for these. Each daemon has a {@link NodeSubmitter} here, so that none waits for one that hangs. The first that takes a block is enough for
 * the answer, the others get it too.
 */
final class OwnDaemons implements OwnNodes, AutoCloseable {
    /** Blocks and questions that wait. */
    static final int MAX_WAITING = 64;

    /** The same in bytes. */
    static final long MAX_WAITING_BYTES = 64L * 1024 * 1024;

    /** Reads for members that wait behind the one under way: a new block neither waits for them nor is refused for them. */
    static final int MAX_FETCHES = 8;

    /** When one daemon has refused a block, another has so long to take it. A Template Provider refuses all that are not its own. */
    private static final long OTHERS_MS = 15_000;

    private static final long CLOSE_WAIT_MS = 3_000;
    private static final Logger LOG = LoggerFactory.getLogger(OwnDaemons.class);

    private final Supplier<List<BlockSubmitter>> submitters;
    private final ChainView chain;
    private final Runnable taken;
    private final ExecutorService thread = Threads.ready("otedama-federation-node", MAX_WAITING);
    private final ExecutorService reads = Threads.pool("otedama-federation-read", 1, MAX_FETCHES);
    private final AtomicLong waitingBytes = new AtomicLong();

    private final ExecutorService looks = Threads.pool("otedama-federation-look", 1, MAX_WAITING);
    private final Map<BlockSubmitter, OwnDaemon> daemons = new ConcurrentHashMap<>();

    /**
     * @param submitters of the daemons; asked each time
     * @param taken told of each block that a daemon has taken
     */
    OwnDaemons(Supplier<List<BlockSubmitter>> submitters, ChainView chain, Runnable taken) {
        this.submitters = submitters;
        this.chain = chain;
        this.taken = taken;
    }

    /** For the pool's own chain. */
    static OwnDaemons of(CoinNode node) {
        return new OwnDaemons(
                node::submitters, node.chain(), () -> node.templates().refresh());
    }

    private List<OwnDaemon> daemons() {
        return submitters.get().stream()
                .map(submitter -> daemons.computeIfAbsent(submitter, OwnDaemon::new))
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
            then.accept(new Answer.Silence("too many blocks wait for the nodes"));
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
            silence = new Answer.Silence("the pool ends");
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
     * Questions have threads of their own: a new block waits neither for them nor behind them.
     *
     * @param busy the answer when too many wait; the caller asks again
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
            LOG.debug("block {} not read: {}", hash, e.getMessage());
            return new byte[0];
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
        reads.shutdownNow();
        looks.shutdownNow();
        daemons.values().forEach(daemon -> daemon.sender.close(0)); // breaks off what is under way
        if (!Threads.finish(thread, CLOSE_WAIT_MS)) {
            LOG.warn("a node is still busy with another pool's block");
        }
    }

    /**
     * One of the pool's daemons: takes members' blocks, and says what it has. It is asked each time, as it can lose blocks that it had.
     * Only its refusals are remembered, until its chain changes: then a person or a reorganisation may have changed its mind. Any thread.
     */
    private final class OwnDaemon {
        /** Refused blocks, and those on them, that are remembered. */
        static final int MAX_REFUSED = 4_096;

        /** A chain may stay as it is when the daemon is told to think again. */
        static final long REFUSED_NS = TimeUnit.MINUTES.toNanos(10);

        /** A daemon that is busy with the block before is asked again for so long. */
        private static final long GIVE_UP_NS = TimeUnit.SECONDS.toNanos(1);

        /** Blocks that wait for it; it finds later ones by itself. */
        private static final int MAX_BEHIND = 8;

        /** What a daemon has is not asked again so soon after it did not answer: others wait. */
        private static final long SILENT_NS = TimeUnit.SECONDS.toNanos(30);

        private final NodeSubmitter sender;
        private final BlockSubmitter submitter;
        private final Set<Hash256> refused = RecentMap.set(MAX_REFUSED);
        private Hash256 refusedOn = Hash256.ZERO;
        private long refusedNs;
        private volatile @Nullable Long silentNs;

        private OwnDaemon(BlockSubmitter submitter) {
            this.submitter = submitter;
            this.sender = new NodeSubmitter(submitter, GIVE_UP_NS, MAX_BEHIND);
        }

        /** Returns at once. One answer follows, whatever is thrown: without it the next block would wait for ever. */
        void submit(byte[] rawBlock, Hash256 hash, Hash256 parent, Consumer<Answer> then) {
            try {
                sender.submit(
                        hash,
                        node -> attempt(rawBlock, hash, parent),
                        then,
                        why -> then.accept(new Answer.Silence(why)));
            } catch (RejectedExecutionException e) {
                then.accept(new Answer.Silence(submitter.name() + " is busy with earlier blocks"));
            }
        }

        private Answer attempt(byte[] rawBlock, Hash256 hash, Hash256 parent) {
            try {
                SubmitResult result = submitter.submit(rawBlock, hash);
                if (result.outcome() == SubmitResult.Outcome.REJECTED) {
                    refuse(hash);
                }
                return new Answer.Judged(result);
            } catch (NodeException e) {
                if (lacks(parent)) {
                    return new Answer.ParentMissing();
                }
                throw e;
            }
        }

        private boolean lacks(Hash256 block) {
            try {
                return holding(block).part() == Part.NOTHING;
            } catch (NodeException e) {
                LOG.debug("block {}: {}", block, e.getMessage());
                return false;
            }
        }

        private void refuse(Hash256 block) {
            Hash256 tip = tip();
            synchronized (refused) {
                if (!tip.equals(refusedOn)) {
                    refused.clear();
                }
                refusedOn = tip;
                refusedNs = System.nanoTime();
                refused.add(block);
            }
        }

        /** {@link Hash256#ZERO} when it cannot tell. */
        private Hash256 tip() {
            try {
                return submitter.tip().orElse(Hash256.ZERO);
            } catch (NodeException e) {
                return Hash256.ZERO;
            }
        }

        /** Whether it has refused a block, or the one before it, and has no reason yet to think otherwise. */
        boolean refuses(Hash256 block, Hash256 parent) {
            synchronized (refused) {
                if (!refused.contains(block) && !refused.contains(parent)) {
                    return false;
                }
            }
            Hash256 tip = tip();
            synchronized (refused) {
                if (!tip.equals(refusedOn) || System.nanoTime() - refusedNs > REFUSED_NS) {
                    refused.clear();
                    return false;
                }
                refused.add(block);
                return true;
            }
        }

        /** Empty when it did not answer, now or a moment ago. */
        Optional<BlockHolding> look(Hash256 block) {
            Long since = silentNs;
            if (since != null && System.nanoTime() - since < SILENT_NS) {
                return Optional.empty();
            }
            try {
                BlockHolding answer = holding(block);
                silentNs = null;
                return Optional.of(answer);
            } catch (NodeException e) {
                LOG.debug("block {}: {}", block, e.getMessage());
                silentNs = System.nanoTime();
                return Optional.empty();
            }
        }

        /** The chain answers for a daemon that cannot tell what it has. */
        private BlockHolding holding(Hash256 block) {
            return submitter.holding(block).orElseGet(() -> new BlockHolding(part(block), BigInteger.ZERO));
        }

        private Part part(Hash256 block) {
            try {
                return switch (chain.find(block).state()) {
                    case UNKNOWN -> Part.NOTHING;
                    case STALE -> Part.BLOCK;
                    case IN_CHAIN -> Part.CHAIN;
                };
            } catch (NodeException e) {
                // while it downloads the chain it does not say where a block is, but whether it has it
                return chain.header(block).isEmpty() ? Part.NOTHING : Part.BLOCK;
            }
        }

        /** Expected hashes of its chain above a block, if its chain has that. */
        Optional<BigInteger> workAbove(Hash256 block) {
            return look(block)
                    .filter(below -> below.part() == Part.CHAIN)
                    .flatMap(below -> look(tip())
                            .map(top ->
                                    top.chainWork().subtract(below.chainWork()).max(BigInteger.ZERO)));
        }
    }
}
