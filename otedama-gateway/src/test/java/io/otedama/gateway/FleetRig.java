package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.PoolBuilder;
import io.otedama.account.Account;
import io.otedama.account.AccountPolicy;
import io.otedama.account.Logins;
import io.otedama.chain.Target;
import io.otedama.gateway.view.PoolSource;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.MiningJob;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.FaultyJournal;
import io.otedama.testkit.VirtualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A pool in virtual time with three customers, and a gateway in front of it. */
final class FleetRig implements AutoCloseable {
    static final String FLEET = "/api/v1/admin/fleet";
    static final Duration SILENCE = Duration.ofSeconds(1);

    /** Starts early, so that it stays behind the clocks of the gateway and the browser. */
    final VirtualClock clock =
            new VirtualClock(Instant.now().minus(Duration.ofMinutes(101)).getEpochSecond());

    RigPool pool;
    GatewayRig http;
    FaultyJournal journal = new FaultyJournal();

    private final UnaryOperator<PoolBuilder> settings;

    FleetRig() {
        this(UnaryOperator.identity());
    }

    FleetRig(UnaryOperator<PoolBuilder> settings) {
        this.settings = settings;
        start();
        clock.advance(SILENCE); // The grace period of the start ends.
        pool.pool
                .accounts()
                .putAll(Stream.of("acme", "berg", "zeller").map(Account::named).toList())
                .join();
    }

    private void start() {
        pool = RigPool.withWallet(builder -> settings.apply(builder)
                .journal(journal)
                .clock(clock)
                .accounts(AccountPolicy.defaults()
                        .withLogins(Logins.BOTH)
                        .withSelfService(true)
                        .withWorkerSilence(SILENCE)));
        http = new GatewayRig(pool, builder -> builder.pool(PoolSource.of(pool.pool)));
    }

    void crashAndRestart() {
        journal = journal.durableCopy();
        close();
        start();
    }

    /** Logs in, and has one share accepted. */
    FakeMiner mine(String worker) throws InterruptedException {
        FakeMiner miner = pool.connect(worker);
        MiningJob job = pool.frontEnd.ingress().currentJob();
        long before = miner.worker.statistics().acceptedShares();
        assertThat(miner.submit(miner.solve(job, 1, Target.MAX, job.networkTarget())))
                .isEqualTo(ShareVerdict.ACCEPTED);
        await().pollInterval(Duration.ofMillis(1))
                .until(() -> miner.worker.statistics().acceptedShares() > before);
        return miner;
    }

    /** Lets these workers mine, disconnect and go offline. */
    void lose(List<String> workers) throws InterruptedException {
        for (String worker : workers) {
            mine(worker).session.close();
        }
        awaitCount("stopped", workers.size());
        clock.advance(SILENCE);
        awaitCount("offline", workers.size());
    }

    JsonNode read(String path) {
        return CustomersRig.ok(http.admin("GET", path, null));
    }

    void awaitCount(String state, int workers) {
        await().untilAsserted(() -> assertThat(read(FLEET).get(state).asInt()).isEqualTo(workers));
    }

    @Override
    public void close() {
        http.close();
        pool.pool.close();
    }
}
