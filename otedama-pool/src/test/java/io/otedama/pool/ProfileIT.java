package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.testkit.Tags;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Profiles a running pool from another process. */
@Tag(Tags.PROCESS)
class ProfileIT {
    private static final String SECRET = "a-password-of-the-node";

    @TempDir
    Path directory;

    private List<String> profile(int exitCode, String... options) throws Exception {
        String[] args = new String[options.length + 1];
        args[0] = "profile";
        System.arraycopy(options, 0, args, 1, options.length);
        CommandRun run = CommandRun.of(args);
        assertThat(run.exitCode()).as(run.err()).isEqualTo(exitCode);
        return exitCode == ExitCode.OK ? run.out() : List.of(run.err());
    }

    @Test
    void profileShowsWhereARunningPoolSpendsItsTime() throws Exception {
        Path file = directory.resolve("pool.jfr");
        try (PoolProcess demo = PoolProcess.start(
                PoolMain.class,
                Map.of("OTEDAMA_RPC_PASSWORD", SECRET),
                "demo",
                "--listen",
                "127.0.0.1:0",
                "--http",
                "off",
                "--difficulty",
                "0.000001")) {
            demo.awaitErr("found block 1 "); // By then its miners have started.
            String pid = Long.toString(demo.pid());

            List<String> lines = profile(ExitCode.OK, "--seconds", "3", "--pid", pid, "--file", file.toString());

            assertThat(lines)
                    .anyMatch(line -> line.contains("time, by method"))
                    .anyMatch(line -> line.contains("time, by thread"))
                    .anyMatch(line -> line.startsWith("PipelineStage "));
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .isEqualTo("rw-------");
            assertSafeToShare(RecordingFile.readAllEvents(file));
            assertThat(profile(ExitCode.CONFIGURATION, "--pid", pid, "--file", file.toString()))
                    .allMatch(text -> text.contains("exists"));

            Path interrupted = directory.resolve("interrupted.jfr");
            CommandThread.start("profile", "--seconds", "3600", "--pid", pid, "--file", interrupted.toString())
                    .stopAndGetOutput();
            assertThat(interrupted).isNotEmptyFile();
        }
    }

    @Test
    void aPoolThatCannotBeAttachedToIsRecordedThroughItsDataDirectory() throws Exception {
        Path file = directory.resolve("pool.jfr");
        Path data = directory.resolve("data");
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build(), "user", SECRET);
                PoolProcess pool = PoolProcess.start(
                        PoolMain.class,
                        Map.of("JDK_JAVA_OPTIONS", "-XX:+DisableAttachMechanism", "OTEDAMA_NODES", node.url()),
                        "run",
                        "--payout=solo",
                        "--data=" + data,
                        "--listen=127.0.0.1:0",
                        "--http=off")) {
            pool.awaitPort();
            await().until(new ReloadFiles(data)::hasPool);

            profile(ExitCode.OK, "--seconds=1", "--data=" + data, "--file=" + file);

            assertThat(RecordingFile.readAllEvents(file))
                    .isNotEmpty()
                    .noneMatch(event -> event.toString().contains(SECRET));
            assertThat(data).isDirectoryNotContaining("glob:**/profile-*");
            pool.kill();
        }
        assertThat(profile(ExitCode.CONFIGURATION, "--data=" + data)).allMatch(text -> text.contains("no such pool"));
    }

    private static void assertSafeToShare(List<RecordedEvent> events) {
        assertThat(events)
                .as("rule 32: the environment of the pool has a password; nor has it addresses, of the daemons for"
                        + " example")
                .noneMatch(event -> event.toString().contains(SECRET))
                .noneMatch(event -> event.toString().contains("127.0.0.1:"));
        assertThat(events)
                .as("it ends by itself when the command is killed")
                .filteredOn(event -> event.getEventType().getName().equals("jdk.ActiveRecording"))
                .isNotEmpty()
                .allMatch(event -> event.getDuration("recordingDuration").equals(Duration.ofSeconds(33)));
    }

    @Test
    void invalidProfileRequestsAreReported() throws Exception {
        assertThat(profile(ExitCode.CONFIGURATION, "--seconds", "0")).allMatch(text -> text.contains("1 to 3600"));
        Path file = directory.resolve("none.jfr");
        assertThat(profile(ExitCode.FAILURE, "--pid", "999999999", "--file", file.toString()))
                .allMatch(text -> text.contains("attach to process 999999999"));
        assertThat(file).doesNotExist();
        assertThat(profile(ExitCode.CONFIGURATION, "--pid", "999999999", "--file", file + "/pool.jfr"))
                .allMatch(text -> text.contains("--file: ") && text.contains("cannot be written"));
    }
}
