package io.otedama.node.regtest;

import io.otedama.chain.Hash256;
import io.otedama.pow.ProofOfWork;
import io.otedama.spi.PoolClock;
import io.otedama.spi.SubmitResult;
import io.otedama.spi.SubmitResult.Outcome;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The complete state of a regtest chain: blocks, UTXO set, mempool and wallet. Not thread-safe; {@link RegtestChain}
 * exposes it only while holding its lock.
 */
final class ChainState {
    private final Consensus consensus;
    private final ProofOfWork blockIdAlgorithm;
    private final PoolClock clock;
    private final int transactionsPerBlock;
    private final long transactionIntervalNs;

    private final HashLockRing walletLocks;
    private final CoinSet coins = new CoinSet();
    private final Mempool mempool;
    private final SyntheticTraffic traffic;
    private final BlockTree tree;

    private final RegtestWallet wallet;

    private final @Nullable ChainLog log;
    private long lastTrafficNs;
    private boolean live;
    private int previousStarts;

    /** @param log null to keep the chain in memory only */
    ChainState(RegtestChainBuilder settings, @Nullable ChainLog log) {
        this.consensus = settings.consensus();
        this.blockIdAlgorithm = settings.algorithm().blockNames();
        this.clock = settings.clock;
        this.log = log;
        this.transactionsPerBlock = settings.transactionsPerBlock;
        this.transactionIntervalNs = settings.transactionInterval.toNanos();
        this.walletLocks = new HashLockRing("wallet", settings.effectiveWalletSeed(), consensus.segwit());
        this.mempool = new Mempool(coins, consensus, settings.replacesTransactions);
        this.traffic = new SyntheticTraffic(settings, coins, mempool);
        this.tree = new BlockTree(new BlockRules(consensus, settings.algorithm().newHasher()), coins);
        this.wallet = new RegtestWallet(this, new WalletLock(settings.walletPassphrase, clock));
    }

    Consensus consensus() {
        return consensus;
    }

    HashLockRing walletLocks() {
        return walletLocks;
    }

    CoinSet coins() {
        return coins;
    }

    Mempool mempool() {
        return mempool;
    }

    SyntheticTraffic traffic() {
        return traffic;
    }

    BlockTree tree() {
        return tree;
    }

    RegtestWallet wallet() {
        return wallet;
    }

    /**
     * Restores the chain by replaying its log in order, then goes live: from then on, changes are logged and synthetic
     * transactions arrive.
     *
     * @return how many times the chain was opened before
     */
    int start() {
        if (log != null) {
            log.replay(entry -> replay(entry.kind(), entry.payload()));
        }
        live = true;
        store(ChainLog.Kind.START, new byte[0]);
        traffic.add(transactionsPerBlock - mempool.size(), tip());
        lastTrafficNs = clock.nanoTime();
        return previousStarts;
    }

    private void replay(ChainLog.Kind kind, byte[] payload) {
        switch (kind) {
            case START -> previousStarts++;
            case BLOCK -> {
                SubmitResult result = submit(parse(payload));
                if (result.outcome() == Outcome.REJECTED) {
                    throw new IllegalStateException(
                            "the chain's log contains " + parse(payload) + ", which is rejected: " + result.reason());
                }
            }
            case TRANSACTION -> { // It may have been mined or replaced since.
                RegtestTransaction sent = RegtestTransaction.parse(payload);
                mempool.addIfValid(sent, tip());
                wallet.remember(sent);
            }
            case KEY -> walletLocks.next();
            case INVALIDATED -> invalidate(require(Hash256.ofInternal(payload)));
            case IDENTITY -> throw new IllegalStateException("a second identity in the chain's log");
        }
    }

    void close() {
        if (log != null) {
            log.close();
        }
    }

    /** Appends a change to the log. Call before reporting the change to anyone. */
    private void store(ChainLog.Kind kind, byte[] payload) {
        if (live && log != null) {
            log.append(kind, payload);
        }
    }

    RegtestBlock parse(byte[] rawBlock) {
        return RegtestBlock.parse(rawBlock, consensus.isMerged() ? consensus.mergedVersion() : 0, blockIdAlgorithm);
    }

    BestChain best() {
        return tree.best();
    }

