package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Hash256;
import io.otedama.event.PoolEvent;
import io.otedama.metrics.InMemoryMetrics;
import io.otedama.session.ShareSubmission;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.CoinNode;
import io.otedama.spi.GuardStore;
import io.otedama.spi.InMemoryGuardStore;
import io.otedama.spi.MetricsSink;
import io.otedama.spi.MiningJob;
import io.otedama.spi.SessionStore;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.FakeSessionStore;
import io.otedama.testkit.PlainPool;
import io.otedama.testkit.QuickJvm;
import io.otedama.testkit.Tags;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Shutdown completes and closes everything, however the application stops the pool and whatever its components do
 * meanwhile.
 */
class PoolShutdownTest {
    private final FakeNode node = new FakeNode(FakeNode.EASY_BITS);
    private final FakeFrontEnd frontEnd = new FakeFrontEnd();

    private PoolBuilder builder(CoinNode coinNode, FakeFrontEnd minerFrontEnd) {
        return PlainPool.builder(coinNode, minerFrontEnd);
    }

    /**
     * Returns a proxy that delegates to the component, except for one method, whose arguments go to the replacement.
     */
    private static <T> T overriding(Class<T> type, T delegate, String name, Function<Object[], Object> replacement) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (method.getName().equals(name)) {
                        return replacement.apply(arguments);
                    }
                    try {
                        return method.invoke(delegate, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }

    @Test
    void terminationCallbackMayWaitForAnotherThreadClosingPool() throws Exception {
        Pool pool = builder(node, frontEnd).build();
        CompletableFuture<Void> exit = pool.termination()
                .thenRun(() -> CompletableFuture.runAsync(pool::close)
                        .orTimeout(60, TimeUnit.SECONDS)
                        .join());
        pool.start();
        pool.close();
        exit.get(60, TimeUnit.SECONDS);
    }

    /** In the later states another thread is closing the pool already. */
    @ParameterizedTest
    @EnumSource(names = {"RUNNING", "DRAINING", "STOPPED"})
    void listenerThatClosesPoolReceivesRemainingEventsBeforeTermination(PoolState trigger) throws Exception {
        List<String> seen = new CopyOnWriteArrayList<>();
        List<String> errors = new CopyOnWriteArrayList<>();
        Pool pool = builder(node, frontEnd)
                .errorHandler((where, error, fatal) -> errors.add(where))
                .build();
        pool.on(PoolEvent.StateChanged.class, changed -> {
            if (changed.state().equals(trigger.name())) {
                pool.close();
                seen.add("closed as " + pool.state());
            }
            seen.add(pool.termination().isDone() ? "too late" : changed.state());
        });
        pool.start();
        if (trigger != PoolState.RUNNING) {
            pool.close();
        }

        assertThat(pool.termination().get(60, TimeUnit.SECONDS)).isEqualTo(PoolState.STOPPED);
        assertThat(errors).isEmpty();
        assertThat(seen).containsSubsequence("STARTING", "RUNNING", "DRAINING", "STOPPED");
        assertThat(seen).containsOnlyOnce("closed as STOPPED");
    }

    /** A listener that closes the pool when it is STARTING usually arrives at this point. */
    @Test
    void closingAbortsAStartThatIsStillCreatingItsComponents() {
        node.unreachable = true;
        CompletableFuture<Pool> built = new CompletableFuture<>();
        Thread closer = new Thread(() -> built.join().close());
        MetricsSink metrics = overriding(MetricsSink.class, new InMemoryMetrics(), "gauge", arguments -> {
            if (closer.getState() == Thread.State.NEW) {
                closer.start();
                await().until(() -> closer.getState() == Thread.State.BLOCKED);
            }
            return (MetricsSink.Gauge) () -> {};
        });
        Pool pool = builder(node, frontEnd).metrics(metrics).build();
        built.complete(pool);

        assertThatThrownBy(pool::start).hasMessageContaining("closed while it was starting");
    }

    @Test
    @Tag(Tags.PROCESS)
    void shutdownHookDoesNotWaitForListenerThatExitsTheJvm(@TempDir Path directory) throws Exception {
        Path output = directory.resolve("output");
        Process process = new ProcessBuilder(QuickJvm.onTestClassPath(ExitingListener.class.getName()))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
        } finally {
            process.destroyForcibly();
        }

        assertThat(output).content().contains("STOPPED with errors []");
        assertThat(process.exitValue()).isEqualTo(ExitingListener.EXIT_CODE);
    }

    /** The main class of the child process. */
    static final class ExitingListener {
        static final int EXIT_CODE = 7;

        private ExitingListener() {}

