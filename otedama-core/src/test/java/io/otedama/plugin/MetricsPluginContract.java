package io.otedama.plugin;

import io.otedama.spi.MetricsSink;
import io.otedama.spi.MetricsSinkContract;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Nested;

/** What the pool relies on in a {@link MetricsPlugin}, and in the sink that it opens. Say how to read back what {@link #part} was told. */
public abstract class MetricsPluginContract extends PluginContract<Callable<MetricsSink>, MetricsSink> {
    protected MetricsPluginContract() {
        super(MetricsPlugin.class);
    }

    /** What the counter of this name stands at. */
    protected abstract long countOf(String name);

    /** How many durations the recorder of this name was given. */
    protected abstract long recordsOf(String name);

    /** The longest duration that the recorder of this name was given, in nanoseconds. */
    protected abstract long maxNsOf(String name);

    /** What the gauge of this name shows, NaN when there is none. */
    protected abstract double valueOf(String name);

    @Override
    final MetricsSink open(Callable<MetricsSink> opener) throws Exception {
        return opener.call();
    }

    @Nested
    class AsASink extends MetricsSinkContract {
        @Override
        protected MetricsSink sink() {
            return part();
        }

        @Override
        protected long countOf(String name) {
            return MetricsPluginContract.this.countOf(name);
        }

        @Override
        protected long recordsOf(String name) {
            return MetricsPluginContract.this.recordsOf(name);
        }

        @Override
        protected long maxNsOf(String name) {
            return MetricsPluginContract.this.maxNsOf(name);
        }

        @Override
        protected double valueOf(String name) {
            return MetricsPluginContract.this.valueOf(name);
        }
    }
}
