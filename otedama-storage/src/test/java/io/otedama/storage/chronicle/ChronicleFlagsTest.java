package io.otedama.storage.chronicle;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.testkit.QuickJvm;
import io.otedama.testkit.Tags;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Tags.PROCESS)
class ChronicleFlagsTest {
    @Test
    void openFailsAndNamesEveryMissingJvmFlag(@TempDir Path directory) throws Exception {
        Process process = new ProcessBuilder(QuickJvm.onTestClassPath(
                        OpeningProcess.class.getName(),
                        directory.resolve("sessions.map").toString()))
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).isNotZero();
        assertThat(output)
                .contains(
                        "--add-opens=java.base/java.lang=ALL-UNNAMED",
                        "--add-opens=java.base/java.lang.reflect=ALL-UNNAMED",
                        "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
                        "--add-exports=java.base/jdk.internal.ref=ALL-UNNAMED",
                        "--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED");
        assertThat(directory).isEmptyDirectory(); // The flags are checked before any file is created.
    }

    static final class OpeningProcess {
        private OpeningProcess() {}

        public static void main(String[] arguments) {
            ChronicleSessionStore.open(Path.of(arguments[0])).close();
        }
    }
}
