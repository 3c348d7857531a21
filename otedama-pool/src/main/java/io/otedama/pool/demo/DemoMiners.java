package io.otedama.pool.demo;

import io.otedama.internal.SafeClose;
import io.otedama.pow.ProofOfWork;
import io.otedama.stratum.StratumServer;
import io.otedama.stratum.client.CpuMiner;
import io.otedama.stratum.client.MinerCounts;
import io.otedama.stratum.client.ReconnectingClient;
import io.otedama.stratum.client.StratumClient;
import io.otedama.stratum.client.sv2.Sv2Client;
import io.otedama.stratum.client.sv2.Sv2ClientBuilder;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The demo's CPU miners, each with its own TCP connection. They alternate between protocols: Stratum V1, a V2 standard
 * channel, V1 again, a V2 extended channel, and so on. Not thread-safe.
 */
final class DemoMiners implements AutoCloseable {
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);
    private static final int EXTRANONCE_BYTES = 4;

    private final List<ReconnectingClient<?, ?>> clients = new ArrayList<>();
    private final List<CpuMiner> miners = new ArrayList<>();

    /** Creates miners for a pool in this process. */
    DemoMiners(ProofOfWork algorithm, DemoSettings settings, String ticker, StratumServer server) {
        this(
                algorithm,
                settings,
                ticker,
                SimulatedNode.reachable(server.localAddress()),
                settings.pool().sv2() == null ? null : server);
    }

    /**
     * @param ticker a merge-mined coin on which the miners use the same addresses; empty if there is none
     * @param v2 the server for Stratum V2 miners; null if all use Stratum V1
     */
    DemoMiners(
            ProofOfWork algorithm,
            DemoSettings settings,
            String ticker,
            InetSocketAddress v1,
            @Nullable StratumServer v2) {
        for (int i = 1; i <= settings.miners(); i++) {
            String account = DemoChain.ACCOUNTS.get(i % DemoChain.ACCOUNTS.size());
            String user = (settings.pool().payout() == null ? "" : account + ".") + "miner-"
                    + (settings.poolIndex() * settings.miners() + i);
            user += ticker.isEmpty() ? "" : "." + ticker + "=" + account;
            if (i % 2 == 0 && v2 != null) {
                Sv2ClientBuilder standard = Sv2Client.builder()
                        .server(SimulatedNode.reachable(v2.sv2Address()))
                        .authority(v2.authorityKey())
                        .user(user);
                clients.add((i % 4 == 0 ? standard.extended(EXTRANONCE_BYTES) : standard).build());
            } else {
                clients.add(StratumClient.builder()
                        .server(v1)
                        .user(user)
                        .proofOfWork(algorithm)
                        .build());
            }
        }
        clients.forEach(client -> miners.add(CpuMiner.builder(client, algorithm).build()));
    }

    /**
     * Connects all miners, then starts them together. Otherwise the first to connect could find every block before the
     * others join.
     */
    void start() {
        List<CompletableFuture<?>> connected = new ArrayList<>();
        clients.forEach(client -> connected.add(client.start()));
        DemoWaiting.await(RESPONSE_TIMEOUT, () -> connected.stream().allMatch(CompletableFuture::isDone));
        miners.forEach(CpuMiner::start);
    }

    /** Stops hashing and waits for the responses to the submitted shares. */
    void finish() {
        miners.forEach(CpuMiner::close);
        DemoWaiting.await(RESPONSE_TIMEOUT, this::hasAllResponses);
    }

    /** Returns whether the pool has responded to every submitted share. */
    boolean hasAllResponses() {
        return sum(MinerCounts::outstanding) == 0;
    }

    long sum(ToLongFunction<MinerCounts> count) {
        return miners.stream().map(CpuMiner::counts).mapToLong(count).sum();
    }

    @Override
    public void close() {
        miners.forEach(CpuMiner::close);
        clients.forEach(SafeClose::close);
    }
}
