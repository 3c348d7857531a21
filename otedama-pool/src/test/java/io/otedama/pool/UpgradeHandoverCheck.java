package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.pool.testkit.PoolProcess;
import io.otedama.testkit.Tags;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Replaces a running pool of an earlier release, whose runnable jar the property {@code released.jar} names. */
@Tag(Tags.MANUAL)
@EnabledOnOs(OS.LINUX)
class UpgradeHandoverCheck extends HandoverTest {
    @Test
    void noMinerIsRefused() throws Exception {
        Path jar = Path.of(System.getProperty("released.jar", ""));
        assertThat(jar).as("-Dreleased.jar").isRegularFile();
        writeSettings("size: standard");

        assertNoMinerIsRefusedWhileReplacing(closeAfterTest(PoolProcess.startJar(jar, "run", "--config", settings())));
    }
}
