package io.otedama.metrics;

/**
 * How a worker is doing, judged against its own share rate. The pool updates it at least every ten seconds. Immutable.
 *
 * @param state the pool's conclusion
 * @param sinceMillis when it slowed down if it is underperforming; 0 if it is mining or unknown; otherwise its last accepted share or,
 *     without one, its first login. In epoch milliseconds
 * @param usualHashrate its hashes per second before that; 0 if it is mining, or if they are unknown
 * @param hashrate its hashes per second since it slowed down; 0 unless it is underperforming
 */
public record WorkerCondition(State state, long sinceMillis, double usualHashrate, double hashrate) {
    /** The condition of a worker that has not been judged. */
    public static final WorkerCondition UNKNOWN = new WorkerCondition(State.UNKNOWN, 0, 0, 0);

    /** The condition of a worker that shows no problem. */
    public static final WorkerCondition MINING = new WorkerCondition(State.MINING, 0, 0, 0);

    /** The conclusions about a worker. */
    public enum State {
        /** It has only just appeared. */
        UNKNOWN,
        /** Its shares arrive as usual. */
        MINING,
        /** It keeps pausing, or its hashrate has fallen by over 20%, or by over 10% for hours, and bad luck cannot explain that. */
        UNDERPERFORMING,
        /** It is missing, but the pool or its regional server is unavailable, or was until recently. */
        EXCUSED,
        /** It has disconnected or stopped sending shares, for less than {@code accounts.workerSilence}. */
        STOPPED,
        /** It has been stopped for {@code accounts.workerSilence}. */
        OFFLINE,
        /** It is not expected back: the operator has dismissed it, or closed its account. */
        DISMISSED
    }
}
