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
    private final PictureCache pictures = new PictureCache(source, clock, Duration.ofMinutes(1));

    @Test
    void nobodyIsShownThePoolOfAnHourAgo() throws Exception {
        PoolPicture old = pictures.current();
        clock.advance(Duration.ofHours(1));
        assertThat(askedMeanwhile()).isNotSameAs(old);
    }

    @Test
    void whoHearsOfABlockIsShownIt() throws Exception {
        PoolPicture old = pictures.current();
        pictures.onEvent(new PoolEvent.BlockFound(1, 9, Hash256.ZERO, "alice", 50));
        assertThat(askedMeanwhile()).isNotSameAs(old);
    }

    private PoolPicture askedMeanwhile() throws Exception {
        CompletableFuture<Void> looking = new CompletableFuture<>();
        CompletableFuture<Void> answer = new CompletableFuture<>();
        source.beforeSnapshot = () -> {
            looking.complete(null);
            answer.join();
        };
        CompletableFuture<PoolPicture> first = CompletableFuture.supplyAsync(pictures::current);
        looking.get(60, TimeUnit.SECONDS);
        FutureTask<PoolPicture> second = new FutureTask<>(pictures::current);
        Thread other = new Thread(second);
        other.start();
        await().until(() -> second.isDone() || other.getState() == Thread.State.TIMED_WAITING);
        answer.complete(null);
        first.get(60, TimeUnit.SECONDS);
        return second.get(60, TimeUnit.SECONDS);
    }
}
