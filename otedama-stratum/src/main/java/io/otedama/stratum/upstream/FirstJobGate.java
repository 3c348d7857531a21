package io.otedama.stratum.upstream;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Target;
import io.otedama.spi.UpstreamJob;
import io.otedama.spi.UpstreamPool;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Holds back the first jobs of a Stratum V1 connection until the upstream has set a difficulty and granted version
 * rolling, or 5 seconds have passed. Some pools send a job first. Taken literally, that job would put every miner on
 * difficulty 1, or make the upstream look unusable. Thread-safe.
 */
final class FirstJobGate {

    private final UpstreamPool.Listener listener;
    private final int versionMask;
    private final Target defaultTarget;
    private final Executor afterGrace;
    private Connection connection = new Connection();

    /** The state of the current connection. */
    private static final class Connection {
        private @Nullable UpstreamJob latestJob;
        private @Nullable Target target;
        private boolean waiting;
        private boolean open;
    }

    /** @param afterGrace runs a task when the grace period has passed */
    FirstJobGate(UpstreamPool.Request request, UpstreamPool.Listener listener, Executor afterGrace) {
        this.listener = listener;
        this.versionMask = request.versionMask();
        this.defaultTarget = Difficulty.ONE.toTarget(request.shareMultiplier());
        this.afterGrace = afterGrace;
    }

    synchronized void onJob(UpstreamJob job) {
        UpstreamJob effective = withStatedTarget(job);
        // The job's target is exact, whereas a mining.set_target is reported rounded.
        listener.onTarget(effective.target());
        offer(effective);
    }

    /** @param job the current job with the new mask */
    synchronized void onVersionMask(UpstreamJob job) {
        offer(withStatedTarget(job));
    }

    synchronized void onTarget(Target target) {
        boolean first = connection.target == null;
        connection.target = target;
        listener.onTarget(target);
        if (first && connection.latestJob != null) {
            offer(connection.latestJob.withTarget(target));
        }
    }

    synchronized void onMessage(String text) {
        listener.onMessage(text);
    }

    synchronized void onDisconnected(UpstreamPool.Failure failure, String reason) {
        connection = new Connection();
        listener.onDisconnected(failure, reason);
    }

    private UpstreamJob withStatedTarget(UpstreamJob job) {
        Target stated = connection.target;
        return stated != null && !stated.equals(defaultTarget) && job.target().equals(defaultTarget)
                ? job.withTarget(stated)
                : job;
    }

    private void offer(UpstreamJob job) {
        Connection current = connection;
        current.latestJob = job;
        current.open |= current.target != null && (versionMask & ~job.versionMask()) == 0;
        if (current.open) {
            listener.onJob(job);
        } else if (!current.waiting) {
            current.waiting = true;
            afterGrace.execute(() -> release(current));
        }
    }

    private synchronized void release(Connection held) {
        if (held.equals(connection) && !held.open && held.latestJob != null) {
            held.open = true;
            listener.onJob(held.latestJob);
        }
    }
}
