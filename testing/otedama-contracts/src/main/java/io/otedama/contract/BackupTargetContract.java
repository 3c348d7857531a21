package io.otedama.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.spi.BackupTarget;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a continuous backup relies on. Extend this to test a {@link BackupTarget}. */
public abstract class BackupTargetContract {
    private static final byte[] CONTENT = {1, 2, 3};

    /** More than S3 returns in one response. */
    private static final int MANY = 1_050;

    private BackupTarget target;

    /** Creates the test; JUnit does so for each test method. */
    protected BackupTargetContract() {}

    /** Opens a target that exists and is empty. */
    protected abstract BackupTarget openEmpty() throws IOException;

    /** Opens a target whose directory or bucket does not exist. */
    protected abstract BackupTarget openMissing() throws IOException;

    @BeforeEach
    final void openTarget() throws IOException {
        target = openEmpty();
    }

    @AfterEach
    final void closeTarget() {
        target.close();
    }

    @Test
    final void storesReplacesAndDeletesObjects() throws IOException {
        byte[] largest = new byte[BackupTarget.MAX_OBJECT_BYTES];
        new Random(1).nextBytes(largest);

        target.put("log/a/1", largest);
        assertThat(target.get("log/a/1")).isEqualTo(largest);
        target.put("log/a/1", CONTENT);
        assertThat(target.get("log/a/1")).isEqualTo(CONTENT);
        target.delete("log/a/1");
        target.delete("log/a/1");

        assertThat(target.list("log/", 10)).isEmpty();
        assertThatThrownBy(() -> target.get("log/a/1")).isInstanceOf(NoSuchFileException.class);
    }

    @Test
    final void listsOneFolderInOrderUpToLimit() throws IOException {
        for (String name : List.of("log/b/2", "log/a/9", "logs/1", "log/b/10", "base/1")) {
            target.put(name, CONTENT);
        }

        assertThat(target.list("log/", 10)).containsExactly("log/a/9", "log/b/10", "log/b/2");
        assertThat(target.list("log/", 2)).containsExactly("log/a/9", "log/b/10");
        assertThat(target.list("log/b/", 1)).containsExactly("log/b/10");
        assertThat(target.list("claims/", 1)).isEmpty();
    }

    @Test
    final void listsMoreObjectsThanOnePageHolds() throws IOException {
        List<String> names =
                IntStream.range(0, MANY).mapToObj(i -> "chunks/" + (10_000 + i)).toList();
        for (String name : names) {
            target.put(name, CONTENT);
        }

        assertThat(target.list("chunks/", Integer.MAX_VALUE)).isEqualTo(names);
        assertThat(target.list("chunks/", MANY - 1)).isEqualTo(names.subList(0, MANY - 1));
    }

    @Test
    final void missingTargetFailsAndIsNeitherEmptyNorCreated() throws IOException {
        try (BackupTarget missing = openMissing()) {
            assertThatThrownBy(() -> missing.put("claims/1", CONTENT)).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> missing.list("claims/", 1)).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> missing.get("claims/1"))
                    .isInstanceOf(IOException.class)
                    .isNotInstanceOf(NoSuchFileException.class);
        }
    }
}
