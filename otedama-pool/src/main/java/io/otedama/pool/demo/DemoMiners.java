package io.otedama.pool.demo;

import io.otedama.pow.ProofOfWork;
import io.otedama.stratum.StratumServer;
import io.otedama.stratum.client.CpuMiner;
import io.otedama.stratum.client.MinerCounts;
import io.otedama.stratum.client.StratumClient;
import io.otedama.stratum.client.sv2.Sv2Client;
import io.otedama.stratum.client.sv2.Sv2ClientBuilder;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * CPU miners, each with a TCP connection of its own: the first speaks Stratum V1, the second Stratum V2 on a standard channel,
 * the third V1 again, the fourth V2 on an extended channel, and so on. For one thread.
 */
final class DemoMiners implements AutoCloseable {
    private static final Duration ANSWERS = Duration.ofSeconds(10);
    private static final int EXTRANONCE_BYTES = 4;

    private final List<Supplier<CompletableFuture<?>>> starts = new ArrayList<>();
    private final List<AutoCloseable> clients = new ArrayList<>();
    private final List<CpuMiner> miners = new ArrayList<>();

    /**
     * @param withAddresses true when user names must be addresses
     * @param ticker of a coin that is mined along, on which they have the same addresses; empty: none is
     * @param withSv2 false for Stratum V1 alone
     */
    DemoMiners(
            ProofOfWork algorithm,
            int count,
            boolean withAddresses,
            String ticker,
            boolean withSv2,
            StratumServer server) {
        for (int i = 1; i <= count; i++) {
            String account = DemoChain.ACCOUNTS.get(i % DemoChain.ACCOUNTS.size());
            String user = (withAddresses ? account + "." : "") + "miner-" + i;
            user += ticker.isEmpty() ? "" : "." + ticker + "=" + account;
            if (i % 2 == 0 && withSv2) {
                addV2(algorithm, user, i % 4 == 0, server);
            } else {
                addV1(algorithm, user, reachable(server.localAddress()));
            }
        }
    }

    /** Miners of a pool in another process, which speak Stratum V1. */
    DemoMiners(ProofOfWork algorithm, int count, boolean withAddresses, InetSocketAddress server) {
        for (int i = 1; i <= count; i++) {
            String account = DemoChain.ACCOUNTS.get(i % DemoChain.ACCOUNTS.size());
            addV1(algorithm, (withAddresses ? account + "." : "") + "miner-" + i, server);
        }
    }

    private void addV1(ProofOfWork algorithm, String user, InetSocketAddress address) {
        StratumClient client = StratumClient.builder()
                .server(address.getHostString(), address.getPort())
                .user(user)
                .proofOfWork(algorithm)
                .build();
        add(client, client::start, CpuMiner.builder(client, algorithm).build());
    }

    private void addV2(ProofOfWork algorithm, String user, boolean extended, StratumServer server) {
        Sv2ClientBuilder settings = Sv2Client.builder()
                .server(reachable(server.sv2Address()))
                .authority(server.authorityKey())
                .user(user);
        Sv2Client client = (extended ? settings.extended(EXTRANONCE_BYTES) : settings.standard()).build();
        add(client, client::start, CpuMiner.builder(client, algorithm).build());
    }

    private void add(AutoCloseable client, Supplier<CompletableFuture<?>> start, CpuMiner miner) {
        clients.add(client);
        starts.add(start);
        miners.add(miner);
    }

    /** A server that listens on every address of the machine is found on this one. */
    private static InetSocketAddress reachable(InetSocketAddress bound) {
        return bound.getAddress().isAnyLocalAddress() ? new InetSocketAddress("127.0.0.1", bound.getPort()) : bound;
    }

    /** All begin together: else the first to connect may have found every block before the others are there. */
    void start() {
        List<CompletableFuture<?>> connected = new ArrayList<>();
        starts.forEach(start -> connected.add(start.get()));
        DemoWaiting.await(ANSWERS, () -> connected.stream().allMatch(CompletableFuture::isDone));
        miners.forEach(CpuMiner::start);
    }

    /** Stops hashing and waits for the answers to what was sent. */
    void finish() {
        miners.forEach(CpuMiner::close);
        DemoWaiting.await(ANSWERS, this::isAnswered);
    }

    /** Whether the pool has judged everything that was sent. */
    boolean isAnswered() {
        return miners.stream()
                .map(CpuMiner::counts)
                .mapToLong(MinerCounts::outstanding)
                .allMatch(open -> open == 0);
    }

    long accepted() {
        return miners.stream().mapToLong(miner -> miner.counts().accepted()).sum();
    }

    long rejected() {
        return miners.stream()
                .mapToLong(miner -> miner.counts().rejectedTotal())
                .sum();
    }

    @Override
    public void close() {
        miners.forEach(CpuMiner::close);
        for (AutoCloseable client : clients) {
            try {
                client.close();
            } catch (Exception e) {
                throw new IllegalStateException("a client throws nothing when it is closed", e);
            }
        }
    }
}
