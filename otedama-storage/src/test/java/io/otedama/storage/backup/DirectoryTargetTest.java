package io.otedama.storage.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.contract.BackupTargetContract;
import io.otedama.internal.WholeFile;
import io.otedama.spi.BackupTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class DirectoryTargetTest extends BackupTargetContract {
    @TempDir
    Path directory;

    @Override
    protected BackupTarget openEmpty() {
        return new DirectoryTarget(directory);
    }

    @Override
    protected BackupTarget openMissing() {
        return new DirectoryTarget(directory.resolve("unmounted"));
    }

    @Test
    void foreignEntriesAreNotEntered() throws IOException {
        BackupTarget target = openEmpty();
        target.put("claims/a", new byte[1]);
        Files.createFile(
                Files.createDirectory(directory.resolve("claims/@eaDir")).resolve("index"));
        Files.createFile(directory.resolve("claims/.DS_Store"));

        assertThat(target.list("claims/", 10)).containsExactly("claims/a");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void folderThatCannotBeReadIsNotEmpty() throws IOException {
        Files.createSymbolicLink(directory.resolve("log"), directory.resolve("log"));

        assertThatThrownBy(() -> openEmpty().list("log/", 1)).isInstanceOf(IOException.class);
    }

    /** Like some network shares, procfs responds with EINVAL. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void fileSystemNeedNotSupportFsyncOfDirectories() throws IOException {
        WholeFile.fsyncDirectory(Path.of("/proc"));
    }

    /** An upload that has missed its deadline may continue beside its retry. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void overlappingUploadsOfOneObjectStayWhole() {
        BackupTarget target = openEmpty();
        Runnable uploads = () -> assertThatCode(() -> {
                    for (int i = 0; i < 20; i++) {
                        target.put("log/a/1", new byte[100_000]);
                        assertThat(target.get("log/a/1").length).isEqualTo(100_000);
                    }
                })
                .doesNotThrowAnyException();

        CompletableFuture<Void> late = CompletableFuture.runAsync(uploads);
        uploads.run();
        late.join();
    }
}
