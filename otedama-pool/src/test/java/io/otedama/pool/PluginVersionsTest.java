package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.error.ConfigurationException;
import io.otedama.pool.testkit.PluginJar;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PluginVersionsTest {
    @TempDir
    Path directory;

    @Test
    void duplicatePluginErrorListsBothJars() throws Exception {
        URL old = plugin("scheme-1.jar");
        try (URLClassLoader one = new URLClassLoader(new URL[] {old, old}, null);
                URLClassLoader two = new URLClassLoader(new URL[] {old, plugin("scheme-2.jar")}, null)) {
            assertThatCode(() -> PluginFolder.requireNoDuplicatePlugins(one)).doesNotThrowAnyException();
            assertThatThrownBy(() -> PluginFolder.requireNoDuplicatePlugins(two))
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessageContaining("/scheme-1.jar and in /")
                    .hasMessageContaining("/scheme-2.jar. Remove");
        }
    }

    @Test
    void reportsOnlyUnreadableJarsFromThePluginFolder() throws Exception {
        Path folder = Files.createDirectory(directory.resolve("plugins"));
        PluginJar.write(folder.resolve("whole.jar"));
        Files.writeString(folder.resolve("half.jar"), "no jar");
        Files.writeString(directory.resolve("other.jar"), "no jar");
        String classPath = String.join(
                File.pathSeparator,
                folder.resolve("whole.jar").toString(),
                folder.resolve("half.jar").toString(),
                directory.resolve("other.jar").toString(),
                "");

        assertThat(PluginFolder.unreadableJarWarnings(classPath))
                .singleElement()
                .asString()
                .contains("half.jar cannot be read and is skipped");
    }

    private URL plugin(String name) throws Exception {
        Path jar = directory.resolve(name);
        PluginJar.write(jar);
        return jar.toUri().toURL();
    }
}