    ChainEntry tip() {
        return best().tip();
    }

    long nowSeconds() {
        return TimeUnit.MILLISECONDS.toSeconds(clock.epochMillis());
    }

    SubmitResult submit(RegtestBlock block) {
        ChainEntry previousTip = tip();
        SubmitResult result = tree.submit(block, live ? nowSeconds() : block.time());
        if (result.outcome() == Outcome.ACCEPTED || result.outcome() == Outcome.INCONCLUSIVE) {
            store(ChainLog.Kind.BLOCK, block.toBytes());
        }
        updateMempoolIfTipChanged(previousTip);
        return result;
    }

    void invalidate(ChainEntry entry) {
        ChainEntry previousTip = tip();
        best().invalidate(entry);
        store(ChainLog.Kind.INVALIDATED, entry.hash().toBytes());
        updateMempoolIfTipChanged(previousTip);
    }

    /** Checks whether the mempool would accept a submitted transaction, without adding it. */
    MempoolEntry testAccept(RegtestTransaction transaction) throws RejectedException {
        MempoolEntry entry = mempool.check(transaction, tip());
        RelayRules.check(entry, consensus);
        return entry;
    }

    /** Accepts a submitted transaction into the mempool and logs it. */
    void send(RegtestTransaction transaction) throws RejectedException {
        mempool.add(testAccept(transaction));
        Set<RegtestTransaction> unconfirmed = new LinkedHashSet<>();
        collectWithAncestors(transaction, unconfirmed);
        unconfirmed.forEach(ancestor -> store(ChainLog.Kind.TRANSACTION, ancestor.sharedBytes()));
        wallet.remember(transaction);
    }

    /**
     * Collects the transaction's mempool ancestors, parents first, and then the transaction itself. Replay needs all of
     * them for it to be valid again.
     */
    private void collectWithAncestors(RegtestTransaction transaction, Set<RegtestTransaction> found) {
        for (TxInput input : transaction.inputs()) {
            MempoolEntry parent = mempool.find(input.previous().txid());
            if (parent != null && !found.contains(parent.transaction())) {
                collectWithAncestors(parent.transaction(), found);
            }
        }
        found.add(transaction);
    }

    /** Generates the wallet's next key and logs that, so that the key is not issued again after a restart. */
    HashLock newKey() {
        HashLock key = walletLocks.next();
        store(ChainLog.Kind.KEY, new byte[0]);
        return key;
    }

    /** Plans the next block, with the mempool's transactions. */
    BlockPlan plan() {
        addTrafficIfDue();
        return plan(tip(), mempool.selectForBlock());
    }

    /** Plans a block with exactly these transactions on the given parent. */
    BlockPlan plan(ChainEntry parent, List<MempoolEntry> entries) {
        long minTime = parent.medianTimePast() + 1;
        long time = Math.max(minTime, nowSeconds());
        return new BlockPlan(consensus, parent.hash(), parent.height() + 1, entries, minTime, time, mempool.sequence());
    }

    ChainEntry require(Hash256 hash) {
        ChainEntry entry = tree.find(hash);
        if (entry == null) {
            throw new IllegalArgumentException("block " + hash + " is not known");
        }
        return entry;
    }

    private void addTrafficIfDue() {
        boolean due = transactionsPerBlock > 0 && clock.nanoTime() - lastTrafficNs >= transactionIntervalNs;
        if (due && mempool.size() < 2 * transactionsPerBlock) {
            traffic.add(1, tip());
            lastTrafficNs = clock.nanoTime();
        }
    }

    private void updateMempoolIfTipChanged(ChainEntry previousTip) {
        if (previousTip == tip()) {
            return;
        }
        mempool.rebuild(disconnectedTransactions(previousTip), tip());
        if (live) {
            traffic.add(transactionsPerBlock - mempool.size(), tip());
        }
        lastTrafficNs = clock.nanoTime();
    }

    /** Returns the transactions of the blocks that are no longer in the best chain, in chain order. */
    private List<RegtestTransaction> disconnectedTransactions(ChainEntry previousTip) {
        return best().inactiveBranch(previousTip).stream()
                .flatMap(entry -> entry.requireBlock().transactions().stream())
                .filter(transaction -> !transaction.isCoinbase())
                .toList();
    }
}
