package io.otedama.pool.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.p2p.Federation;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.run.FederationStatusFile;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An open journal simulates a running pool. */
class FederationShowCommandTest {
    private static final String PREVIOUS_STATUS =
            "{\"key\":\"old\",\"listen\":null,\"members\":[{\"key\":\"b\",\"linked\":true,\"detail\":\"same block\"}]}";

    @TempDir
    Path data;

    private @Nullable FileJournal journal;

    @BeforeEach
    void start() throws IOException {
        journal = FileJournal.open(DataDirectory.JOURNAL.in(data), JournalConfig.defaults());
        Files.writeString(DataDirectory.FEDERATION_NOTES.in(data), PREVIOUS_STATUS);
    }

    @AfterEach
    void stop() {
        Objects.requireNonNull(journal).close();
    }

    private CommandRun show(String format) {
        return CommandRun.of("federation", "show", format, "--data", data.toString());
    }

    @Test
    void statusFromPreviousRunIsNotShownAsCurrent() {
        Federation federation = Federation.builder()
                .keyFile(DataDirectory.FEDERATION_KEY.in(data))
                .build();
        FederationStatusFile notes = new FederationStatusFile(federation, DataDirectory.FEDERATION_NOTES.in(data));

        CommandRun table = show("--log-level=info");
        assertThat(table.out()).containsExactly("key: " + notes.federation().key());
        assertThat(table.err()).contains("the pool is starting");
        assertThat(show("--json").out()).singleElement().asString().contains("\"starting\":true");
        stop();
        assertThat(show("--json").err()).contains("stopped before it finished starting");
    }

    @Test
    void poolWithoutFederationDoesNotShowEarlierFederation() {
        assertThat(show("--json").out()).containsExactly(PREVIOUS_STATUS);
        FederationStatusFile.delete(DataDirectory.FEDERATION_NOTES.in(data));
        CommandRun run = show("--json");
        assertThat(run.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(run.err()).contains("has no federation configured");
    }
}
