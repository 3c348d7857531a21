package io.otedama.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.pool.console.ExitCode;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.test.ShiftedSha256d;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The runnable jar lacks the test kit, with whose proof of work anybody could claim any work. */
@Tag(Tags.SLOW)
class RunnableJarIT {
    private static final Path JAR = Path.of("target", "otedama-pool.jar");

    @Test
    void containsNoClassOfTheTestKit() throws IOException {
        String testKit = ShiftedSha256d.class.getPackageName().replace('.', '/') + "/";
        try (JarFile jar = new JarFile(JAR.toFile())) {
            assertThat(jar.stream().map(JarEntry::getName))
                    .anyMatch(name -> name.startsWith("io/otedama/pow/"))
                    .noneMatch(name -> name.startsWith(testKit));
        }
    }

    @Test
    void doesNotKnowTheTestKitsAlgorithm() throws Exception {
        try (ServerSocket pool = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                PoolProcess miner = PoolProcess.startJar(
                        JAR,
                        "mine",
                        "--pool",
                        "127.0.0.1:" + pool.getLocalPort(),
                        "--user",
                        "rig",
                        "--algorithm",
                        ShiftedSha256d.NAME)) {
            assertThat(miner.awaitExit()).isEqualTo(ExitCode.CONFIGURATION);
            assertThat(miner.err()).contains("unknown proof-of-work algorithm");
        }
    }
}
