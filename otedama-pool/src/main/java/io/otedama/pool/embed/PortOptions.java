package io.otedama.pool.embed;

import io.otedama.chain.Difficulty;
import io.otedama.stratum.TlsUse;

/** The settings of an additional Stratum port; see {@link OtedamaBuilder#port}. Not thread-safe. */
public final class PortOptions extends SectionOptions {
    PortOptions() {}

    /** Fixes the share difficulty for every miner on this port. */
    public PortOptions difficulty(Difficulty difficulty) {
        put("difficulty", difficulty);
        return this;
    }

    /** Sets the initial vardiff difficulty on this port. The default is the pool's. */
    public PortOptions start(Difficulty difficulty) {
        put("start", difficulty);
        return this;
    }

    /** Sets the minimum vardiff difficulty on this port. The default is the pool's. */
    public PortOptions min(Difficulty difficulty) {
        put("min", difficulty);
        return this;
    }

    /** Sets whether miners must, may or cannot use TLS on this port. By default they may. */
    public PortOptions tls(TlsUse policy) {
        put("tls", policy);
        return this;
    }
}
