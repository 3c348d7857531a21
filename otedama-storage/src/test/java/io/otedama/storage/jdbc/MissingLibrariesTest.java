package io.otedama.storage.jdbc;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.error.PoolException;
import io.otedama.storage.chronicle.ChronicleSessionStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store whose optional libraries are missing must report what it needs, so its class must load without them. */
class MissingLibrariesTest {
    private final ClassLoader loader = new WithoutLibraries();

    @TempDir
    Path directory;

    @Test
    void sqliteStoreNamesMissingDriver() throws Exception {
        assertOpenFailsWith(
                SqliteStore.class, "at", Path.class, directory.resolve("store.db"), "org.xerial:sqlite-jdbc");
    }

    @Test
    void postgresStoreNamesMissingDriver() throws Exception {
        assertOpenFailsWith(PostgresStore.class, "at", String.class, "postgres://db/pool", "org.postgresql:postgresql");
    }

    /** The error names either the JVM flags or the library, whichever is found missing first. */
    @Test
    void chronicleStoreSuggestsFileSessionStore() throws Exception {
        assertOpenFailsWith(
                ChronicleSessionStore.class, "open", Path.class, directory.resolve("map"), "use FileSessionStore");
    }

    private <T> void assertOpenFailsWith(Class<?> store, String factory, Class<T> type, T location, String remedy)
            throws Exception {
        Class<?> reloaded = loader.loadClass(store.getName());
        MethodHandle open =
                MethodHandles.publicLookup().findStatic(reloaded, factory, MethodType.methodType(reloaded, type));
        assertThatThrownBy(() -> open.invoke(location))
                .isInstanceOf(PoolException.class)
                .hasMessageContaining(remedy);
    }

    /** Reloads this module's classes and hides its optional libraries. */
    private static final class WithoutLibraries extends ClassLoader {
        WithoutLibraries() {
            super(MissingLibrariesTest.class.getClassLoader());
        }

        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (Stream.of("org.sqlite.", "org.postgresql.", "com.zaxxer.", "com.github.benmanes.", "net.openhft.")
                    .anyMatch(name::startsWith)) {
                throw new ClassNotFoundException(name);
            }
            if (!name.startsWith("io.otedama.storage.")) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? define(name) : loaded;
        }

        private Class<?> define(String name) {
            try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
                byte[] code = in.readAllBytes();
                return defineClass(name, code, 0, code.length);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
