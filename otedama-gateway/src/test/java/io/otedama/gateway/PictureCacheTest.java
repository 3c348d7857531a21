package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Hash256;
import io.otedama.event.PoolEvent;
import io.otedama.gateway.view.PictureCache;
import io.otedama.gateway.view.PoolPicture;
import io.otedama.testkit.VirtualClock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests a request that arrives while a pool snapshot is being taken for another request. */
class PictureCacheTest {
    private final VirtualClock clock = new VirtualClock(1_700_000_000);
    private final RigSource source = new RigSource(RigPool.shared().pool);
    private final PictureCache cache = new PictureCache(source, clock, Duration.ofMinutes(1));

    @Test
    void expiredSnapshotIsNotServedDuringRefresh() throws Exception {
        PoolPicture old = cache.current();
        clock.advance(Duration.ofHours(1));
        assertThat(requestDuringRefresh()).isNotSameAs(old);
    }

    @Test
    void snapshotFromBeforeABlockEventIsNotServed() throws Exception {
        PoolPicture old = cache.current();
        cache.onEvent(new PoolEvent.BlockFound(1, 9, Hash256.ZERO, "alice", 50));
        assertThat(requestDuringRefresh()).isNotSameAs(old);
    }

    private PoolPicture requestDuringRefresh() throws Exception {
        CompletableFuture<Void> refreshStarted = new CompletableFuture<>();
        CompletableFuture<Void> finishRefresh = new CompletableFuture<>();
        source.beforeSnapshot = () -> {
            refreshStarted.complete(null);
            finishRefresh.join();
        };
        CompletableFuture<PoolPicture> first = CompletableFuture.supplyAsync(cache::current);
        refreshStarted.get(60, TimeUnit.SECONDS);
        FutureTask<PoolPicture> second = new FutureTask<>(cache::current);
        Thread other = new Thread(second);
        other.start();
        await().until(() -> second.isDone() || other.getState() == Thread.State.TIMED_WAITING);
        finishRefresh.complete(null);
        first.get(60, TimeUnit.SECONDS);
        return second.get(60, TimeUnit.SECONDS);
    }
}
