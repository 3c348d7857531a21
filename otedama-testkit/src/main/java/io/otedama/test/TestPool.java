package io.otedama.test;

import io.otedama.Pool;
import io.otedama.PoolBuilder;
import io.otedama.chain.Address;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.chain.Sha256d;
import io.otedama.chain.Target;
import io.otedama.event.PoolEvent;
import io.otedama.node.CoreNode;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestChainBuilder;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pow.ProofOfWorks;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A daemon, a pool and its miners in this JVM, on free ports of the loopback address. The pool starts when it is first used; until then
 * its {@link #builder()} takes your parts and settings. For one thread.
 *
 * <pre>{@code
 * try (TestPool pool = new TestPool()) {
 *     pool.builder().listener(System.out::println);
 *     pool.miner(pool.address("alice"), "x").mineShares(3);
 *     pool.mineBlock();
 * }
 * }</pre>
 */
public final class TestPool implements AutoCloseable {
    /** A block takes 256 hashes: no time even with scrypt, and yet there is room for shares that are no blocks. */
    private static final int BLOCK_BITS = 0x2000ffff;

    /** 16 hashes. */
    private static final Target SHARE_TARGET = Target.ofCompact(0x200fffff);

    private final RegtestChain chain;
    private final RegtestServer daemon;
    private final StratumServer stratum;
    private final PoolBuilder builder;
    private final List<TestMiner> miners = new ArrayList<>();
    private final List<PoolEvent> events = new CopyOnWriteArrayList<>();
    private final Arrivals arrivals = new Arrivals();
    private final AtomicReference<@Nullable AssertionError> firstError = new AtomicReference<>();
    private @Nullable Pool pool;
    private @Nullable TestMiner finder;

    /** On Bitcoin's regtest chain. */
    public TestPool() {
        this(chain -> {});
    }

    /** @param chainSettings such as another coin */
    public TestPool(Consumer<RegtestChainBuilder> chainSettings) {
        RegtestChainBuilder settings = RegtestChain.builder().bits(BLOCK_BITS);
        chainSettings.accept(settings);
        chain = settings.build();
        Network network = chain.network();
        Difficulty difficulty =
                Difficulty.powerOfTwoFor(SHARE_TARGET, ProofOfWorks.of(network).shareMultiplier());
        daemon = RegtestServer.start(chain);
        stratum = new StratumServer(StratumConfig.builder()
                .listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .eventLoops(1)
                .build());
        builder = Pool.builder()
                .node(CoreNode.builder().endpoint(daemon.url()).network(network).build())
                .network(network)
                .payoutAddress(address("pool"))
                .frontEnd(stratum)
                .fixedDifficulty(difficulty)
                .errorHandler((where, error, fatal) ->
                        firstError.compareAndSet(null, new AssertionError("in the pool: " + where, error)));
    }

    /**
     * Has the daemon, a payout address, a server for miners and a fixed difficulty, at which a block is worth 16 shares.
     *
     * @throws IllegalStateException when the pool has started
     */
    public PoolBuilder builder() {
        if (pool != null) {
            throw new IllegalStateException("the pool has started: call builder() before anything mines or asks it");
        }
        return builder;
    }

    /** The running pool; the first call starts it. */
    public Pool pool() {
        if (pool == null) {
            pool = builder.listener(this::hear).build(); // the last listener: what it has heard, yours have heard
            pool.start();
        }
        return pool;
    }

    private void hear(PoolEvent event) {
        events.add(event);
        arrivals.signal();
    }

    /** To mine blocks of others, and to orphan those of the pool. */
    public RegtestChain chain() {
        return chain;
    }

    /** To break its calls, and for its wallet. */
    public RegtestServer daemon() {
        return daemon;
    }

    /** Where miners of your own connect. */
    public InetSocketAddress stratumAddress() {
        pool();
        return stratum.localAddress();
    }

    /** An address of this chain, always the same for a name. Nobody has its key. */
    public String address(String name) {
        byte[] hash = Sha256d.of(name.getBytes(StandardCharsets.UTF_8)).toBytes();
        byte[] payToKeyHash = HexFormat.of().parseHex("76a914" + HexFormat.of().formatHex(hash, 0, 20) + "88ac");
        return Address.ofScript(payToKeyHash, chain.network()).orElseThrow().canonical();
    }

    /**
     * One more miner, which is closed with this pool.
     *
     * @throws IllegalStateException with the pool's reason, when it does not let the miner in
     */
    public TestMiner miner(String user, String password) {
        TestMiner miner = new TestMiner(chain, stratumAddress(), user, password);
        miners.add(miner);
        return miner;
    }

    /** As {@link #mineBlock(TestMiner)}, by a miner that logs in as {@code address("miner")}. */
    public Hash256 mineBlock() {
        if (finder == null) {
            finder = miner(address("miner"), "x");
        }
        return mineBlock(finder);
    }

    /** Mines one block. Returns its hash when the listeners of the {@link #builder()} have heard that it is in the chain. */
    public Hash256 mineBlock(TestMiner miner) {
        Hash256 block = miner.mineBlock();
        await(PoolEvent.BlockStatusChanged.class, change -> change.hash().equals(block));
        return block;
    }

    /**
     * The first such event since the start; waits for it when there is none yet. The listeners of the {@link #builder()} have heard it.
     *
     * @throws AssertionError when none has come after a minute
     */
    public <E extends PoolEvent> E await(Class<E> type, Predicate<? super E> which) {
        pool();
        return arrivals.await(
                "such an event " + type.getSimpleName(),
                () -> events.stream()
                        .filter(type::isInstance)
                        .map(type::cast)
                        .filter(which)
                        .findFirst());
    }

    /**
     * Ends miners, pool and daemon.
     *
     * @throws AssertionError with the first error on a thread of the pool, such as one that your listener threw. A test that expects
     *     errors gives the builder an {@code errorHandler} of its own
     */
    @Override
    public void close() {
        try (chain;
                daemon) {
            miners.forEach(TestMiner::close);
            if (pool != null) {
                pool.close();
            }
        }
        AssertionError error = firstError.getAndSet(null);
        if (error != null) {
            throw error;
        }
    }
}
