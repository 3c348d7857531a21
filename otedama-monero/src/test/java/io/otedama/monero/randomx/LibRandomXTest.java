package io.otedama.monero.randomx;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.error.ConfigurationException;
import io.otedama.testkit.QuickJvm;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Runs in a separate JVM, because JNA is initialised only once. */
class LibRandomXTest {
    /** Tries twice, because the second attempt fails with a different error than the first. */
    public static void main(String[] args) {
        for (int attempt = 0; attempt < 2; attempt++) {
            try {
                LibRandomX.load("randomx");
            } catch (ConfigurationException e) {
                System.out.println(e.problems().get(0).remedy());
            }
        }
    }

    @Test
    void jnaUnpackFailureSuggestsTmpdirInsteadOfInstallingRandomX() throws Exception {
        Process jvm = new ProcessBuilder(QuickJvm.onTestClassPath(
                        "-Djna.nounpack=true", "-Djna.nosys=true", LibRandomXTest.class.getName()))
                .redirectErrorStream(true)
                .start();

        String output = new String(jvm.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(jvm.waitFor()).as(output).isZero();
        assertThat(output.lines().filter(line -> line.contains("-Djna.tmpdir=")))
                .as(output)
                .hasSize(2);
    }
}
