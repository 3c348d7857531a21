package io.otedama.pool.embed;

import io.otedama.chain.Difficulty;
import java.time.Duration;

/** The variable-difficulty settings of {@link OtedamaBuilder#vardiff}. Not thread-safe. */
public final class VardiffOptions extends SectionOptions {
    VardiffOptions() {}

    /** Sets the initial difficulty of a worker that the pool has not seen before. The default is 1,024. */
    public VardiffOptions start(Difficulty difficulty) {
        put("start", difficulty);
        return this;
    }

    /** Sets the minimum difficulty. The default is 1/1,024 of the initial one. */
    public VardiffOptions min(Difficulty difficulty) {
        put("min", difficulty);
        return this;
    }

    /** Sets the maximum difficulty. By default only the network difficulty caps it. */
    public VardiffOptions max(Difficulty difficulty) {
        put("max", difficulty);
        return this;
    }

    /** Sets the target time between two shares of a miner, 1 to 120 seconds. The default is 5 seconds. */
    public VardiffOptions interval(Duration interval) {
        put("interval", interval);
        return this;
    }
}
