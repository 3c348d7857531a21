package io.otedama.node.regtest;

import io.otedama.annotation.Internal;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.spi.PoolClock;
import io.otedama.spi.SubmitResult;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An in-process block chain for demos and for testing applications. It validates blocks as Bitcoin Core does, with the
 * same rejection reasons, follows the branch with the most work, and keeps its mempool filled with synthetic
 * transactions. Serve it with {@link RegtestServer} to run a real node adapter against it.
 *
 * <pre>{@code
 * RegtestChain chain = RegtestChain.builder().build();
 * try (RegtestServer daemon = RegtestServer.start(chain)) {
 *     CoreNode node = CoreNode.builder().endpoint(daemon.url()).build();
 *     chain.mineBlock();
 * }
 * }</pre>
 *
 * <p>Thread-safe; one lock guards all state. It keeps every block, up to a limit of 250,000. With a {@linkplain
 * RegtestChainBuilder#directory(java.nio.file.Path) directory}, every change is on disk before it is reported,
 * so the chain survives a
 * crash; after a disk failure every call fails. Without a directory nothing is written.
 *
 * <p>It is simpler than a real node in three ways: there are no signatures (spendable outputs are hash locks or
 * anyone-can-spend), relative lock times are simplified, and the difficulty changes only where a test
 * {@linkplain RegtestChainBuilder#retarget sets it}. It is stricter than Bitcoin Core's {@code submitblock} in
 * rejecting trailing bytes after a block and a coinbase without its witness.
 */
public final class RegtestChain implements AutoCloseable {
    private static final int MAX_MINING_ATTEMPTS = 1_000;

    private final Consensus consensus;
    private final PoolClock clock;

    /** Its monitor is the chain's lock. */
    private final ChainState state;

    private final List<RegtestListener> listeners = new CopyOnWriteArrayList<>();

    private final BlockForge forge;

    private final byte[] walletScript;

    /** A failed write is fatal, because the state on disk and in memory then differ. */
    private @Nullable UncheckedIOException failure;

    /** Creates a new chain, or restores the one in the log. */
    RegtestChain(RegtestChainBuilder settings, @Nullable ChainLog log) {
        this.state = new ChainState(settings, log);
        this.consensus = settings.consensus();
        this.forge = new BlockForge(settings.algorithm(), consensus, state.start());
        this.clock = settings.clock;
        HashLock walletKey =
                state.walletLocks().size() > 0 ? state.walletLocks().get(0) : state.newKey();
        this.walletScript = walletKey.outputScript().clone();
    }

    Consensus consensus() {
        return consensus;
    }

    PoolClock clock() {
        return clock;
    }

    ChainState state() {
        return state;
    }

    BlockForge forge() {
        return forge;
    }

    /** Returns a builder, which defaults to Bitcoin regtest. */
    public static RegtestChainBuilder builder() {
        return new RegtestChainBuilder();
    }

    /** Returns the network whose rules and address formats the chain uses. */
    public Network network() {
        return consensus.network();
    }

    /**
     * Validates and adds a serialized block, as {@code submitblock} does.
     *
     * @throws IllegalArgumentException if the bytes cannot be parsed as a block
     */
    public SubmitResult submitBlock(byte[] rawBlock) {
        return submit(parse(rawBlock));
    }

    /** Parses a block in this chain's serialisation format. */
    RegtestBlock parse(byte[] rawBlock) {
        return locked(s -> s.parse(rawBlock));
    }

    /** Validates and adds a block; see {@link #submitBlock}. */
    public SubmitResult submit(RegtestBlock block) {
        return locked(s -> s.submit(block));
    }

    /**
     * Validates a serialized block as a proposal (BIP 23): everything but its proof of work. The chain does not change.
     *
     * @return empty if the block is valid on the tip; otherwise the reason, which is {@code duplicate} for a known block
     *     and {@code inconclusive-not-best-prevblk} for one with another parent
     * @throws IllegalArgumentException if the bytes cannot be parsed as a block
     */
    public Optional<String> proposeBlock(byte[] rawBlock) {
        String reason = locked(s -> s.tree().propose(s.parse(rawBlock), s.nowSeconds()));
        return reason.isEmpty() ? Optional.empty() : Optional.of(reason);
    }

    /** Returns the last block of the best chain. */
    public RegtestBlock tip() {
        return locked(s -> s.tip().requireBlock());
    }

    /** Returns the height of the tip; 0 is the genesis block. */
    public int height() {
        return locked(s -> s.tip().height());
    }

    /** Returns a stored block of any branch. */
    public Optional<RegtestBlock> block(Hash256 hash) {
        return locked(s -> Optional.ofNullable(s.tree().find(hash)).map(ChainEntry::block));
    }

    /** Returns the block of the best chain at a height. */
    public Optional<RegtestBlock> blockAt(int height) {
        return locked(s -> Optional.ofNullable(s.best().at(height)).map(ChainEntry::block));
    }

    /**
     * Returns a block's confirmations: 1 for the tip and one more for each earlier block, -1 outside the best chain,
     * and 0 if the block is unknown.
     */
    public int confirmations(Hash256 blockHash) {
        return locked(s -> {
            ChainEntry entry = s.tree().find(blockHash);
            return entry == null ? 0 : s.best().confirmations(entry);
        });
    }

    /** Returns the template for the next block. */
    public BlockTemplate template() {
        return locked(ChainState::plan).toTemplate();
    }

    /** Adds up to {@code count} synthetic transactions to the mempool and returns how many were added. */
    public int addTransactions(int count) {
        return locked(s -> s.traffic().add(count, s.tip()));
    }

    /** Mines a block with the mempool's transactions, paying the chain's own wallet; returns once it is the tip. */
    public RegtestBlock mineBlock() {
        return mineBlock(walletScript);
    }

    /** Like {@link #mineBlock()}, paying {@code outputScript}. */
    public RegtestBlock mineBlock(byte[] outputScript) {
        for (int i = 0; i < MAX_MINING_ATTEMPTS; i++) {
            BlockPlan plan = locked(ChainState::plan);
            RegtestBlock block = forge.mine(plan, outputScript);
            if (submit(block).equals(SubmitResult.ACCEPTED)) {
                return block;
            } // Another miner was faster, so retry on the new tip.
        }
        throw new IllegalStateException(
                "another block replaced the tip in each of " + MAX_MINING_ATTEMPTS + " mining attempts");
    }

    /** Mines blocks one after the other; returns them in order. */
    public List<RegtestBlock> mineBlocks(int count) {
        List<RegtestBlock> blocks = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            blocks.add(mineBlock());
        }
        return blocks;
    }

    /**
     * Mines a block without transactions on any known block, so that a branch can be grown; it becomes the tip only if
     * its branch has the most work.
     */
    public RegtestBlock mineOn(Hash256 parent) {
        return mineOn(parent, List.of());
    }

    /**
     * Like {@link #mineOn(Hash256)}, with exactly these transactions, parents first. They may conflict with
     * transactions in the mempool and replace them.
     */
    public RegtestBlock mineOn(Hash256 parent, List<RegtestTransaction> transactions) {
        List<MempoolEntry> withoutFees = transactions.stream()
                .map(transaction -> new MempoolEntry(transaction, 0, 0))
                .toList();
        RegtestBlock block = forge.mine(locked(s -> s.plan(s.require(parent), withoutFees)), walletScript);
        SubmitResult result = submit(block);
        if (result.outcome() == SubmitResult.Outcome.REJECTED) {
            throw new IllegalStateException("a block on " + parent + " was rejected: " + result.reason());
        }
        return block;
    }

    /**
     * Replaces the last {@code depth} blocks with a branch of {@code depth + 1} empty ones. The transactions of the
     * replaced blocks return to the mempool.
     *
     * @return the new branch in order; the last is the tip, unless other miners were faster
     * @throws IllegalArgumentException unless the depth is from 1 to the number of blocks since the start height
     */
    public List<RegtestBlock> reorg(int depth) {
        Hash256 parent = locked(s -> {
            ChainEntry fork = depth < 1 ? null : s.best().at(s.tip().height() - depth);
            if (fork == null || fork.height() < consensus.startHeight()) {
                throw new IllegalArgumentException(
                        "cannot replace " + depth + " of " + (s.tip().height() - consensus.startHeight()) + " blocks");
            }
            return fork.hash();
        });
        List<RegtestBlock> branch = new ArrayList<>();
        for (int i = 0; i <= depth; i++) {
            branch.add(mineOn(parent));
            parent = branch.get(i).hash();
        }
        return branch;
    }

    /** Permanently invalidates the tip, switches to the best branch without it, and returns the invalidated block. */
    public RegtestBlock invalidateTip() {
        return locked(s -> {
            RegtestBlock block = s.tip().requireBlock();
            s.invalidate(s.tip());
            return block;
        });
    }

    /** Registers a listener for new tips. */
    @Internal
    public void addListener(RegtestListener listener) {
        listeners.add(listener);
    }

    @Internal
    public void removeListener(RegtestListener listener) {
        listeners.remove(listener);
    }

    /** Waits until the tip differs from {@code knownTip}; returns false on time-out. */
    public boolean awaitTipChange(Hash256 knownTip, Duration timeout) throws InterruptedException {
        return await(tip -> !tip.hash().equals(knownTip), timeout);
    }

    /** Waits until the best chain has at least this height; returns false on time-out. */
    public boolean awaitHeight(int height, Duration timeout) throws InterruptedException {
        return await(tip -> tip.height() >= height, timeout);
    }

    /** An action on the chain's state that runs under its lock. */
    interface StateAction<T extends @Nullable Object, E extends Exception> {
        T apply(ChainState state) throws E;
    }

    /**
     * Runs an action on the state under the chain's lock. If the tip changes, wakes waiting threads and notifies the
     * listeners.
     */
    <T extends @Nullable Object, E extends Exception> T locked(StateAction<T, E> action) throws E {
        synchronized (state) {
            if (failure != null) {
                throw new IllegalStateException(
                        "the chain could not be saved to disk: " + failure.getMessage(), failure);
            }
            try {
                ChainEntry before = state.tip();
                T result = action.apply(state);
                ChainEntry after = state.tip();
                if (before != after) {
                    state.notifyAll();
                    listeners.forEach(listener -> listener.onTip(after.requireBlock(), after.height()));
                }
                return result;
            } catch (UncheckedIOException e) {
                failure = e;
                throw e;
            }
        }
    }

    private boolean await(Predicate<ChainEntry> tipCondition, Duration timeout) throws InterruptedException {
        long startNs = System.nanoTime();
        synchronized (state) {
            while (!tipCondition.test(state.tip())) {
                long remainingNs = timeout.toNanos() - (System.nanoTime() - startNs);
                if (remainingNs <= 0) {
                    return false;
                }
                TimeUnit.NANOSECONDS.timedWait(state, remainingNs);
            }
            return true;
        }
    }

    /** Releases the directory; unnecessary for a chain without one. Idempotent. */
    @Override
    public void close() {
        synchronized (state) {
            state.close();
        }
    }

    @Override
    public String toString() {
        return "regtest chain " + network().name() + " at height " + height();
    }
}
