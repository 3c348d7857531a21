package io.otedama.pool.flood;

import static org.awaitility.Awaitility.await;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.pool.flood.FloodedPool.Setup;
import io.otedama.pow.PowHasher;
import io.otedama.pow.Sha256dProofOfWork;
import io.otedama.stratum.client.MinerJob;
import io.otedama.stratum.client.ReconnectPolicy;
import io.otedama.stratum.client.StratumClient;
import io.otedama.stratum.client.StratumClientBuilder;
import io.otedama.stratum.client.StratumJob;
import io.otedama.stratum.client.SubmitReply;
import io.otedama.stratum.client.WorkUnit;
import io.otedama.stratum.client.sv2.Sv2Client;
import io.otedama.stratum.client.sv2.Sv2ClientBuilder;
import io.otedama.stratum.client.sv2.Sv2Job;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;

/** Miners of both Stratum versions that never reconnect, so that a closed connection shows as lost shares. */
final class HonestMiners implements AutoCloseable {
    final AtomicLong accepted = new AtomicLong();
    final Queue<String> rejections = new ConcurrentLinkedQueue<>();

    private final FloodedPool pool;
    private final List<Miner> miners = new ArrayList<>();
    private final AtomicLong pending = new AtomicLong();
    private final PowHasher hasher = new Sha256dProofOfWork().newHasher();
    private long extranonce;

    private record Miner(
            Supplier<MinerJob> job, Function<WorkUnit, CompletableFuture<SubmitReply>> submit, Runnable close) {}

    /** Returns when each miner has had a share accepted. They come from five addresses, and have an account each. */
    HonestMiners(FloodedPool pool, int firstAccount, int count) {
        this.pool = pool;
        for (int i = 0; i < count; i++) {
            InetSocketAddress from = new InetSocketAddress("127.0.0." + (2 + i % 5), 0);
            String user = Stranger.payoutAddress(firstAccount + i) + ".rig";
            miners.add(i % 4 == 3 ? v2(user, from) : v1(user, from));
        }
        awaitWorkOn(pool.chain().tip().hash());
        mineOneShareEach();
        awaitResponses();
    }

    private Miner v1(String user, InetSocketAddress from) {
        StratumClientBuilder builder = StratumClient.builder()
                .server("localhost", pool.stratum.getPort())
                .localAddress(from)
                .user(user)
                .reconnect(ReconnectPolicy.OFF);
        StratumClient client =
                (pool.setup == Setup.ENCRYPTED ? builder.tls(pool.certificate.clientContext()) : builder).build();
        client.start().join();
        return new Miner(
                client::currentJob,
                unit -> client.submit((StratumJob) unit.job(), unit.extranonce2(), unit.time(), unit.nonce(), 0),
                client::close);
    }

    private Miner v2(String user, InetSocketAddress from) {
        Sv2ClientBuilder builder = Sv2Client.builder()
                .server(pool.stratum)
                .localAddress(from)
                .user(user)
                .extended(4)
                .reconnect(ReconnectPolicy.OFF);
        Sv2Client client = (pool.setup == Setup.ENCRYPTED ? builder.anyAuthority() : builder.plaintext()).build();
        client.start().join();
        return new Miner(
                client::currentJob,
                unit -> client.submit(
                        (Sv2Job) unit.job(), unit.extranonce2(), unit.time(), unit.nonce(), unit.versionBits()),
                client::close);
    }

    synchronized void mineOneShareEach() {
        miners.forEach(miner -> submit(miner, solve(miner, false)));
    }

    /** Returns once the node has a block of these miners. */
    void mineBlock() {
        Hash256 found = BlockHeader.parse(submitBlock().header(), 0).hash();
        await().until(() -> pool.chain().block(found).isPresent());
    }

    private synchronized WorkUnit submitBlock() {
        Miner finder = miners.get(0);
        WorkUnit unit = solve(finder, true);
        submit(finder, unit);
        return unit;
    }

    private WorkUnit solve(Miner miner, boolean isBlock) {
        WorkUnit unit = new WorkUnit(miner.job.get());
        unit.extranonce2(++extranonce);
        byte[] hash = new byte[Hash256.BYTES];
        int nonce = 0;
        do {
            unit.nonce(nonce++);
            hasher.hash(unit.header(), 0, hash, 0);
        } while (!unit.job().target().isMetBy(hash, 0)
                || unit.job().networkTarget().isMetBy(hash, 0) != isBlock);
        return unit;
    }

    private void submit(Miner miner, WorkUnit unit) {
        pending.incrementAndGet();
        var unused = miner.submit.apply(unit).whenComplete((reply, failure) -> {
            if (reply != null && reply.accepted()) {
                accepted.incrementAndGet();
            } else if (reply == null || !isOvertakenByBlock(unit, reply)) {
                rejections.add(reply == null ? failure.toString() : reply.toString());
            }
            pending.decrementAndGet();
        });
    }

    /** A share that a block has made stale is no fault of the pool, as long as {@link #awaitWorkOn} sees the new job arrive. */
    private boolean isOvertakenByBlock(WorkUnit unit, SubmitReply reply) {
        return reply.message().contains("stale")
                && !unit.job().previousBlock().equals(pool.chain().tip().hash());
    }

    /** Waits until every miner works on this block. */
    void awaitWorkOn(Hash256 block) {
        await().pollInterval(Duration.ofMillis(5))
                .until(() -> miners.stream()
                        .map(miner -> miner.job.get())
                        .allMatch(job -> job != null && job.previousBlock().equals(block)));
    }

    void awaitResponses() {
        await().until(() -> pending.get() == 0);
    }

    @Override
    public void close() {
        miners.forEach(miner -> miner.close.run());
    }
}
