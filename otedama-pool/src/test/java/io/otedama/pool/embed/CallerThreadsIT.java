package io.otedama.pool.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.PoolState;
import io.otedama.Treasury;
import io.otedama.account.Account;
import io.otedama.error.NodeException;
import io.otedama.event.PoolEvent;
import io.otedama.internal.Threads;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application's threads may be interrupted, and its callbacks may call the pool and wait. */
@Tag(Tags.SLOW)
class CallerThreadsIT {
    private static final int CALLS = 20;
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @TempDir
    Path data;

    private final List<String> errors = new CopyOnWriteArrayList<>();
    private RegtestServer node;
    private Otedama pool;

    @BeforeEach
    void start() {
        node = RegtestServer.start(RegtestChain.builder().build());
        pool = builder().start();
    }

    private OtedamaBuilder builder() {
        return Otedama.builder()
                .node(node.url())
                .wallet(node.url())
                .address(node.newWalletAddress())
                .payout("pplns")
                .listen("127.0.0.1:0")
                .noDashboard()
                .data(data)
                .errorHandler((where, error, fatal) -> errors.add(where));
    }

    @AfterEach
    void stop() {
        pool.close();
        node.close();
    }

    @Test
    void anInterruptedCallerGetsTheTrueResultAndAnActivityEntry() throws IOException {
        for (int i = 0; i < CALLS; i++) {
            interrupted(() -> pool.payouts().hold("audit"));
            assertThat(pool.payouts().isHeldByOperator()).isTrue();
            interrupted(pool.payouts()::release);
            assertThat(pool.payouts().isHeldByOperator()).isFalse();

            interrupted(() -> assertThat(treasury().holdPayouts("audit")).isFalse());
            interrupted(() -> assertThat(treasury().releasePayouts()).isTrue());
        }

        assertThat(activity())
                .filteredOn(line -> line.contains("Resume payouts"))
                .hasSize(2 * CALLS);
    }

    @Test
    void anInterruptDuringTheCallChangesNothingAboutIt() throws Exception {
        Thread caller = Thread.currentThread();
        CompletableFuture<Void> finished = new CompletableFuture<>();
        Thread canceller = new Thread(() -> {
            while (!finished.isDone()) {
                caller.interrupt();
                LockSupport.parkNanos(200_000);
            }
        });
        pool.payouts().release(); // Creates the activity log's file.
        canceller.start();
        try {
            for (int i = 0; i < CALLS; i++) {
                pool.payouts().hold("audit");
                pool.payouts().release();
            }
        } finally {
            finished.complete(null);
            Threads.joinUninterruptibly(canceller);
            Thread.interrupted();
        }

        assertThat(activity())
                .filteredOn(line -> line.contains("Resume payouts"))
                .hasSize(CALLS + 1);
    }

    private Treasury treasury() {
        return pool.pool().coins().get(0).treasury();
    }

    private static void interrupted(Runnable call) {
        Thread.currentThread().interrupt();
        try {
            call.run();
        } finally {
            assertThat(Thread.interrupted()).as("the interrupt is kept").isTrue();
        }
    }

    private List<String> activity() throws IOException {
        List<String> lines = new ArrayList<>();
        try (Stream<Path> files = Files.list(data.resolve("activity"))) {
            for (Path file : files.toList()) {
                lines.addAll(Files.readAllLines(file));
            }
        }
        return lines;
    }

    @Test
    void aCallbackOfAnAccountChangeCanWaitForAnother() {
        AtomicInteger names = new AtomicInteger();
        assertCanWaitForItself(() -> pool.accounts().put(Account.named("customer" + names.incrementAndGet())));
    }

    @Test
    void aCallbackOfThePayoutsCanWaitForThem() {
        assertCanWaitForItself(pool.payouts()::runNow);
        assertCanWaitForItself(pool.payouts()::refresh);
        assertCanWaitForItself(pool.payouts()::spendable);
    }

    @Test
    void aCallbackOfTheTreasuryCanWaitForTheLedger() {
        assertCanWaitForItself(treasury()::withdrawable);
        assertCanWaitForItself(treasury()::finances);
        assertCanWaitForItself(treasury()::earnings);
    }

    @Test
    void aListenerCanCloseThePoolAndReceivesTheRemainingEvents() {
        List<String> seen = new CopyOnWriteArrayList<>();
        pool.pool().on(PoolEvent.StateChanged.class, changed -> seen.add(changed.state()));
        pool.pool().on(PoolEvent.Banned.class, banned -> {
            pool.close();
            seen.add("closed as " + pool.pool().state());
        });

        pool.pool().control().orElseThrow().ban("203.0.113.0/24", Duration.ofHours(1), "test");

        assertClosesCompletely();
        assertThat(seen).endsWith("closed as STOPPED", "DRAINING", "STOPPED");
    }

    @Test
    void aListenerThatClosesAFailedPoolDoesNotHideWhyItsStartFailed() {
        pool.close();
        FakeNode unreachable = new FakeNode(FakeNode.EASY_BITS);
        unreachable.unreachable = true;
        pool = Otedama.builder()
                .node(unreachable)
                .address(node.newWalletAddress())
                .startTimeout(Duration.ofSeconds(1))
                .listen("127.0.0.1:0")
                .noDashboard()
                .errorHandler((where, error, fatal) -> errors.add(where))
                .build();
        pool.pool().on(PoolEvent.StateChanged.class, changed -> {
            if (changed.state().equals("FAILED")) {
                pool.close();
            }
        });

        assertThatThrownBy(pool::start).isInstanceOf(NodeException.class);
        assertThat(pool.awaitTermination()).isEqualTo(PoolState.FAILED);
        assertThat(errors).isEmpty();
    }

    @Test
    void aCallbackOfAFutureCanCloseThePoolWhileAListenerWaitsForIt() {
        CompletableFuture<Void> closed = new CompletableFuture<>();
        pool.pool().on(PoolEvent.StateChanged.class, changed -> closed.join());
        Thread caller = Thread.currentThread();
        AtomicInteger names = new AtomicInteger();
        while (!closed.isDone()) {
            pool.accounts()
                    .put(Account.named("customer" + names.incrementAndGet()))
                    .thenRun(() -> {
                        if (!Thread.currentThread().equals(caller)) { // Else it was added after the completion.
                            pool.close();
                            closed.complete(null);
                        }
                    })
                    .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                    .join();
        }

        assertClosesCompletely();
    }

    private void assertClosesCompletely() {
        assertThat(pool.awaitTermination()).isEqualTo(PoolState.STOPPED);
        assertThat(errors).isEmpty();
        builder().build().close(); // Fails while the data directory is locked.
    }

    /** Repeats, because a callback that is added after the completion runs on the caller's thread. */
    private static void assertCanWaitForItself(Supplier<CompletableFuture<?>> call) {
        for (int i = 0; i < CALLS; i++) {
            assertThat(call.get().thenRun(() -> assertThat(call.get()).succeedsWithin(PATIENCE)))
                    .succeedsWithin(PATIENCE.multipliedBy(2));
        }
    }
}
