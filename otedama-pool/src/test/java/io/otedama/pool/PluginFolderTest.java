package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.internal.SafeClose;
import io.otedama.pool.testkit.PluginJar;
import java.io.File;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PluginFolderTest {
    private static final String CLASS_PATH = "java.class.path";

    @Test
    void childProcessesInheritPluginsOnTheClassPath(@TempDir Path plugins) throws Exception {
        Path jar = plugins.resolve("scheme.jar");
        PluginJar.write(jar);
        String before = System.getProperty(CLASS_PATH);
        try {
            PluginFolder.addJars(plugins, SafeClose::close);
            assertThat(System.getProperty(CLASS_PATH)).isEqualTo(before + File.pathSeparator + jar);
        } finally {
            System.setProperty(CLASS_PATH, before);
        }
    }
}
