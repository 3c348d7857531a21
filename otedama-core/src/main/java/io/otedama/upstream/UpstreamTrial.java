package io.otedama.upstream;

import io.otedama.annotation.Internal;
import io.otedama.chain.Network;
import io.otedama.error.ConfigProblem;
import io.otedama.internal.Threads;
import io.otedama.spi.PoolClock;
import io.otedama.spi.UpstreamPool;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The result of logging in to an upstream once, without mining for it.
 *
 * @param problem why a pool could not use it; null if it could
 * @param height the block height of the upstream's job; 0 if it is unknown. If there is a problem, this and the other
 *     numbers are 0
 */
@Internal
public record UpstreamTrial(
        @Nullable ConfigProblem problem, int height, int extranonceBytes, int coinbaseBytes, String difficulty) {

    /**
     * Connects, follows redirects, waits for the first job or failure, and closes the connection.
     *
     * @param key the source's key in the settings
     */
    public static UpstreamTrial of(
            String key, WorkSource source, Network chain, UpstreamPool.Request request, Duration timeout) {
        CountDownLatch settled = new CountDownLatch(1);
        AtomicReference<UpstreamInbox> inboxRef = new AtomicReference<>();
        AtomicReference<UpstreamInbox.Latest> result = new AtomicReference<>();
        Runnable onChange = () -> {
            UpstreamInbox.Latest latest = Objects.requireNonNull(inboxRef.get()).latest();
            if (latest.fault() != Fault.REDIRECTED && result.compareAndSet(null, latest)) {
                settled.countDown();
            }
        };
        UpstreamInbox inbox =
                new UpstreamInbox(chain, request, source.expect(), PoolClock.system(), onChange, text -> {});
        inboxRef.set(inbox);
        try (UpstreamPool pool = Objects.requireNonNull(source.pool())) {
            pool.start(request, inbox);
            var unused = Threads.awaitStop(settled, timeout.toMillis(), TimeUnit.MILLISECONDS);
            UpstreamInbox.Latest latest = Objects.requireNonNullElseGet(result.get(), inbox::latest);
            ReceivedWork work = latest.work();
            if (work != null) {
                return new UpstreamTrial(
                        null,
                        work.coinbase().height(),
                        work.job().extranonceBytes(),
                        work.coinbaseBytes(),
                        work.target().difficulty().toString());
            }
            Fault fault = Objects.requireNonNull(latest.fault());
            String detail = latest.detail().isEmpty() ? "" : " (" + latest.detail() + ")";
            return new UpstreamTrial(
                    new ConfigProblem(key, pool.address() + ": " + fault.cause() + detail, fault.remedy()),
                    0,
                    0,
                    0,
                    "0");
        }
    }
}
