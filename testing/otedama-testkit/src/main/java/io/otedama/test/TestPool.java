package io.otedama.test;

import io.otedama.OfflineLedger.Balance;
import io.otedama.Pool;
import io.otedama.PoolBuilder;
import io.otedama.PoolLauncher;
import io.otedama.chain.Address;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Sha256d;
import io.otedama.chain.Target;
import io.otedama.event.PoolEvent;
import io.otedama.ledger.BlockBook;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestChainBuilder;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pow.ProofOfWork;
import io.otedama.pow.ProofOfWorks;
import java.math.BigDecimal;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A regtest node, a pool and its miners in this JVM, on free loopback ports. The pool starts on first use; until then,
 * configure it through {@link #use}, for a complete pool, or {@link #builder()}, for the bare engine. Not thread-safe.
 *
 * <pre>{@code
 * try (TestPool pool = new TestPool()) {
 *     pool.use(Otedama.builder()).listener(System.out::println);
 *     pool.miner(pool.address("alice"), "x").mineShares(3);
 *     pool.mineBlock();
 * }
 * }</pre>
 */
public final class TestPool implements AutoCloseable {
    /** A block takes 256 hashes: fast even with scrypt, yet hard enough to leave room for ordinary shares. */
    private static final int BLOCK_BITS = 0x2000ffff;

    /** Its difficulty is rounded down to a power of two, at which a share takes 8 hashes on average. */
    private static final Target SHARE_TARGET = Target.ofCompact(0x200fffff);

    /** The difficulty of a share as a part of the chain's, where hashes cost nothing. */
    private static final BigDecimal SHARE_OF_BLOCK = new BigDecimal("0.0625");

    private final RegtestChain chain;
    private final RegtestServer daemon;
    private final Presets presets;
    private final List<TestMiner> miners = new ArrayList<>();
    private final List<PoolEvent> events = new CopyOnWriteArrayList<>();
    private final Arrivals arrivals = new Arrivals();
    private final AtomicReference<@Nullable AssertionError> firstError = new AtomicReference<>();
    private final TestPayments payments;
    private @Nullable PoolAssembly assembly;
    private PoolLauncher.@Nullable Instance running;
    private @Nullable TestMiner defaultMiner;

    /** Creates a pool on Bitcoin's regtest chain. */
    public TestPool() {
        this(chain -> {});
    }

    /** Creates a pool on a customised regtest chain, for example that of another coin. */
    public TestPool(Consumer<RegtestChainBuilder> chainSettings) {
        RegtestChainBuilder settings = RegtestChain.builder().bits(BLOCK_BITS);
        chainSettings.accept(settings);
        chain = settings.build();
        Difficulty difficulty = shareDifficulty(chain);
        daemon = RegtestServer.start(chain);
        payments = new TestPayments(daemon);
        presets = new Presets(
                daemon,
                address("pool"),
                difficulty,
                (where, error, fatal) -> firstError.compareAndSet(
                        null, new AssertionError("Error on a thread of the pool: " + where, error)));
    }

    private static Difficulty shareDifficulty(RegtestChain chain) {
        ProofOfWork algorithm = ProofOfWorks.of(chain.network());
        if (!algorithm.name().equals(ShiftedSha256d.NAME)) {
            return Difficulty.powerOfTwoFor(SHARE_TARGET, algorithm.shareMultiplier());
        }
        return Difficulty.ofTarget(Target.ofCompact(chain.template().bits()), algorithm.shareMultiplier())
                .scaledBy(SHARE_OF_BLOCK);
    }

    /**
     * Runs the complete pool that this builder describes, as in {@code use(Otedama.builder())}. Call it before anything
     * else that configures the pool.
     *
     * <p>It replaces the builder's nodes, address, Stratum port, data directory, difficulty and error handler with those
     * of the test, and turns the dashboard off. Later calls on the builder override these. All other settings stay as
     * they are, so leave out those that name a real server or a fixed port. {@link #wallet()} replaces the wallet.
     *
     * @return the same builder. Do not start it yourself
     * @throws IllegalStateException if the pool was already configured
     */
    public <B extends PoolLauncher> B use(B builder) {
        if (assembly != null) {
            throw new IllegalStateException("The pool is already configured. Call use once, before any other method");
        }
        assembly = new LauncherAssembly(builder, presets);
        return builder;
    }

    /**
     * Returns the builder of a bare engine, without a data directory or dashboard. It is preset with the node, a payout
     * address, a Stratum server and a fixed difficulty at which a block is worth 16 shares.
     *
     * @throws IllegalStateException if the pool has started, or after {@link #use}
     */
    public PoolBuilder builder() {
        if (unstarted() instanceof EngineAssembly engine) {
            return engine.builder();
        }
        throw new IllegalStateException("This pool is configured by the builder that was passed to use");
    }

    private PoolAssembly unstarted() {
        if (running != null) {
            throw new IllegalStateException(
                    "The pool has started. Configure it before the first call that mines or queries");
        }
        if (assembly == null) {
            assembly = new EngineAssembly(presets);
        }
        return assembly;
    }

    /**
     * Selects a payout scheme, and pays miners from the node's {@link #wallet()}.
     *
     * @param terms as in {@code pool.yaml}, such as {@code pplns:fee=1%}
     * @return this pool
     * @throws IllegalStateException if the pool has started
     */
    public TestPool payout(String terms) {
        unstarted().payout(terms);
        return wallet();
    }

    /**
     * Pays miners from the node's wallet, into which the pool then mines, under the payout scheme that you set on the
     * builder. It replaces the builder's payment policy: payments are sent only by {@link #pay()}, with no minimum
     * payout above the dust limit, and the pool pays their fees.
     *
     * @return this pool
     * @throws IllegalStateException if the pool has started
     */
    public TestPool wallet() {
        unstarted().payFrom(payments);
        return this;
    }

    /** Returns the running pool's engine; the first call starts it. */
    public Pool pool() {
        return running().pool();
    }

    /**
     * Returns the pool that the builder of {@link #use} started, as in {@code instance(Otedama.class)}. The first call
     * starts it.
     *
     * @throws ClassCastException if it is of another type, or {@link #use} was not called
     */
    public <P extends PoolLauncher.Instance> P instance(Class<P> type) {
        return type.cast(running());
    }

    private PoolLauncher.Instance running() {
        if (running == null) {
            running = unstarted().start(this::record); // added last, so it sees each event after the test's listeners
        }
        return running;
    }

    private void record(PoolEvent event) {
        events.add(event);
        payments.onEvent(event);
        arrivals.signal();
    }

    /** Returns the chain, to mine other pools' blocks or to orphan this pool's. */
    public RegtestChain chain() {
        return chain;
    }

    /** Returns the node's RPC server, to inject faults or to reach its wallet. */
    public RegtestServer daemon() {
        return daemon;
    }

    /** Returns the address to which your own miners can connect. */
    public InetSocketAddress stratumAddress() {
        return running().stratumAddress();
    }

    /** Returns a valid address on this chain, always the same for a given name. Nobody has its private key. */
    public String address(String name) {
        byte[] hash = Sha256d.of(name.getBytes(StandardCharsets.UTF_8)).toBytes();
        byte[] payToKeyHash = HexFormat.of().parseHex("76a914" + HexFormat.of().formatHex(hash, 0, 20) + "88ac");
        return Address.ofScript(payToKeyHash, chain.network()).orElseThrow().canonical();
    }

    /**
     * Connects and logs in another miner, which is closed with this pool.
     *
     * @throws IllegalStateException with the pool's reason, if the login is rejected
     */
    public TestMiner miner(String user, String password) {
        TestMiner miner = new TestMiner(chain, stratumAddress(), user, password);
        miners.add(miner);
        return miner;
    }

    /** Like {@link #mineBlock(TestMiner)}, with a miner that logs in as {@code address("miner")}. */
    public Hash256 mineBlock() {
        if (defaultMiner == null) {
            defaultMiner = miner(address("miner"), "x");
        }
        return mineBlock(defaultMiner);
    }

    /** Mines one block, and returns its hash once your listeners have been notified that it is in the chain. */
    public Hash256 mineBlock(TestMiner miner) {
        Hash256 block = miner.mineBlock();
        await(PoolEvent.BlockStatusChanged.class, change -> change.hash().equals(block));
        return block;
    }

    /**
     * Extends the chain until every block that the pool has in it is mature, which makes their credits payable. Returns
     * once the ledger and your listeners have seen that.
     */
    public void matureBlocks() {
        List<Hash256> found = pool().snapshot().blocks().stream()
                .map(BlockBook.Entry::hash)
                .filter(block -> chain.confirmations(block) > 0)
                .toList();
        // One block more than maturity requires leaves the wallet a spendable coin of its own for transaction fees.
        chain.mineBlocks(pool().outlooks().get(0).maturity());
        for (Hash256 block : found) {
            await(
                    PoolEvent.BlockStatusChanged.class,
                    change -> change.hash().equals(block) && change.status() == PoolEvent.Status.MATURE);
        }
    }

    /**
     * Returns an account's balances in base units, all zero if the ledger has no such account. They include every block
     * and payment whose method here has returned.
     *
     * @param account for a miner, its address without the worker name
     */
    public Balance balance(String account) {
        return pool().coins().get(0).balance(account).orElse(new Balance(account, true, 0, 0, 0, 0));
    }

    /**
     * Runs a payout now and mines blocks until its payments are final.
     *
     * @return what the run's transactions paid on the chain, in base units by miner address; empty if nothing was payable
     * @throws IllegalStateException if the pool has no wallet; see {@link #payout}
     * @throws AssertionError with the pool's reason, if the payout is held or fails
     */
    public Map<String, Long> pay() {
        return payments.pay(pool().coins().get(0));
    }

    /**
     * Returns the first matching event since the pool started, waiting for one if necessary. Your listeners have
     * already received it.
     *
     * @throws AssertionError if none arrives within a minute
     */
    public <E extends PoolEvent> E await(Class<E> type, Predicate<? super E> filter) {
        pool();
        return arrivals.await(
                "a matching " + type.getSimpleName() + " event",
                () -> events.stream()
                        .filter(type::isInstance)
                        .map(type::cast)
                        .filter(filter)
                        .findFirst());
    }

    /**
     * Closes the miners, the pool and the node.
     *
     * @throws AssertionError with the first error on one of the pool's threads, such as an exception from your
     *     listener. A test that expects errors should set its own {@code errorHandler}
     */
    @Override
    public void close() {
        PoolAssembly used = assembly;
        PoolLauncher.Instance pool = running;
        try (chain;
                daemon;
                used;
                pool) {
            miners.forEach(TestMiner::close);
        }
        AssertionError error = firstError.getAndSet(null);
        if (error != null) {
            throw error;
        }
    }
}
