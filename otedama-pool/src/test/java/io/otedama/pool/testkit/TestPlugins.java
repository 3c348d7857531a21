package io.otedama.pool.testkit;

import io.otedama.event.PoolEvent;
import io.otedama.event.PoolListener;
import io.otedama.plugin.ListenerPlugin;
import io.otedama.plugin.LoginPlugin;
import io.otedama.plugin.MetricsPlugin;
import io.otedama.plugin.PluginParameters;
import io.otedama.spi.Admission;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.MetricsSink;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.Owner;
import io.otedama.spi.PoolComponent;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.function.DoubleSupplier;

/**
 * Plugins that record the pool's calls to them. The parameter {@code fail} selects where a plugin throws, with its URL
 * in the message.
 */
public final class TestPlugins {
    /** The calls to all plugins that are open in this process. */
    public static final List<String> CALLS = new CopyOnWriteArrayList<>();

    /** A hanging plugin resumes when it gets a permit; it ignores interrupts. */
    public static final Semaphore RELEASE = new Semaphore(0);

    private TestPlugins() {}

    /** Admits {@code alice} with the password given in its parameters. */
    public static final class Login implements LoginPlugin {
        @Override
        public String name() {
            return "customers";
        }

        @Override
        public Opener configure(PluginParameters parameters) {
            Told told = new Told(name(), parameters.text("url"), parameters);
            return chain -> new Part(told, " on " + chain.name());
        }
    }

    public static final class Listener implements ListenerPlugin {
        @Override
        public String name() {
            return "block-table";
        }

        @Override
        public Callable<PoolListener> configure(PluginParameters parameters) {
            Told told = new Told(name(), parameters.text("url", ""), parameters);
            return () -> new Part(told, "");
        }
    }

    public static final class Metrics implements MetricsPlugin {
        @Override
        public String name() {
            return "metrics-file";
        }

        @Override
        public Callable<MetricsSink> configure(PluginParameters parameters) {
            Told told = new Told(name(), parameters.text("file", ""), parameters);
            return () -> new Part(told, "");
        }
    }

    private record Told(String name, String url, String password, long every, String fail) {
        Told(String name, String url, PluginParameters parameters) {
            this(
                    name,
                    url,
                    parameters.text("password", "x"),
                    parameters.whole("every", 10, 1, 60),
                    parameters.choice("fail", "never", "configure", "open", "use", "error", "hang-open", "hang-close"));
            CALLS.add(name + " has " + url + " " + password + " " + every);
            failAt("configure");
        }

        void failAt(String place) {
            if (fail.equals("hang-" + place)) {
                CALLS.add(name + " hangs");
                RELEASE.acquireUninterruptibly();
            }
            if (fail.equals("error") && place.equals("open")) {
                throw new AssertionError("wrong password " + password);
            }
            if (fail.equals(place)) {
                throw new IllegalStateException("no way to " + url, new IOException("wrong password " + password));
            }
        }
    }

    private static final class Part implements MinerAuthenticator, PoolListener, MetricsSink, PoolComponent {
        private final Told told;

        Part(Told told, String where) {
            this.told = told;
            told.failAt("open");
            CALLS.add(name() + " opens" + where);
        }

        @Override
        public Admission admit(String user, String password) {
            told.failAt("use");
            return user.equals("alice") && password.equals(told.password)
                    ? Admission.admitted(Owner.of(user))
                    : Admission.refused("no customer");
        }

        @Override
        public void onEvent(PoolEvent event) {
            told.failAt("use");
            CALLS.add(name() + " hears "
                    + (event instanceof PoolEvent.StateChanged now
                            ? now.state()
                            : event.getClass().getSimpleName()));
        }

        @Override
        public Counter counter(String name, String description) {
            return amount -> {
                told.failAt("use");
                CALLS.add(name() + " counts " + name);
            };
        }

        @Override
        public LatencyRecorder latency(String name, String description) {
            return nanos -> {};
        }

        @Override
        public Gauge gauge(String name, String description, DoubleSupplier value) {
            return () -> {};
        }

        @Override
        public String name() {
            return told.name;
        }

        @Override
        public void start() {}

        @Override
        public ComponentHealth health() {
            return ComponentHealth.up(name(), "reads " + told.url);
        }

        @Override
        public void close() {
            told.failAt("close");
            CALLS.add(name() + " closes");
        }
    }
}
