package io.otedama.contract;

import io.otedama.plugin.MetricsPlugin;
import io.otedama.spi.MetricsSink;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Nested;

/**
 * Contract tests for a {@link MetricsPlugin} and the sink that it opens. Subclasses implement the methods that read
 * back what was reported to {@link #part}.
 */
public abstract class MetricsPluginContract extends PluginContract<Callable<MetricsSink>, MetricsSink> {
    /** Creates the test; JUnit does so for each test method. */
    protected MetricsPluginContract() {
        super(MetricsPlugin.class);
    }

    /** Returns the current value of the named counter. */
    protected abstract long countOf(String name);

    /** Returns the number of durations recorded by the named recorder. */
    protected abstract long recordsOf(String name);

    /** Returns the longest duration recorded by the named recorder, in nanoseconds. */
    protected abstract long maxNsOf(String name);

    /** Returns the value of the named gauge, or NaN if there is none. */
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
