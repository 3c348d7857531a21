package io.otedama.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.internal.MinimumVersion;
import java.net.URL;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shade's {@code minimizeJar} removes the classes that nothing refers to, so their absence proves no old version. */
class MinimizedJarTest {
    @ParameterizedTest
    @CsvSource({"DISRUPTOR, ThreadHints.class", "RESILIENCE4J, IntervalBiFunction.class"})
    void currentLibraryWithoutAnUnusedClassIsAccepted(MinimumVersion library, String unused) {
        URL application = MinimizedJarTest.class.getResource("MinimizedJarTest.class");
        ClassLoader minimized = new ClassLoader(MinimizedJarTest.class.getClassLoader()) {
            @Override
            public @Nullable URL getResource(String name) {
                return name.endsWith(unused) || super.getResource(name) == null ? null : application;
            }
        };

        assertThat(library.problem(minimized)).isEmpty();
    }
}
