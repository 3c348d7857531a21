package io.otedama.upstream;

import io.otedama.internal.RecentMap;
import io.otedama.security.detect.AlarmKind;
import io.otedama.security.detect.SprtBounds;
import io.otedama.security.detect.WithholdingTest;
import java.util.Map;

/**
 * Compares the work that miners are credited with to what one upstream receives and accepts. Both are measured in
 * shares at the upstream's difficulty. Thread-safe; allocates only for a new worker or an alarm.
 *
 * <p>A miner who withholds the shares that meet the upstream's target loses almost no credit, while the pool earns
 * nothing from that miner. {@link WithholdingTest} detects this as it detects withheld blocks.
 */
final class ShareAudit {

    /**
     * The bounds of the withholding test. An upstream gets about six million shares a year, so they give one false
     * alarm in more than a century.
     */
    private static final SprtBounds BOUNDS = SprtBounds.page(1e9, 2);

    private static final int MAX_WORKERS = 65_536;

    /**
     * The fraction of shares that even an honest upstream does not accept: stale shares, and those in flight at a
     * disconnect.
     */
    private static final double NORMAL_LOSS = 0.03;

    private static final double STANDARD_DEVIATIONS = 5;

    /** The number of shares that may still be unacknowledged, because Stratum V2 acknowledges in batches. */
    private static final double MAX_IN_FLIGHT = 32;

    /** The comparison restarts after this many shares, so that a long good history cannot hide a new loss. */
    private static final double PERIOD_SHARES = 20_000;

    private final String source;
    private final SourceObserver observer;
    private final Map<String, WithholdingTest> testsByWorker = RecentMap.byUse(MAX_WORKERS);
    private double expected;
    private long accepted;

    ShareAudit(String source, SourceObserver observer) {
        this.source = source;
        this.observer = observer;
    }

    /**
     * Records a credited share.
     *
     * @param probability the probability that such a share meets the upstream's target
     * @param met whether this one did
     */
    synchronized void onCredited(String worker, double probability, boolean met) {
        WithholdingTest test = testsByWorker.computeIfAbsent(worker, name -> new WithholdingTest(BOUNDS, 1, 0.5));
        if (test.observe(probability, met ? 1 : 0) != WithholdingTest.NONE) {
            observer.onAlarm(
                    AlarmKind.UPSTREAM_WITHHOLDING,
                    worker,
                    test.foundBlocks() + " of its shares met the target of upstream " + source + ", where "
                            + Math.round(test.expectedBlocks()) + " were expected");
        }
        expected += probability;
        boolean shortfall =
                accepted + MAX_IN_FLIGHT < (1 - NORMAL_LOSS) * expected - STANDARD_DEVIATIONS * Math.sqrt(expected);
        if (shortfall) {
            observer.onAlarm(
                    AlarmKind.UPSTREAM_SHORTFALL,
                    source,
                    "it accepted " + accepted + " shares, while miners were credited with the work of "
                            + Math.round(expected));
        }
        if (shortfall || expected >= PERIOD_SHARES) {
            expected = 0;
            accepted = 0;
        }
    }

    synchronized void onAccepted() {
        accepted++;
    }
}
