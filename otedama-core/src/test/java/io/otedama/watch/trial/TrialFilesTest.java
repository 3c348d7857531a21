package io.otedama.watch.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrialFilesTest {
    private final List<Throwable> errors = new ArrayList<>();

    @TempDir
    Path directory;

    @Test
    void aWriteThatTheShutdownInterruptsIsNoError() {
        Thread.currentThread().interrupt();
        try {
            markAccepted(directory);
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }

        assertThat(errors).isEmpty();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aDiskErrorIsReported() throws IOException {
        markAccepted(Files.createFile(directory.resolve("file")));

        assertThat(errors).singleElement().isInstanceOf(IOException.class);
    }

    private void markAccepted(Path blocks) {
        new TrialFiles(blocks, new TrialFiles.Tried(null, null), (where, error, isFatal) -> errors.add(error))
                .markAccepted();
    }
}
