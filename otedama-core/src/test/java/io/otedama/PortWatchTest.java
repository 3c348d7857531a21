package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.job.JobTable;
import io.otedama.session.FrontEnd;
import io.otedama.session.MinerIngress;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ComponentHealth.Status;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.PlainPool;
import io.otedama.testkit.VirtualClock;
import io.otedama.watch.PortWatch;
import io.otedama.watch.WorkWatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Ports close while there is no fresh work, because miners that are served old work never fail over to their backup
 * pool.
 */
class PortWatchTest {
    private final List<String> transitions = new ArrayList<>();
    private final List<Throwable> errors = new ArrayList<>();
    private String bindFailure = "";
    private boolean hasWork = true;

    private final FrontEnd frontEnd = new FrontEnd() {
        @Override
        public void suspend() {
            transitions.add("closed");
        }

        @Override
        public void resume() {
            if (!bindFailure.isEmpty()) {
                throw new IllegalStateException(bindFailure);
            }
            transitions.add("open");
        }

        @Override
        public void attach(MinerIngress ingress) {}

        @Override
        public String name() {
            return "ports";
        }

        @Override
        public void start() {}

        @Override
        public void close() {}

        @Override
        public ComponentHealth health() {
            return ComponentHealth.up(name(), "");
        }
    };

    @Test
    void portsCloseWithoutWorkAndReopenWithIt() {
        try (PortWatch watch =
                new PortWatch(Duration.ofDays(1), timeout -> hasWork, () -> true, (where, e, fatal) -> errors.add(e))) {
            watch.open(List.of(frontEnd));
            watch.check();
            assertThat(transitions).isEmpty();
            hasWork = false;
            watch.check();
            assertThat(transitions).containsExactly("closed");
            hasWork = true;
            bindFailure = "in use";
            watch.check();
            watch.check();
            assertThat(errors).as("told once, tried again").hasSize(1);
            bindFailure = "address not available";
            watch.check();
            watch.check();
            assertThat(errors).map(Throwable::getMessage).containsExactly("in use", "address not available");
            bindFailure = "";
            watch.check();
            watch.check();
            assertThat(transitions).containsExactly("closed", "open");
        }
    }

    @Test
    void portsStayOpenForTheWholeTimeout() {
        Duration timeout = Duration.ofSeconds(60);
        try (PortWatch watch =
                new PortWatch(timeout, age -> age >= 60, () -> true, (where, e, fatal) -> errors.add(e))) {
            watch.open(List.of(frontEnd));
            watch.check();

            assertThat(transitions).isEmpty();
        }
    }

    @Test
    void aRegionalServerThatMustNotMineClosesItsPortsAtOnceEvenWithoutAWorkTimeout() {
        PortWatch watch =
                new PortWatch(Duration.ZERO, timeout -> true, () -> false, (where, e, fatal) -> errors.add(e));
        watch.open(List.of(frontEnd));
        watch.close();

        assertThat(transitions).containsOnly("closed");
    }

    @Test
    void workIsFreshWhileRecentOrNodeIsHealthy() {
        VirtualClock clock = new VirtualClock(1_700_000_000);
        JobTable jobs = new JobTable();
        WorkWatch watch = new WorkWatch(jobs, clock);
        FakeNode node = new FakeNode(FakeNode.HARD_BITS);
        try (Pool pool = PlainPool.builder(node, new FakeFrontEnd()).build()) {
            pool.start();

            assertThat(watch.isFresh(Status.UP, 300)).as("before the first job").isFalse();
            jobs.add((io.otedama.job.Job) pool.snapshot().job());
            watch.onTemplate(node.template(1, node.network().genesis()));
            clock.advance(Duration.ofSeconds(300));
            assertThat(watch.isFresh(Status.DEGRADED, 300)).isTrue();
            clock.advance(Duration.ofSeconds(1));
            assertThat(watch.isFresh(Status.UP, 300)).isTrue();
            assertThat(watch.isFresh(Status.DEGRADED, 300))
                    .as("it answers, with old work")
                    .isFalse();
            assertThat(watch.isFresh(Status.DOWN, 300)).isFalse();

            watch.onTemplate(node.template(2, Hash256.ZERO));
            clock.advance(Duration.ofSeconds(300));
            watch.onTemplate(node.template(2, Hash256.ZERO));
            assertThat(watch.isFresh(Status.UP, 300)).isTrue();
            clock.advance(Duration.ofSeconds(1));
            assertThat(watch.isFresh(Status.UP, 300))
                    .as("no job was made of it")
                    .isFalse();
        }
    }
}
