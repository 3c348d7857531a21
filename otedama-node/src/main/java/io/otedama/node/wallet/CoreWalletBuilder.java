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

/** Configures a {@link CoreWallet}. {@link #build} reports all invalid settings at once. Not thread-safe. */
public final class CoreWalletBuilder {
    private static final Duration MIN_TIMEOUT = Duration.ofMillis(100);

    private @Nullable NodeEndpoint endpoint;
    private @Nullable Network network;
    private @Nullable Supplier<char[]> passphrase;
    private @Nullable Path lockNotes;
    private @Nullable Path changeAddressFile;
    private Duration timeout = RpcLimits.RESPONSE_TIMEOUT;
    private PoolClock clock = PoolClock.system();

    CoreWalletBuilder() {}

    /**
     * Sets the daemon's URL: {@code http://user:password@host:port}, followed by {@code /wallet/NAME} if it has several
     * wallets.
     *
     * @throws ConfigurationException if the URL is invalid
     */
    public CoreWalletBuilder endpoint(String url) {
        return endpoint(NodeEndpoint.parse(url));
    }

    /**
     * Sets the daemon. See {@link NodeEndpoint#cookie} for cookie authentication and {@link NodeEndpoint#forWallet} to
     * select a wallet.
     */
    public CoreWalletBuilder endpoint(NodeEndpoint node) {
        endpoint = Objects.requireNonNull(node, "node");
        return this;
    }

    /** Sets the network that the daemon must be on. Required. */
    public CoreWalletBuilder network(Network required) {
        network = Objects.requireNonNull(required, "required");
        return this;
    }

    /**
     * Sets the passphrase of an encrypted wallet. The supplier is called before each signature, and must return a new
     * array every time because the array is wiped after use.
     */
    public CoreWalletBuilder passphrase(Supplier<char[]> source) {
        passphrase = Objects.requireNonNull(source, "source");
        return this;
    }

    /**
     * Sets a file that records the UTXOs locked for a payment being prepared. If this process is killed, the next one
     * that uses the file unlocks them; without it they stay locked until the daemon restarts. Only one process may use
     * the file at a time.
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

    /**
     * Sets how long to wait for the response to one RPC call. The default is 15 seconds. A page of the wallet's history
     * may take 20 times as long.
     */
    public CoreWalletBuilder timeout(Duration timeout) {
        this.timeout = timeout;
        return this;
    }

    /** Sets the clock of the circuit breaker, for tests. */
    public CoreWalletBuilder clock(PoolClock clock) {
        this.clock = Objects.requireNonNull(clock, "time");
        return this;
    }

    /**
     * Creates the wallet without connecting to the daemon.
     *
     * @throws ConfigurationException listing every invalid setting
     */
    public CoreWallet build() {
        String timeoutRemedy = "Use at least " + MIN_TIMEOUT.toMillis() + " ms";
        ConfigChecks checks = new ConfigChecks("")
                .require(
                        endpoint != null,
                        "wallet",
                        "no wallet endpoint is set",
                        "Set it to http://user:password@host:port/wallet/NAME")
                .require(network != null, "wallet", "no network is set", "Set the network that the pool mines")
                .require(
                        timeout.compareTo(MIN_TIMEOUT) >= 0,
                        "wallet timeout",
                        timeout + " is too short",
                        timeoutRemedy);
        if (endpoint == null || network == null || !checks.problems().isEmpty()) {
            throw new ConfigurationException(checks.problems());
        }
        RpcLimits limits = new RpcLimits(RpcLimits.CONNECT_TIMEOUT, timeout, RpcLimits.MAX_RESPONSE_BYTES);
        return new CoreWallet(endpoint, network, passphrase, lockNotes, changeAddressFile, limits, clock);
    }
}
