package io.otedama.pool.demo;

import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.node.regtest.RegtestBlock;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestChainBuilder;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.payment.PaymentPolicy;
import io.otedama.pool.input.Problems;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.PayingWallet;
import io.otedama.pow.ProofOfWork;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * The chain of the demo behind a daemon's JSON-RPC, and what it has paid to the pool and its miners. Any thread.
 *
 * <p>When the goal is reached the gate closes while the chain is still locked: nobody has seen the new tip by then, so no
 * block on top of it can be under way.
 */
public final class DemoChain implements AutoCloseable {
    public static final String BITCOIN_ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";

    /** Accounts of the miners where user names are addresses; good on every regtest chain. */
    public static final List<String> ACCOUNTS =
            List.of("mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn", "mrCDrCybB6J1vRfbwM5hemdJz73FwDBC8r");

    private static final String LITECOIN_ADDRESS = "rltc1qw508d6qejxtdg4y5r3zarvary0c5xw7k693xs3";

    public static final PaymentPolicy PAYMENTS = soon(PaymentPolicy.defaults());

    private final String address;
    private final int goal;
    private final MiningGate gate;
    private final RegtestChain chain;
    private final RegtestServer server;
    private final long paidBefore;
    private final CompletableFuture<Void> reached = new CompletableFuture<>();
    private int blocks;
    private long paid;

    private DemoChain(RegtestChain chain, int goal, boolean pays, MiningGate gate) {
        this.chain = chain;
        this.goal = goal;
        this.gate = gate;
        this.paidBefore = paidBetween(0, chain.height());
        chain.addListener(this::onTip);
        this.server = RegtestServer.start(chain);
        this.address = pays ? newAddress(server) : foreignAddress();
    }

    private String foreignAddress() {
        return chain.network().bech32Prefix().equals(Network.LITECOIN_REGTEST.bech32Prefix())
                ? LITECOIN_ADDRESS
                : BITCOIN_ADDRESS;
    }

    /** Of the wallet behind a daemon. */
    public static String newAddress(RegtestServer server) {
        RpcLimits limits =
                new RpcLimits(RpcLimits.CONNECT_TIMEOUT, Duration.ofSeconds(10), RpcLimits.MAX_RESPONSE_BYTES);
        try (JsonRpcClient wallet = new JsonRpcClient(NodeEndpoint.parse(server.url()), limits)) {
            return wallet.call("getnewaddress").textValue();
        }
    }

    /** The wallet of the chain, out of which the demo pays its miners. */
    PayingWallet wallet() {
        return new PayingWallet(NodeEndpoint.parse(server.url()), PAYMENTS);
    }

    /**
     * A new chain, or the one in the data directory. The gate closes after as many blocks as the settings say.
     *
     * @throws ConfigurationException when the directory holds another chain, is in use, or cannot be used
     */
    static DemoChain open(DemoSettings settings, ChainTerms terms, MiningGate gate) {
        ProofOfWork algorithm = settings.algorithm();
        RegtestChainBuilder builder = RegtestChain.builder()
                .network(network(algorithm))
                .proofOfWork(algorithm)
                .coinbaseMaturity(terms.maturity())
                .walletSeed(1L + settings.number())
                .bits(terms.bits());
        if (settings.pool().data() != null) {
            builder.directory(DataDirectory.chain(settings.pool().data()));
        }
        RegtestChain chain = build(builder);
        try {
            return new DemoChain(chain, settings.blocks(), settings.pool().payout() != null, gate);
        } catch (RuntimeException e) {
            chain.close();
            throw e;
        }
    }

    private static RegtestChain build(RegtestChainBuilder builder) {
        try {
            return builder.build();
        } catch (ConfigurationException e) {
            throw Problems.renamed(e, key -> key.equals("directory") ? "--data" : "--" + key);
        }
    }

    /** Any other algorithm than Litecoin's mines a chain like Bitcoin's. */
    private static Network network(ProofOfWork algorithm) {
        Network like = Network.BITCOIN_REGTEST;
        return algorithm.name().equals(Network.LITECOIN_REGTEST.algorithm())
                ? Network.LITECOIN_REGTEST
                : new Network(
                        like.name(),
                        like.genesis(),
                        algorithm.name(),
                        like.p2pkhVersion(),
                        like.p2shVersions(),
                        like.bech32Prefix(),
                        like.subsidyHalvingInterval(),
                        like.test(),
                        like.rules());
    }

    private synchronized void onTip(RegtestBlock tip, int height) {
        if (goal != 0 && blocks >= goal) {
            return;
        }
        long reward = tip.coinbase().outputValue();
        if (reward > 0) {
            blocks++;
            paid += reward;
        }
        if (goal != 0 && blocks >= goal) {
            gate.close();
            reached.complete(null);
        }
    }

    /** Where the pool finds its daemon, password included. */
    String url() {
        return server.url();
    }

    /** The pool's address. */
    String address() {
        return address;
    }

    /** Completes when the chain has taken as many blocks as it should. */
    CompletableFuture<Void> reached() {
        return reached.copy();
    }

    /** Blocks of the pool that the chain took since it was opened. */
    synchronized int blocks() {
        return blocks;
    }

    /** What they pay, to the pool or to miners themselves; base units. */
    synchronized long paid() {
        return paid;
    }

    /** The same for all blocks of the chain, earlier runs included. */
    synchronized long paidEver() {
        return paidBefore + paid;
    }

    /** What the blocks of the best chain pay, above one height up to another. */
    long paidBetween(int below, int last) {
        return IntStream.rangeClosed(below + 1, last)
                .mapToObj(height -> chain.blockAt(height).orElseThrow())
                .mapToLong(block -> block.coinbase().outputValue())
                .sum();
    }

    RegtestChain chain() {
        return chain;
    }

    int height() {
        return chain.height();
    }

    @Override
    public void close() {
        try {
            server.close();
        } finally {
            chain.close();
        }
    }

    /** The demo pays soon and often: a person watches. */
    public static PaymentPolicy soon(PaymentPolicy usual) {
        return usual.withSchedule(Duration.ofSeconds(2), Duration.ofSeconds(1)).withConfirmations(1);
    }
}
