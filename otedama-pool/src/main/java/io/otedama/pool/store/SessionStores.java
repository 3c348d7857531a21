package io.otedama.pool.store;

import io.otedama.error.ConfigurationException;
import io.otedama.internal.Log;
import io.otedama.internal.OptionalLibrary;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.SessionStoreType;
import io.otedama.spi.SessionStore;
import io.otedama.storage.chronicle.ChronicleSessionStore;
import io.otedama.storage.session.FileSessionStore;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;

/** Opens the session store that {@code sessionStore} selects. Thread-safe. */
public final class SessionStores {
    private static final String KEY = "sessionStore";
    private static final String COMPILER = "jdk.compiler";
    private static final Log LOG = Log.of(SessionStores.class);

    private SessionStores() {}

    /**
     * Opens a session store of the given type.
     *
     * @throws ConfigurationException as {@link #requireAvailable} does
     */
    public static SessionStore open(SessionStoreType type, Path data) {
        requireAvailable(type);
        return switch (type) {
            case FILE -> FileSessionStore.open(DataDirectory.SESSIONS.in(data));
            case CHRONICLE -> {
                openModulesForChronicle();
                yield ChronicleSessionStore.open(DataDirectory.SESSIONS_MAP.in(data));
            }
        };
    }

    /**
     * Checks that a store type can be used.
     *
     * @throws ConfigurationException if this installation lacks the libraries or the JDK that the store needs
     */
    public static void requireAvailable(SessionStoreType type) {
        if (type != SessionStoreType.CHRONICLE) {
            return;
        }
        OptionalLibrary.CHRONICLE.require(SessionStores.class, KEY);
        if (ModuleLayer.boot().findModule(COMPILER).isEmpty()) {
            throw new ConfigurationException(
                    KEY,
                    "is chronicle, which compiles classes at startup, but this Java runtime has no compiler",
                    "Run the pool on a JDK, or use sessionStore: file");
        }
    }

    /**
     * Has the effect of Chronicle Map's JVM flags. The runnable jar and the image may do this because they export
     * {@code jdk.internal.module}. Flags in their manifest and entry point would open these packages for every pool, and
     * would print a warning on a JRE.
     */
    private static void openModulesForChronicle() {
        try {
            Method open = Class.forName("jdk.internal.module.Modules")
                    .getMethod("addOpensToAllUnnamed", Module.class, String.class);
            for (String name : List.of("java.lang", "java.lang.reflect", "sun.nio.ch", "jdk.internal.ref")) {
                open.invoke(null, Object.class.getModule(), name);
            }
            open.invoke(null, ModuleLayer.boot().findModule(COMPILER).orElseThrow(), "com.sun.tools.javac.file");
        } catch (ReflectiveOperationException e) {
            // Expected in an embedding application, where the store reports any missing JVM flag.
            LOG.debug("Cannot open JDK packages for Chronicle Map: {}", e.toString());
        }
    }
}
