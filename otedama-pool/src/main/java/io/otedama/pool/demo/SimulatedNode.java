package io.otedama.pool.demo;

import io.otedama.Accounts;
import io.otedama.account.Payout;
import io.otedama.chain.Address;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.chain.Sha256d;
import io.otedama.chain.Target;
import io.otedama.internal.Log;
import io.otedama.internal.SafeClose;
import io.otedama.pow.ProofOfWork;
import io.otedama.pow.ProofOfWorks;
import io.otedama.stratum.client.CpuMiner;
import io.otedama.stratum.client.StratumClient;
import java.math.BigDecimal;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The chain, wallet and CPU miners behind {@code OtedamaBuilder.simulate}. Thread-safe. */
public final class SimulatedNode implements AutoCloseable {
    /** The confirmations after which a reward is credited. Wallets count the block itself. */
    public static final int CONFIRMATIONS = 2;

    private static final Log LOG = Log.of(SimulatedNode.class);
    private static final Network NETWORK = Network.BITCOIN_REGTEST;
    private static final ProofOfWork ALGORITHM = ProofOfWorks.byName(NETWORK.algorithm());

    /** A block takes 4,096 hashes, so the miners together find one in about two seconds. */
    private static final int BITS = 0x1f0fffff;

    private static final int HASHES_PER_SECOND = 2_048;
    private static final BigDecimal BLOCKS_PER_SHARE = new BigDecimal("0.0625");

    private final DemoDaemon daemon;
    private final List<String> names;
    private final String password;

    /** The miners and their clients, in the order in which they are closed. Guarded by this. */
    private final List<AutoCloseable> mining = new ArrayList<>();

    /**
     * Creates a chain, or opens the one in the data directory.
     *
     * @param data null to save nothing
     */
    public SimulatedNode(List<String> names, String password, @Nullable Path data) {
        this.password = password;
        this.names = names;
        this.daemon = DemoDaemon.open(
                NETWORK, ALGORITHM, DemoChainParameters.of(data, CONFIRMATIONS - 1, () -> BITS), data, 0);
        LOG.warn("This pool is simulated: its chain, wallet and miners run in this JVM, and its coins have no value");
    }

    /** Returns the URL of the node and its wallet. */
    public String url() {
        return daemon.server().url();
    }

    /** Returns an address of the wallet. */
    public String newAddress() {
        return daemon.server().newWalletAddress();
    }

    public static Difficulty shareDifficulty() {
        return Difficulty.ofTarget(Target.ofCompact(BITS), ALGORITHM.shareMultiplier())
                .scaledBy(BLOCKS_PER_SHARE)
                .toPowerOfTwo();
    }

    /** Connects the miners to a pool that has started. */
    public synchronized void startMiners(InetSocketAddress pool, Accounts accounts) {
        for (String name : names) {
            StratumClient client = StratumClient.builder()
                    .server(reachable(pool))
                    .user(userOf(name, accounts))
                    .password(password)
                    .build();
            mining.add(0, client);
            CpuMiner miner = CpuMiner.builder(client, ALGORITHM)
                    .hashesPerSecond(Math.max(1, HASHES_PER_SECOND / names.size()))
                    .build();
            mining.add(0, miner);
            var unused = client.start(); // The pool logs a login that it rejects.
            miner.start();
        }
    }

    /** Returns an address to connect to: loopback if the server listens on all interfaces. */
    static InetSocketAddress reachable(InetSocketAddress bound) {
        return bound.getAddress().isAnyLocalAddress() ? new InetSocketAddress("127.0.0.1", bound.getPort()) : bound;
    }

    private static String userOf(String name, Accounts accounts) {
        String keyHash =
                Sha256d.of(name.getBytes(StandardCharsets.UTF_8)).toString().substring(0, 40);
        String address = Address.ofScript(Hex.decode("0014" + keyHash), NETWORK)
                .orElseThrow()
                .canonical();
        if (!accounts.policy().logins().acceptsNames()) {
            return address + "." + name;
        }
        if (accounts.find(name).isEmpty()) {
            var unused = accounts.update(
                    name, account -> account.withPayout(NETWORK.rules().ticker(), Payout.to(address)));
        }
        return name + ".rig1";
    }

    /** Call before the pool stops, or the miners would log their attempts to reconnect. */
    public synchronized void stopMiners() {
        mining.forEach(SafeClose::close);
        mining.clear();
    }

    @Override
    public void close() {
        stopMiners();
        daemon.close();
    }
}
