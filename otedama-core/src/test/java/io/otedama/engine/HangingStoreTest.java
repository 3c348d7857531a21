package io.otedama.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.StoreProjector;
import io.otedama.chain.Hash256;
import io.otedama.history.StoreFollower;
import io.otedama.internal.BackgroundPause;
import io.otedama.spi.BootRecord;
import io.otedama.spi.GuardStore;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.QueryStore;
import io.otedama.spi.SessionStore;
import io.otedama.spi.ShareJournal;
import io.otedama.testkit.InMemoryQueryStore;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A store that hangs, for example because its database is unreachable, must not block shutdown. */
class HangingStoreTest {
    private final CountDownLatch called = new CountDownLatch(1);
    private final Semaphore hangGate = new Semaphore(0);

    @AfterEach
    void releaseHangingCalls() {
        hangGate.release();
    }

    /** Returns a proxy in which the first call hangs, and later calls wait for the first. */
    private <T> T hanging(Class<T> type) {
        Object lock = new Object();
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (method.getName().equals("belongTo")) {
                        return null; // This method does not query the database.
                    }
                    synchronized (lock) {
                        called.countDown();
                        hangGate.acquireUninterruptibly();
                        hangGate.release();
                        return null;
                    }
                }));
    }

    /** Asserts that closing terminates. The thread is interrupted so that it does not wait for the store's timeout. */
    private static void assertTerminates(Runnable closing) throws InterruptedException {
        Thread thread = new Thread(closing);
        thread.setDaemon(true);
        thread.start();
        thread.interrupt();
        thread.join(TimeUnit.MINUTES.toMillis(1));
        assertThat(thread.isAlive()).isFalse();
    }

    @Test
    void projectorClosesWhileStoreHangs() throws Exception {
        StoreProjector projector = new StoreProjector(new InMemoryJournal(), hanging(QueryStore.class));
        projector.start();
        assertThat(called.await(1, TimeUnit.MINUTES)).isTrue();
        assertTerminates(projector::close);
    }

    @Test
    void closingDuringBackfillLeavesRemainderToNextStart() throws Exception {
        InMemoryJournal journal = new InMemoryJournal();
        ByteBuffer bytes = ByteBuffer.allocate(256).order(ByteOrder.LITTLE_ENDIAN);
        for (int i = 0; i <= 2 * StoreProjector.MAX_BATCH_RECORDS; i++) {
            journal.append(new BootRecord().encode(bytes, 1, 1, Hash256.ZERO, "test"));
        }
        journal.flush();
        InMemoryQueryStore store = new InMemoryQueryStore();
        AtomicInteger batches = new AtomicInteger();
        QueryStore slow = (QueryStore) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {QueryStore.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("apply")) {
                        batches.incrementAndGet();
                        called.countDown();
                        hangGate.acquireUninterruptibly();
                        hangGate.release();
                    }
                    return method.invoke(store, arguments);
                });
        StoreFollower projector = new StoreFollower(journal, slow);
        projector.start(new BackgroundPause(() -> {}));
        assertThat(called.await(1, TimeUnit.MINUTES)).isTrue();
        Thread closing = new Thread(projector::close);
        closing.start();
        await().until(() -> closing.getState() == Thread.State.TIMED_WAITING);
        hangGate.release();
        closing.join(TimeUnit.MINUTES.toMillis(1));
        assertThat(closing.isAlive()).isFalse();
        assertThat(batches).hasValue(1);
    }

    @Test
    void journalIsClosedWhileStoreHangs() throws Exception {
        CountDownLatch closed = new CountDownLatch(1);
        PoolSetup settings = new PoolSetup();
        settings.sessionStore = hanging(SessionStore.class);
        settings.guardStore = hanging(GuardStore.class);
        settings.store = hanging(QueryStore.class);
        settings.ledgerStore = hanging(LedgerStore.class);
        settings.journal = (ShareJournal) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ShareJournal.class}, (proxy, method, arguments) -> {
                    closed.countDown();
                    return null;
                });
        assertTerminates(settings::closeAdapters);
        assertThat(closed.getCount()).isZero();
    }
}
