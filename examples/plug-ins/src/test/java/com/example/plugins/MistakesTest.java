package com.example.plugins;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.event.PoolEvent;
import io.otedama.event.PoolListener;
import io.otedama.plugin.ListenerPlugin;
import io.otedama.plugin.LoginPlugin;
import io.otedama.plugin.MetricsPlugin;
import io.otedama.plugin.PluginParameters;
import io.otedama.spi.Admission;
import io.otedama.spi.MetricsSink;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.Owner;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.DoubleSupplier;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** The contracts detect mistakes that are deliberately put into these plugins. */
class MistakesTest {
    /** Runs a test class and returns the names of its failing tests. */
    static List<String> failures(Class<?> test) {
        SummaryGeneratingListener summary = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectClass(test))
                                .build(),
                        summary);
        return summary.getSummary().getFailures().stream()
                .map(failure -> failure.getTestIdentifier().getDisplayName().replaceFirst("\\(.*", ""))
                .toList();
    }

    @Test
    void detectsLoginThatAcceptsEmptyPasswordAndOmitsScriptButLetsItBlock() {
        assertThat(failures(CarelessLogin.class))
                .contains("rejectsWrongPasswordIfPasswordsAreChecked", "addressAccountHasCanonicalSpellingAndScript")
                .doesNotContain(
                        "simultaneousLoginsGetTheirOwnOwners",
                        "everySpellingOfAnAccountHasTheSameOwner",
                        "canBeReopenedAndLeaksNoThreads");
    }

    @Test
    void detectsListenerThatDropsLastEventAndUsesNamesAsFormatStrings() {
        assertThat(failures(CarelessListener.class))
                .containsExactlyInAnyOrder(
                        "blockFoundJustBeforeShutdownIsDelivered", "acceptsEveryEventTypeWithArbitraryText");
    }

    @Test
    void detectsMetricsWith32BitCountersThatThrowOnMissingParameter() {
        assertThat(failures(CarelessMetrics.class))
                .containsExactlyInAnyOrder(
                        "rule29_countersHave64Bits", "missingOrInvalidParametersAreReportedWithoutThrowing");
    }

    static class CarelessLogin extends CustomersPluginTest {
        @Override
        protected LoginPlugin plugin() {
            return new CustomersPlugin() {
                @Override
                public Opener configure(PluginParameters parameters) {
                    Opener delegate = super.configure(parameters);
                    return chain -> careless(delegate.open(chain));
                }
            };
        }

        private MinerAuthenticator careless(MinerAuthenticator delegate) {
            return (user, password) -> {
                LockSupport.parkNanos(1); // Simulates a database query.
                Admission admission = delegate.admit(user, password.isEmpty() ? password(user) : password);
                return admission instanceof Admission.Admitted admitted
                        ? Admission.admitted(Owner.of(admitted.owner().account()))
                        : admission;
            };
        }
    }

    static class CarelessListener extends BlockTablePluginTest {
        @Override
        protected ListenerPlugin plugin() {
            return new BlockTablePlugin() {
                @Override
                public Callable<PoolListener> configure(PluginParameters parameters) {
                    Callable<PoolListener> delegate = super.configure(parameters);
                    return () -> careless(delegate.call());
                }
            };
        }

        private static PoolListener careless(PoolListener delegate) {
            AtomicReference<PoolEvent> held = new AtomicReference<>();
            return event -> {
                Optional.ofNullable(held.getAndSet(event)).ifPresent(delegate::onEvent);
                var unused = String.format(event.toString());
            };
        }
    }

    static class CarelessMetrics extends MetricsFilePluginTest {
        private MetricsFile delegate;

        @Override
        protected MetricsPlugin plugin() {
            return new MetricsFilePlugin() {
                @Override
                public Callable<MetricsSink> configure(PluginParameters parameters) {
                    Path file = Path.of(parameters.text("file", null));
                    return () -> {
                        delegate = new MetricsFile(file, 10);
                        return new TruncatingSink(delegate);
                    };
                }
            };
        }

        @Override
        MetricsFile metricsFile() {
            return delegate;
        }
    }

    private record TruncatingSink(MetricsFile delegate) implements MetricsSink, AutoCloseable {
        @Override
        public Counter counter(String name, String description) {
            Counter counter = delegate.counter(name, description);
            return amount -> counter.add((int) amount);
        }

        @Override
        public LatencyRecorder latency(String name, String description) {
            return delegate.latency(name, description);
        }

        @Override
        public Gauge gauge(String name, String description, DoubleSupplier value) {
            return delegate.gauge(name, description, value);
        }

        @Override
        public void close() throws IOException {
            delegate.close();
        }
    }
}