        public static void main(String[] arguments) {
            List<String> errors = new CopyOnWriteArrayList<>();
            Pool pool = PlainPool.builder(new FakeNode(FakeNode.EASY_BITS), new FakeFrontEnd())
                    .errorHandler((where, error, fatal) -> errors.add(where))
                    .build();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                pool.close();
                System.out.println(pool.state() + " with errors " + errors);
            }));
            pool.on(PoolEvent.StateChanged.class, changed -> {
                if (changed.state().equals("RUNNING")) {
                    pool.close();
                    System.exit(EXIT_CODE);
                }
            });
            pool.start();
            pool.termination().join();
        }
    }

    @Test
    void componentMayClosePoolWhileItIsBeingClosed() throws Exception {
        CompletableFuture<Pool> built = new CompletableFuture<>();
        List<String> states = new CopyOnWriteArrayList<>();
        Function<Object[], Object> closePool = arguments -> {
            built.join().close();
            return Void.TYPE;
        };
        Pool pool = builder(overriding(CoinNode.class, node, "close", closePool), frontEnd)
                .guardStore(overriding(GuardStore.class, new InMemoryGuardStore(), "close", closePool))
                .build();
        pool.on(PoolEvent.StateChanged.class, changed -> states.add(changed.state()));
        built.complete(pool);
        pool.start();

        CompletableFuture.runAsync(pool::close).get(60, TimeUnit.SECONDS);

        assertThat(states).containsExactly("STARTING", "RUNNING", "DRAINING", "STOPPED");
    }

    /** Otherwise miners would stay on old work forever while health reports UP. */
    @Test
    @Tag(Tags.SLOW)
    void poolFailsOnOutOfMemoryError() {
        Pool pool = builder(node, frontEnd)
                .listener(event -> {
                    throw new OutOfMemoryError("Java heap space");
                })
                .build();
        pool.start();
        AtomicInteger height = new AtomicInteger(1);
        await().atMost(Duration.ofMinutes(5)).until(() -> {
            node.pushBlock(height.incrementAndGet(), 0);
            return pool.termination().isDone();
        });
        assertThat(pool.state()).isEqualTo(PoolState.FAILED);
    }

    @Test
    void closeOnInterruptedThreadSavesGuardState() {
        InMemoryGuardStore store = new InMemoryGuardStore();
        Pool pool = builder(node, frontEnd).guardStore(store).build();
        pool.start();
        var ban = pool.control().orElseThrow().ban("203.0.113.0/24", Duration.ofHours(1), "test");
        Thread.currentThread().interrupt();
        pool.close();
        assertThat(Thread.interrupted()).isTrue();
        store.reopen();
        try (Pool next = builder(node, new FakeFrontEnd()).guardStore(store).build()) {
            next.start();
            assertThat(next.control().orElseThrow().bans()).containsExactly(ban);
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void closeOnInterruptedThreadStillSubmitsPendingBlock() throws Exception {
        CountDownLatch attempts = new CountDownLatch(4); // The fifth attempt comes 400 ms later.
        BlockSubmitter counted = overriding(BlockSubmitter.class, node, "submit", block -> {
            attempts.countDown();
            return node.submit((byte[]) block[0], (Hash256) block[1]);
        });
        Pool pool = builder(overriding(CoinNode.class, node, "submitters", none -> List.of(counted)), frontEnd)
                .build();
        pool.start();
        FakeMiner miner = new FakeMiner(frontEnd, "alice", "x");
        MiningJob job = frontEnd.ingress().currentJob();
        miner.session.assign(job);
        node.unreachable = true;
        ShareSubmission block = miner.solve(job, 1, job.networkTarget(), null);
        assertThat(miner.submit(block)).isEqualTo(ShareVerdict.ACCEPTED);
        assertThat(attempts.await(60, TimeUnit.SECONDS)).isTrue();
        frontEnd.beforeClose = () -> node.unreachable = false;
        Thread.currentThread().interrupt();
        pool.close();
        assertThat(Thread.interrupted()).isTrue();
        assertThat(node.submittedHashes())
                .containsExactly(miner.header(job, block).hash());
    }

    @Test
    void componentThatAbortsStartLeavesNothingOpen() {
        FakeSessionStore sessions = new FakeSessionStore();
        MetricsSink broken = overriding(MetricsSink.class, new InMemoryMetrics(), "counter", name -> {
            throw new IllegalStateException("no such registry");
        });
        Pool pool =
                builder(node, frontEnd).sessionStore(sessions).metrics(broken).build();
        assertThatThrownBy(pool::start).hasMessage("no such registry");
        assertThat(pool.termination()).isCompletedWithValue(PoolState.FAILED);
        assertThat(List.of(node.closed, frontEnd.closed, sessions.closed)).containsOnly(true);
    }

    @Test
    void errorClosingOneComponentStillClosesOthers() {
        SessionStore throwingStore = overriding(SessionStore.class, new FakeSessionStore(), "close", none -> {
            throw new AssertionError("a bug");
        });
        Pool pool = builder(node, frontEnd).sessionStore(throwingStore).build();
        pool.start();
        pool.close();
        assertThat(pool.termination()).isCompletedWithValue(PoolState.STOPPED);
        assertThat(node.closed).as("closed after it").isTrue();
    }
}
