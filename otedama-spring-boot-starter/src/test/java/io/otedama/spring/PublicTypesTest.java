package io.otedama.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.util.ClassUtils;

/** The starter's package is promised as a whole, so it gains a public type only on purpose. */
class PublicTypesTest {
    private static final List<Class<?>> API =
            List.of(OtedamaAutoConfiguration.class, OtedamaCustomizer.class, PoolPart.class);

    @Test
    void everyPublicTypeIsListedOnPurpose() throws IOException {
        try (Stream<Path> files = Files.list(StarterClasses.DIRECTORY.resolve("io/otedama/spring"))) {
            List<Class<?>> accessible = files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".class"))
                    .<Class<?>>map(name ->
                            ClassUtils.resolveClassName("io.otedama.spring." + name.replace(".class", ""), null))
                    .filter(PublicTypesTest::isAccessible)
                    .toList();

            assertThat(accessible)
                    .as(
                            "A release promises every public type. Add a new one to this test if users need it; otherwise make it package-private")
                    .containsExactlyInAnyOrderElementsOf(API);
        }
    }

    private static boolean isAccessible(Class<?> type) {
        return (Modifier.isPublic(type.getModifiers()) || Modifier.isProtected(type.getModifiers()))
                && (type.getEnclosingClass() == null || isAccessible(type.getEnclosingClass()));
    }
}
