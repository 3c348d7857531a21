package io.otedama.stratum.client;

import io.otedama.chain.Target;
import io.otedama.spi.UpstreamJob;
import io.otedama.spi.UpstreamPool;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Queues what a connection to an upstream pool reports. */
public final class UpstreamRecorder implements UpstreamPool.Listener {

    public final BlockingQueue<UpstreamJob> jobs = new LinkedBlockingQueue<>();
    public final BlockingQueue<Target> targets = new LinkedBlockingQueue<>();
    public final BlockingQueue<String> disconnects = new LinkedBlockingQueue<>();
    public final BlockingQueue<UpstreamPool.Failure> failures = new LinkedBlockingQueue<>();
    public final BlockingQueue<String> rejections = new LinkedBlockingQueue<>();

    /** Waits for the next element, and fails if none comes. */
    public static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
        return Objects.requireNonNull(queue.poll(FakePool.WAIT_MS, TimeUnit.MILLISECONDS));
    }

    @Override
    public void onJob(UpstreamJob job) {
        jobs.add(job);
    }

    @Override
    public void onTarget(Target target) {
        targets.add(target);
    }

    @Override
    public void onDisconnected(UpstreamPool.Failure failure, String reason) {
        failures.add(failure);
        onDisconnected(reason);
    }

    @Override
    public void onRejection(String reason) {
        rejections.add(reason);
    }

    @Override
    public void onDisconnected(String reason) {
        disconnects.add(reason);
    }
}
