package io.otedama.internal;

import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/** A scheduler with one thread. The JDK silently cancels a periodic task that throws, so its errors go to a {@link ThreadWatch}. */
final class WatchedScheduler extends ScheduledThreadPoolExecutor {
    private final ThreadWatch watch = ThreadWatch.current();

    WatchedScheduler(ThreadFactory threads) {
        super(1, threads);
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long first, long delay, TimeUnit unit) {
        return super.scheduleWithFixedDelay(watch.watching(task), first, delay, unit);
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, long first, long period, TimeUnit unit) {
        return super.scheduleAtFixedRate(watch.watching(task), first, period, unit);
    }
}
