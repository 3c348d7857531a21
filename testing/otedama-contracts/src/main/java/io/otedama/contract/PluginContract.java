package io.otedama.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.otedama.plugin.Plugin;
import io.otedama.plugin.PluginParameters;
import io.otedama.spi.PoolComponent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Contract tests for every {@link Plugin}. Extend the subclass for your kind of plug-in.
 *
 * @param <O> the factory that opens the component
 * @param <T> the component that the plug-in provides
 */
public abstract class PluginContract<O, T> {
    private static final long THREAD_STOP_TIMEOUT_MS = 5_000;

    private final Class<? extends Plugin<O>> kind;
    private final List<T> opened = new ArrayList<>();

    PluginContract(Class<? extends Plugin<O>> kind) {
        this.kind = kind;
    }

    /** Returns the plug-in under test. */
    protected abstract Plugin<O> plugin();

    /** Returns parameters with which the plug-in can be opened in this test. */
    protected abstract Map<String, String> parameters();

    abstract T open(O opener) throws Exception;

    /** Returns the component under test, opened the way a pool opens it. It is closed after the test. */
    protected final T part() {
        return opened.isEmpty() ? open() : opened.get(0);
    }

    private T open() {
        PluginParameters parameters = new PluginParameters(plugin().name(), parameters());
        O opener = plugin().configure(parameters);
        assertThat(parameters.problems()).isEmpty();
        try {
            T part = open(opener);
            assertThat(part).isNotNull();
            opened.add(part);
            if (part instanceof PoolComponent component) {
                component.start();
            }
            return part;
        } catch (Exception e) {
            throw new AssertionError("it cannot be opened: " + e, e);
        }
    }

    @AfterEach
    final void closeParts() throws Exception {
        for (T part : opened) {
            if (part instanceof AutoCloseable closeable) {
                closeable.close();
            }
        }
        opened.clear();
    }

    @Test
    void isRegisteredAsServiceUnderValidName() {
        String name = plugin().name();
        assertThat(name).matches("[a-z0-9][a-z0-9-]*");
        assertThat(ServiceLoader.load(kind).stream().map(found -> found.get().name()))
                .as("names of the classes in META-INF/services/%s", kind.getName())
                .containsOnlyOnce(name);
    }

    /** An exception would hide the operator's other configuration errors. */
    @Test
    void missingOrInvalidParametersAreReportedWithoutThrowing() {
        Map<String, String> wrong = new HashMap<>(parameters());
        wrong.replaceAll((key, value) -> "? %");
        for (Map<String, String> given : List.of(Map.<String, String>of(), wrong)) {
            assertThatCode(() -> plugin().configure(new PluginParameters("test", given)))
                    .as("configure with %s", given)
                    .doesNotThrowAnyException();
        }
    }

    /** A cluster node opens and closes the component repeatedly. */
    @Test
    void canBeReopenedAndLeaksNoThreads() throws Exception {
        part();
        closeParts(); // Take the baseline after a first run, because libraries start their own threads on first use.
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        part();
        closeParts();
        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            if (!before.contains(thread)) {
                thread.join(THREAD_STOP_TIMEOUT_MS);
                assertThat(thread.isAlive())
                        .as("thread %s after close()", thread.getName())
                        .isFalse();
            }
        }
    }
}
