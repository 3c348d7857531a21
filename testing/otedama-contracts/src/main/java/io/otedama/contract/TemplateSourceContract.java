package io.otedama.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.spi.TemplateSource;
import io.otedama.spi.TemplateUpdate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Contract tests for every {@link TemplateSource}. */
public abstract class TemplateSourceContract {
    /** The timeout for an expected event. */
    protected static final Duration SOON = Duration.ofMinutes(5);

    private final List<TemplateUpdate> updates = new CopyOnWriteArrayList<>();
    private Fixture fixture;

    /** Creates the test; JUnit does so for each test method. */
    protected TemplateSourceContract() {}

    /** A source that is not yet started, on a chain that the test can advance. */
    public interface Fixture extends AutoCloseable {
        /** Returns the source under test. */
        TemplateSource source();

        /** Starts whatever drives the source. */
        void start();

        /** Returns the hash of the current best block. */
        Hash256 tip();

        /** Adds a block to the chain, as if another miner had found it. */
        void newTip();

        /** Releases everything that the fixture has opened. It may be called twice. */
        @Override
        void close();
    }

    /** Opens a new fixture. Called before each test. */
    protected abstract Fixture open() throws Exception;

    @BeforeEach
    void openFixture() throws Exception {
        fixture = open();
    }

    @AfterEach
    void closeFixture() {
        fixture.close();
    }

    private void startAndAwaitFirst() {
        fixture.source().subscribe(updates::add);
        fixture.start();
        await().atMost(SOON).until(() -> !updates.isEmpty());
    }

    private TemplateUpdate lastUpdate() {
        return updates.get(updates.size() - 1);
    }

    private void awaitTip(Hash256 tip) {
        await().atMost(SOON).until(() -> lastUpdate().template().previousBlock().equals(tip));
    }

    @Test
    void deliversATemplateOnTheTipAfterStart() {
        startAndAwaitFirst();

        TemplateUpdate first = updates.get(0);
        assertThat(first.template().previousBlock()).isEqualTo(fixture.tip());
        assertThat(first.reorg()).isFalse();
        assertThat(first.source()).isNotBlank();
    }

    @Test
    void deliversATemplateOnEveryNewTip() {
        startAndAwaitFirst();
        BlockTemplate before = lastUpdate().template();

        fixture.newTip();
        awaitTip(fixture.tip());

        assertThat(lastUpdate().template().height()).isEqualTo(before.height() + 1);
        assertThat(lastUpdate().reorg()).isFalse();
    }

    @Test
    void refreshDeliversTemplateEvenIfNothingChanged() {
        startAndAwaitFirst();
        int before = updates.size();

        fixture.source().refresh();

        await().atMost(SOON).until(() -> updates.size() > before);
        assertThat(lastUpdate().template().previousBlock()).isEqualTo(fixture.tip());
    }

    @Test
    void throwingListenerDoesNotAffectOthers() {
        fixture.source().subscribe(update -> {
            throw new IllegalStateException("listener broken on purpose");
        });
        startAndAwaitFirst();

        fixture.newTip();

        awaitTip(fixture.tip());
    }

    @Test
    void callsListenersOneUpdateAtATime() {
        AtomicInteger activeCalls = new AtomicInteger();
        AtomicBoolean overlapped = new AtomicBoolean();
        fixture.source().subscribe(update -> {
            overlapped.compareAndSet(false, activeCalls.incrementAndGet() > 1);
            LockSupport.parkNanos(1);
            activeCalls.decrementAndGet();
        });
        startAndAwaitFirst();

        for (int i = 0; i < 5; i++) {
            fixture.newTip();
            fixture.source().refresh();
        }
        awaitTip(fixture.tip());

        assertThat(overlapped).isFalse();
    }

    @Test
    void deliversNothingAfterClose() {
        startAndAwaitFirst();

        fixture.close();
        int atClose = updates.size();
        fixture.source().refresh();

        await().during(Duration.ofMillis(200)).atMost(SOON).until(() -> updates.size() == atClose);
    }
}
