package io.otedama.pool.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.pool.console.ExitCode;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.testkit.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JournalCommandTest {
    @TempDir
    Path data;

    static CommandRun journal(String command, Path data, String... options) {
        List<String> args = new ArrayList<>(List.of("journal", command, "--data", data.toString()));
        args.addAll(Arrays.asList(options));
        return CommandRun.of(args.toArray(String[]::new));
    }

    @ParameterizedTest
    @ValueSource(strings = {"inspect", "tail"})
    void reportsMissingDirectory(String command) {
        CommandRun run = journal(command, data.resolve("none"));

        assertThat(run.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(run.out()).isEmpty();
        assertThat(run.err()).contains("--data: ", "none does not exist");
    }

    @ParameterizedTest
    @ValueSource(strings = {"inspect", "tail"})
    void doesNotCreateJournalInEmptyDirectory(String command) throws IOException {
        CommandRun run = journal(command, data);

        assertThat(run.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(run.err()).contains("there is no journal in " + data);
        assertThat(data).isEmptyDirectory();
    }

    @Test
    void inaccessibleDirectoryIsNotReportedAsEmpty() throws IOException {
        Files.createDirectory(DataDirectory.JOURNAL.in(data));
        Files.setPosixFilePermissions(data, Set.of());
        try {
            boolean isRoot = Files.isExecutable(data);
            assertThat(journal("inspect", data).err().contains(data + " is not accessible to user "))
                    .isEqualTo(!isRoot);
        } finally {
            Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwx------"));
        }
    }

    @Test
    void requiresChoosingOneOfSeveralDemoPools() throws IOException {
        Path first = DataDirectory.demoPool(data, 0);
        Files.createDirectories(DataDirectory.JOURNAL.in(first));
        assertThat(journal("inspect", data).err()).contains("several demo pools", "such as " + first);
        Path own = Files.createDirectories(DataDirectory.JOURNAL.in(data));
        assertThat(DataDirectory.existingJournal(data))
                .as("of a demo before them")
                .isEqualTo(own);
    }

    @ParameterizedTest
    @ValueSource(strings = {"inspect", "tail"})
    void directoryWithOnlyUnrelatedFilesIsUnreadable(String command) throws IOException {
        Path journal = Files.createDirectory(data.resolve("journal"));
        Files.writeString(journal.resolve("letter.txt"), "no journal");
        CommandRun run = journal(command, data);

        assertThat(run.exitCode()).isEqualTo(ExitCode.UNREADABLE);
        assertThat(run.out()).isEmpty();
        assertThat(run.err())
                .contains("there is no journal in", "specify the directory")
                .doesNotContain("\tat ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "inspect", "tail", "nonsense", "tail --data x --from none"})
    void invalidCommandLineIsConfigurationError(String args) {
        CommandRun run = CommandRun.of(("journal " + args).trim().split(" "));

        assertThat(run.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(run.err()).isNotBlank().doesNotContain("\tat ");
    }
}
