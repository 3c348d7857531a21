package io.otedama.region;

import io.otedama.chain.Hash256;
import java.util.ArrayDeque;

/**
 * The part of a regional server's recent work that was done on tips that the main pool's node had already replaced. The
 * work between two reports counts as stale if both name the same replaced tip. Not thread-safe.
 */
final class StaleWork {

    private static final int TIPS = 10;
    /** A single late block is an accident of the network, not a fault of the server. */
    private static final int LEAST_LATE_TIPS = 3;

    private static final double TOLERATED_RATIO = 0.05;

    private final ArrayDeque<Tip> tips = new ArrayDeque<>();
    private long run;
    private double acceptedWork;
    private boolean wasReplaced;

    private static final class Tip {
        private final Hash256 hash;
        private double work;
        private double staleWork;

        Tip(Hash256 hash) {
            this.hash = hash;
        }
    }

    void onReport(long sender, ServerReport report, boolean isReplaced) {
        Tip latest = tips.peekLast();
        boolean isSameTip = latest != null && latest.hash.equals(report.tip());
        if (latest != null && sender == run) {
            double work = Math.max(0, report.acceptedWork() - acceptedWork);
            latest.work += work;
            latest.staleWork += isSameTip && wasReplaced && isReplaced ? work : 0;
        }
        if (!isSameTip) {
            tips.add(new Tip(report.tip()));
        }
        if (tips.size() > TIPS) {
            tips.removeFirst();
        }
        run = sender;
        acceptedWork = report.acceptedWork();
        wasReplaced = isReplaced;
    }

    /** Returns a number from 0 to 1. */
    double ratio() {
        double ratio = tips.stream().mapToDouble(tip -> tip.staleWork).sum()
                / tips.stream().mapToDouble(tip -> tip.work).sum();
        return Double.isFinite(ratio) ? ratio : 0;
    }

    boolean isExcessive() {
        return ratio() > TOLERATED_RATIO
                && tips.stream().filter(tip -> tip.staleWork > 0).count() >= LEAST_LATE_TIPS;
    }
}
