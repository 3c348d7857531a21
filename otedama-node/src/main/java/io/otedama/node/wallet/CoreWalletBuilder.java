package io.otedama.node.wallet;

import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.ConfigChecks;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.spi.PoolClock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Settings of a {@link CoreWallet}; {@link #build} names every mistake at once. */
public final class CoreWalletBuilder {
    private static final Duration SHORTEST = Duration.ofMillis(100);

    private @Nullable NodeEndpoint endpoint;
    private @Nullable Network network;
    private @Nullable Supplier<char[]> passphrase;
    private @Nullable Path lockNotes;
    private @Nullable Path changeAddressFile;
    private Duration timeout = RpcLimits.RESPONSE_TIMEOUT;
    private PoolClock clock = PoolClock.system();

    CoreWalletBuilder() {}

    /**
     * The daemon, {@code http://user:password@host:port}, with {@code /wallet/NAME} where it has several wallets.
     *
     * @throws ConfigurationException when the URL is wrong
     */
    public CoreWalletBuilder endpoint(String url) {
        return endpoint(NodeEndpoint.parse(url));
    }

    /** The daemon; see {@link NodeEndpoint#cookie} for one with a cookie file, {@link NodeEndpoint#forWallet} for a name. */
    public CoreWalletBuilder endpoint(NodeEndpoint node) {
        endpoint = Objects.requireNonNull(node, "node");
        return this;
    }

    /** The network that the daemon must be on. */
    public CoreWalletBuilder network(Network required) {
        network = Objects.requireNonNull(required, "required");
        return this;
    }

    /**
     * For an encrypted wallet. Asked before each signature; the array is overwritten after use, so give a new one each
     * time.
     */
    public CoreWalletBuilder passphrase(Supplier<char[]> source) {
        passphrase = Objects.requireNonNull(source, "source");
        return this;
    }

    /**
     * A file that remembers which coins are locked for a payment in the making. When this process is killed, the next one with the same
     * file frees them; else they stay locked until the daemon is started again. One process at a time.
     */
    public CoreWalletBuilder lockNotes(Path file) {
        lockNotes = Objects.requireNonNull(file, "file");
        return this;
    }

    /**
     * Sets a file that keeps the reserved change address across restarts. Failed payment attempts reuse that address instead of
     * draining the daemon's keypool. Without this file, each process that fails to pay uses up one key.
     */
    public CoreWalletBuilder changeAddressFile(Path file) {
        changeAddressFile = Objects.requireNonNull(file, "file");
        return this;
    }

    /** How long one call may stay without an answer; 15 s by default. */
    public CoreWalletBuilder timeout(Duration silence) {
        timeout = silence;
        return this;
    }

    /** Decides when a daemon that did not answer is asked again. */
    public CoreWalletBuilder clock(PoolClock time) {
        clock = Objects.requireNonNull(time, "time");
        return this;
    }

    /**
     * Connects to nothing yet.
     *
     * @throws ConfigurationException listing every mistake
     */
    public CoreWallet build() {
        String least = "At least " + SHORTEST.toMillis() + " ms";
        ConfigChecks checks = new ConfigChecks("")
                .require(
                        endpoint != null,
                        "wallet",
                        "no daemon is named",
                        "Give http://user:password@host:port/wallet/NAME")
                .require(network != null, "wallet", "no network is named", "Give the one that the pool mines")
                .require(timeout.compareTo(SHORTEST) >= 0, "wallet timeout", timeout + " is too short", least);
        if (endpoint == null || network == null || !checks.problems().isEmpty()) {
            throw new ConfigurationException(checks.problems());
        }
        RpcLimits limits = new RpcLimits(RpcLimits.CONNECT_TIMEOUT, timeout, RpcLimits.MAX_RESPONSE_BYTES);
        return new CoreWallet(endpoint, network, passphrase, lockNotes, changeAddressFile, limits, clock);
    }
}
