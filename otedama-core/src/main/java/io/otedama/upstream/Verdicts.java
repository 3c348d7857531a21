package io.otedama.upstream;

import io.otedama.spi.UpstreamVerdict;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Counts one upstream's responses to shares, and detects when it hangs or rejects too many. Thread-safe. */
final class Verdicts {

    private static final int WINDOW = 50;
    private static final int MAX_REJECTED = 10;
    private static final int MAX_TIMEOUTS = 3;

    private final Map<UpstreamVerdict, Long> counts = new EnumMap<>(UpstreamVerdict.class);

    /** One bit for each of the last {@value #WINDOW} responses, set for a rejection. */
    private long recent;

    private int timeouts;
    private @Nullable Fault failure;

    /**
     * Counts one verdict.
     *
     * @param excused whether a clean job or a difficulty change superseded the share, so that the upstream may
     *     legitimately reject it
     */
    synchronized void add(UpstreamVerdict verdict, boolean excused) {
        counts.merge(verdict, 1L, Long::sum);
        if (verdict == UpstreamVerdict.TIMED_OUT && ++timeouts >= MAX_TIMEOUTS) {
            failure = Fault.UNRESPONSIVE;
        } else if (verdict == UpstreamVerdict.ACCEPTED || verdict.isRejection()) {
            timeouts = 0;
            if (!verdict.isRejection() || !excused) {
                recent = (recent << 1 | (verdict.isRejection() ? 1 : 0)) & ((1L << WINDOW) - 1);
            }
            if (Long.bitCount(recent) >= MAX_REJECTED) {
                failure = Fault.REJECTING;
            }
        }
    }

    /** Returns the failure detected since the last call, or null. Detection then starts afresh. */
    synchronized @Nullable Fault takeFailure() {
        Fault found = failure;
        if (found != null) {
            failure = null;
            recent = 0;
            timeouts = 0;
        }
        return found;
    }

    synchronized Map<UpstreamVerdict, Long> counts() {
        return Map.copyOf(counts);
    }
}
