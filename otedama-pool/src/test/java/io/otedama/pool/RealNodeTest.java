package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

class RealNodeTest {
    @TempDir
    private Path directory;

    @Test
    void missingDaemonSkipsTheTestWithInstallInstructions() {
        assertThatThrownBy(() -> RealNode.requireOrSkip(Map.of("PATH", directory.toString())))
                .isInstanceOf(TestAbortedException.class)
                .hasMessageContaining("install litecoind (Debian: apt-get install litecoind) or set OTEDAMA_LITECOIND");
    }

    @Test
    void missingDaemonFailsInCi() {
        assertThatThrownBy(() -> RealNode.requireOrSkip(Map.of("PATH", directory.toString(), "CI", "true")))
                .isInstanceOf(AssertionFailedError.class)
                .hasMessageContaining("apt-get install litecoind");
    }

    @Test
    void invalidConfiguredDaemonPathFails() {
        Map<String, String> environment =
                Map.of(RealNode.VARIABLE, directory.resolve("absent").toString());
        assertThatThrownBy(() -> RealNode.requireOrSkip(environment))
                .isInstanceOf(AssertionFailedError.class)
                .hasMessageContaining("names no executable");
    }

    @Test
    void missingOrBrokenOptionalDaemonDoesNotFailTheBuild() throws Exception {
        Map<String, String> environment = Map.of(RealNode.FOLDER, directory.toString(), "CI", "true");
        assertThat(RealNode.find("dash", environment, directory)).isEmpty();
        assertThat(RealNode.find("litecoin", environment, directory)).isEmpty();

        Path daemon = Files.createDirectory(directory.resolve("dash-23.1.2")).resolve("dashd");
        Files.writeString(daemon, "#!/bin/sh\necho \"version GLIBC_2.99 not found\"; exit 1\n");
        assertThat(RealNode.find("dash", environment, directory))
                .as("no program")
                .isEmpty();
        assertThat(daemon.toFile().setExecutable(true)).isTrue();
        assertThat(RealNode.find("dash", environment, directory)).isEmpty();

        Files.writeString(daemon, "#!/bin/sh\necho Dash Core version v23.1.2\n");
        assertThat(RealNode.find("dash", environment, directory)).contains(daemon);
    }

    @Test
    void theDaemonIsFoundOnThePathOrByItsVariable() throws Exception {
        Path daemon = Files.createFile(directory.resolve("litecoind"));
        assertThat(daemon.toFile().setExecutable(true)).isTrue();
        String path = directory.resolve("absent") + File.pathSeparator + directory;
        assertThat(RealNode.requireOrSkip(Map.of("PATH", path))).isEqualTo(daemon);
        assertThat(RealNode.requireOrSkip(Map.of("PATH", "", RealNode.VARIABLE, daemon.toString())))
                .isEqualTo(daemon);
    }
}
