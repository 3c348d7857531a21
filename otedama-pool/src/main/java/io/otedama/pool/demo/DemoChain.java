package io.otedama.pool.demo;

import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.SafeClose;
import io.otedama.node.regtest.RegtestBlock;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.pow.ProofOfWork;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * The demo's in-process chain, served over JSON-RPC, with a count of the pool's blocks and their rewards. When the
 * pool has found the requested number of blocks, this class stops the miners by closing the {@link MiningGate}. It
 * does so while it still holds the chain's lock, before any miner can see the new tip, so no extra block is mined.
 * Thread-safe.
 */
public final class DemoChain implements AutoCloseable {
    public static final String BITCOIN_ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";

    /** The miners' accounts when user names are addresses; valid on every regtest chain. */
    public static final List<String> ACCOUNTS =
            List.of("mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn", "mrCDrCybB6J1vRfbwM5hemdJz73FwDBC8r");

    private static final String LITECOIN_ADDRESS = "rltc1qw508d6qejxtdg4y5r3zarvary0c5xw7k693xs3";

    final DemoDaemon daemon;
    final RegtestChain chain;

    /** The pool's address. */
    final String address;

    /** Completes when the chain has accepted the requested number of blocks. */
    final CompletableFuture<Void> targetReached = new CompletableFuture<>();

    private final int targetBlocks;
    private final MiningGate gate;

    private final String coinbaseTag;
    private final long paidBefore;

    private int blocks;
    private long paid;

    /**
     * Creates a chain, or opens the one in the data directory. The gate closes after the configured number of blocks.
     *
     * @throws ConfigurationException if the directory holds another chain, is in use, or cannot be used
     */
    DemoChain(DemoSettings settings, DemoChainParameters parameters, MiningGate gate) {
        Network network = network(settings.algorithm());
        this.daemon = DemoDaemon.open(
                network, settings.algorithm(), parameters, settings.pool().data(), settings.poolIndex());
        this.chain = daemon.server().chain();
        this.targetBlocks = settings.blocks();
        this.gate = gate;
        this.coinbaseTag = settings.pool().engine().coinbaseTag();
        this.paidBefore = paidBetween(0, chain.height());
        chain.addListener(this::onTip);
        String externalAddress = network.equals(Network.LITECOIN_REGTEST) ? LITECOIN_ADDRESS : BITCOIN_ADDRESS;
        this.address =
                settings.pool().payout() == null ? externalAddress : SafeClose.onFailure(daemon, daemon::newAddress);
    }

    /** Returns Litecoin's regtest network for its algorithm, and a Bitcoin-like one for any other. */
    private static Network network(ProofOfWork algorithm) {
        Network template = Network.BITCOIN_REGTEST;
        return algorithm.name().equals(Network.LITECOIN_REGTEST.algorithm())
                ? Network.LITECOIN_REGTEST
                : DemoDaemon.derivedNetwork(
                        template, algorithm.name(), template.subsidyHalvingInterval(), template.rules());
    }

    private synchronized void onTip(RegtestBlock tip, int height) {
        if (targetBlocks != 0 && blocks >= targetBlocks) {
            return;
        }
        long reward = tip.coinbase().outputValue();
        if (reward > 0) {
            blocks++;
            paid += reward;
        }
        if (targetBlocks != 0 && blocks >= targetBlocks) {
            gate.close();
            targetReached.complete(null);
        }
    }

    /** Returns the number of the pool's blocks that the chain has accepted since it was opened. */
    synchronized int blocks() {
        return blocks;
    }

    /** Returns the total reward of those blocks in base units, whether paid to the pool or directly to miners. */
    synchronized long paid() {
        return paid;
    }

    /** Returns the total reward of all the pool's blocks in the chain, including earlier runs. */
    synchronized long paidEver() {
        return paidBefore + paid;
    }

    /**
     * Returns the total reward of the pool's blocks in the best chain from height {@code afterHeight} (exclusive) to
     * {@code lastHeight} (inclusive).
     */
    long paidBetween(int afterHeight, int lastHeight) {
        return IntStream.rangeClosed(afterHeight + 1, lastHeight)
                .mapToObj(height -> chain.blockAt(height).orElseThrow())
                .filter(this::hasPoolTag)
                .mapToLong(block -> block.coinbase().outputValue())
                .sum();
    }

    /** A stored chain may also have blocks of other miners. */
    private boolean hasPoolTag(RegtestBlock block) {
        return new String(block.coinbase().inputs().get(0).script(), StandardCharsets.UTF_8).contains(coinbaseTag);
    }

    int height() {
        return chain.height();
    }

    @Override
    public void close() {
        daemon.close();
    }
}
