package io.otedama.pool.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.pool.settings.DataDirectory;
import io.otedama.spi.FundsRecord;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.storage.journal.NioDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataCopyTest {
    /** To open and close a lock file would release this process's lock on it. */
    @Test
    void demoChainIsCopiedWithoutItsLock(@TempDir Path data, @TempDir Path copy) throws IOException {
        try (FileJournal journal = FileJournal.open(DataDirectory.JOURNAL.in(data), JournalConfig.defaults())) {
            journal.append(FundsRecord.runCut(0));
            journal.flush();
        }
        Path chain = Files.createDirectory(DataDirectory.CHAIN.in(data));
        Files.writeString(chain.resolve("chain.log"), "blocks");
        Files.createFile(chain.resolve("chain.lock"));

        DataCopy made = DataCopy.make(new NioDisk(data), new NioDisk(copy), null, false, sequence -> {});

        assertThat(made.records()).isOne();
        assertThat(DataDirectory.CHAIN.in(copy).toFile().list()).containsExactly("chain.log");
    }
}
