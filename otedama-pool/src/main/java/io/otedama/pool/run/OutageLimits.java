package io.otedama.pool.run;

import io.otedama.pool.settings.PoolSettings;
import java.time.Duration;

/**
 * How a cluster tells a daemon's restart from its failure. The operator's {@code startTimeout} says how long a daemon may take.
 *
 * @param handoverSeconds how long a leader goes without current templates while another node has them
 */
record OutageLimits(long handoverSeconds) {
    private static final long MAX_HANDOVER_SECONDS = 300;
    private static final long MAX_INTERVAL_SECONDS = 15;

    /** A follower that shares the leader's daemon must notice its outage well before a handover. */
    private static final int CHECKS_PER_HANDOVER = 4;

    static OutageLimits of(PoolSettings settings) {
        long seconds = settings.engine().startTimeout().toSeconds();
        return new OutageLimits(Math.max(CHECKS_PER_HANDOVER, Math.min(seconds, MAX_HANDOVER_SECONDS)));
    }

    Duration daemonInterval() {
        return Duration.ofSeconds(Math.min(handoverSeconds / CHECKS_PER_HANDOVER, MAX_INTERVAL_SECONDS));
    }

    /** Returns the interval of the checks that cost more. */
    Duration slowInterval() {
        return daemonInterval().multipliedBy(CHECKS_PER_HANDOVER);
    }

    /** A follower's outage costs nothing yet, so it gets longer than the leader's. */
    Duration followerGrace() {
        return Duration.ofSeconds(2 * handoverSeconds);
    }
}
