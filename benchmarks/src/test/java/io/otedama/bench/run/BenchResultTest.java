package io.otedama.bench.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BenchResultTest {
    @TempDir
    private Path directory;

    private int git(String... arguments) throws InterruptedException {
        String[] command = new String[arguments.length + 5];
        System.arraycopy(new String[] {"git", "-c", "user.name=a", "-c", "user.email=a@example.org"}, 0, command, 0, 5);
        System.arraycopy(arguments, 0, command, 5, arguments.length);
        try {
            return new ProcessBuilder(command)
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .waitFor();
        } catch (IOException e) {
            return -1; // Git is not installed.
        }
    }

    @Test
    void recordsCommitOfRepositoryIfPresent() throws Exception {
        int repository = git("init");
        assertThat(BenchResult.commitOf(directory)).isEmpty();
        if (repository != 0) {
            return;
        }
        assertThat(git("commit", "--allow-empty", "--no-gpg-sign", "-m", "first"))
                .isZero();
        assertThat(BenchResult.commitOf(directory)).matches("[0-9a-f]{40,64}");
    }

    @Test
    void failureIsReportedAlongsideMeasurements() {
        BenchResult result = new BenchResult("x").number("a", 1);
        assertThat(result.toJson().has("failed")).isFalse();
        result.markFailed(new IllegalStateException("the server has gone"));
        assertThat(result.toJson().path("failed").asText()).isEqualTo("the server has gone");
        assertThat(result.toJson().at("/numbers/a").asInt()).isOne();
    }
}
