package io.otedama.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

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
 * What the pool relies on in every {@link Plugin}. Extend the contract of your kind.
 *
 * @param <O> what opens the part
 * @param <T> the part
 */
public abstract class PluginContract<O, T> {
    private static final long THREAD_END_MS = 5_000;

    private final Class<? extends Plugin<O>> kind;
    private final List<T> opened = new ArrayList<>();

    PluginContract(Class<? extends Plugin<O>> kind) {
        this.kind = kind;
    }

    /** The plug-in under test. */
    protected abstract Plugin<O> plugin();

    /** With which it can be opened in this test. */
    protected abstract Map<String, String> parameters();

    abstract T open(O opener) throws Exception;

    /** The part of this test, opened as a pool does it; closed afterwards. */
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
    void itsJarOffersItUnderANameThatCanBeWritten() {
        String name = plugin().name();
        assertThat(name).matches("[a-z0-9][a-z0-9-]*");
        assertThat(ServiceLoader.load(kind).stream().map(found -> found.get().name()))
                .as("names of the classes in META-INF/services/%s", kind.getName())
                .containsOnlyOnce(name);
    }

    /** What it throws hides the other mistakes of the operator. */
    @Test
    void parametersThatAreMissingOrWrongAreNotedAndNotThrown() {
        Map<String, String> wrong = new HashMap<>(parameters());
        wrong.replaceAll((key, value) -> "? %");
        for (Map<String, String> given : List.of(Map.<String, String>of(), wrong)) {
            assertThatCode(() -> plugin().configure(new PluginParameters("test", given)))
                    .as("configure with %s", given)
                    .doesNotThrowAnyException();
        }
    }

    /** A machine of a group opens and closes it again and again. */
    @Test
    void itCanBeOpenedAgainAndLeavesNoThread() throws Exception {
        part();
        closeParts(); // libraries begin threads of their own once
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        part();
        closeParts();
        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            if (!before.contains(thread)) {
                thread.join(THREAD_END_MS);
                assertThat(thread.isAlive())
                        .as("thread %s after close()", thread.getName())
                        .isFalse();
            }
        }
    }
}
