package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.session.ShareSubmission;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.Admission;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.MetricsSink;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.MiningJob;
import io.otedama.spi.Owner;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.InMemoryLedgerStore;
import io.otedama.testkit.PlainPool;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.DoubleSupplier;
import org.junit.jupiter.api.Test;

/**
 * If a component supplied by the embedding application throws unexpectedly, the error is reported and only that
 * component's function is lost.
 */
class HostFaultsTest {
    private final FakeNode node = new FakeNode(FakeNode.EASY_BITS);
    private final FakeFrontEnd frontEnd = new FakeFrontEnd();
    private final List<String> errors = new CopyOnWriteArrayList<>();

    private PoolBuilder builder() {
        return PlainPool.builder(node, frontEnd).errorHandler((where, error, fatal) -> errors.add(where));
    }

    /** A metrics sink whose registry is already closed. */
    private static final class ClosedMetrics implements MetricsSink {
        @Override
        public Counter counter(String name, String description) {
            return amount -> {
                throw new IllegalStateException("closed");
            };
        }

        @Override
        public LatencyRecorder latency(String name, String description) {
            return nanos -> {
                throw new AssertionError(nanos);
            };
        }

        @Override
        public Gauge gauge(String name, String description, DoubleSupplier value) {
            return () -> {
                throw new IllegalStateException("closed");
            };
        }
    }

    @Test
    void throwingMetricsSinkDoesNotAffectSharesBlocksOrShutdown() throws Exception {
        Pool pool = builder().metrics(new ClosedMetrics()).build();
        pool.start();
        FakeMiner miner = new FakeMiner(frontEnd, "alice", "x");
        MiningJob job = frontEnd.ingress().currentJob();
        miner.session.assign(job);
        ShareSubmission block = miner.solve(job, 1, job.networkTarget(), null);
        assertThat(miner.submit(block)).isEqualTo(ShareVerdict.ACCEPTED);
        await().until(() -> node.submitted.size() == 1);
        assertThat(pool.snapshot().creditedShares()).isEqualTo(1);
        pool.close();
        assertThat(pool.termination()).isCompletedWithValue(PoolState.STOPPED);
        assertThat(node.closed).isTrue();
        assertThat(errors)
                .contains("metrics sink, block.found", "metrics sink, job.height")
                .doesNotHaveDuplicates();
    }

    @Test
    void uncheckedLedgerStoreExceptionIsReportedAsSnapshotFailure() {
        InMemoryLedgerStore failingStore = new InMemoryLedgerStore() {
            @Override
            public List<Long> sequences() {
                throw new IllegalStateException("connection pool shut down");
            }

            @Override
            public void save(LedgerSnapshot snapshot) {
                throw new IllegalStateException("connection pool shut down");
            }
        };
        Pool pool = builder().ledgerStore(failingStore).build();
        pool.start();
        pool.close(); // Closing attempts a snapshot.
        assertThat(pool.health().toString())
                .contains("the next one failed: the ledger store failed", "connection pool shut down");
        assertThat(errors).isEmpty();
    }

    @Test
    void throwingAuthenticatorRejectsLoginWithoutCountingFailure() {
        MinerAuthenticator broken =
                (user, password) -> user.equals("bob") ? null : Admission.admitted(Owner.of("caf\u00e9"));
        try (Pool pool = builder().authenticator(broken).build()) {
            pool.start();
            for (String user : List.of("alice", "bob")) {
                FakeMiner miner = new FakeMiner(frontEnd, user, "x");
                assertThat(miner.worker).isNull();
                assertThat(miner.session.refusal()).contains("cannot check logins");
                assertThat(miner.session.isLoginFailed()).isFalse();
            }
        }
        assertThat(errors).containsExactly("authenticator", "authenticator");
    }
}
