package io.otedama.pool.growth;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.pool.PoolMain;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.StopSignal;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.testkit.Tags;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplayProgressOutputTest {
    @Test
    @Tag(Tags.SLOW)
    void terminalOutputStartsBelowProgressBar(@TempDir Path data) {
        try (FileJournal journal = FileJournal.open(DataDirectory.JOURNAL.in(data), JournalConfig.defaults())) {
            new LargeJournal(journal, 10_000).write(6);
        }
        assertThat(terminalOutput(data, "payout status")).contains("%, record 65536 of ", "\npayment ");
        assertThat(terminalOutput(data, "ledger correct --from pool:fee --to pool:reserve --reason test"))
                .contains("%, record 65536 of ", "\naccount ");
    }

    private static String terminalOutput(Path data, String command) {
        ByteArrayOutputStream screen = new ByteArrayOutputStream();
        PrintStream both = new PrintStream(screen, true, StandardCharsets.UTF_8);
        String[] arguments = Stream.concat(Stream.of(command.split(" ")), Stream.of("--data", data.toString()))
                .toArray(String[]::new);
        new PoolMain(new CommandOutput(both, both, true), new StopSignal()).execute(arguments);
        return screen.toString(StandardCharsets.UTF_8);
    }
}
