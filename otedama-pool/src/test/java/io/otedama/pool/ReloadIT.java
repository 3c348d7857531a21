package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.internal.Directories;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.testkit.ApiClient;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** A reload leaves a running pool whatever fails, and its result reaches the operator. */
@EnabledOnOs(OS.LINUX)
@Tag(Tags.PROCESS)
class ReloadIT extends HandoverTest {
    private static final String SERVE =
            SourceTree.ofRepository().root().resolve("examples/packaging/serve").toString();
    private static final String HEALTHY = "\"troubles\":[]";

    private final int httpPort = FreePort.find();
    private final String http = "--http=127.0.0.1:" + httpPort;

    @Test
    void oldPoolResumesIfTheNewOneFailsAfterTheHandover() throws Exception {
        writeSettings();
        PoolProcess old = start(http);
        old.awaitErr("Payouts:");

        failAfterHandover(old);

        awaitHealth("RELOAD_FAILED");
        assertThat(response(connect())).contains("mining.notify");
        old.terminate();
        assertThat(old.awaitExit()).as(old.err()).isZero();
    }

    @Test
    @Tag(Tags.LONG)
    void oldPoolResumesIfTheNewOneIsKilled() throws Exception {
        writeSettings();
        PoolProcess old = start(http);
        old.awaitErr("Payouts:");
        signal("STOP", old);
        PoolProcess next = start("--replace");
        await().atMost(TIMEOUT)
                .until(() -> Files.exists(directory.resolve("data/reload-handover-" + old.pid() + ".lock")));
        signal("STOP", next);
        signal("CONT", old);
        old.awaitErr("Waiting for the new pool");

        next.kill();

        awaitHealth("RELOAD_FAILED");
        start(http, "--replace");
        assertThat(old.awaitExit()).as(old.err()).isZero();
        awaitHealth(HEALTHY);
    }

    @Test
    @Tag(Tags.LONG)
    void clusterFollowerResumesAndReportsItsSettings() throws Exception {
        String leader = "a@127.0.0.1:" + FreePort.find();
        String cluster = "replica: {name: %s, members: [" + leader + ", b@127.0.0.1:" + FreePort.find() + "]}";
        String leaderData = "--data=" + directory.resolve("leader");
        String witnessData = "--data=" + directory.resolve("witness");
        String key = CommandRun.of("replica", "found", leaderData).out().get(0).replaceFirst(".*[ =]", "");
        for (String data : List.of("--data=" + directory.resolve("data"), witnessData)) {
            CommandRun join = CommandRun.of("replica", "join", data, key);
            assertThat(join.exitCode()).as(join.err()).isZero();
        }
        writeSettings(cluster.formatted("a"));
        start(leaderData, "--listen=127.0.0.1:0").awaitPort();
        // Without a third vote, suspending the follower would cost the leader its quorum, and the follower could be
        // elected.
        try (CommandThread witness = CommandThread.start(
                "replica", "witness", "w@127.0.0.1:" + FreePort.find(), witnessData, "--ask", leader)) {
            witness.awaitLine("replica: w votes");
            writeSettings(cluster.formatted("b"));
            PoolProcess follower = start(http);
            follower.awaitErr("ready to take over");

            failAfterHandover(follower);

            awaitHealth("RELOAD_FAILED");
            writeSettings(cluster.formatted("b"), "payuot: solo");
            awaitHealth("SETTINGS_INVALID");
            assertThat(follower.out()).contains("replica: b follows").doesNotContain("replica: b leads");
        }
    }

    /** The service is not restarted after the exit code for invalid settings, but those on disk are not the old pool's. */
    @Test
    @Tag(Tags.LONG)
    void oldPoolThatCannotResumeLetsTheServiceRestart() throws Exception {
        Path firmware = Files.createFile(directory.resolve("firmware.txt"));
        writeSettings("firmware: '" + firmware + "'");
        PoolProcess old = start(http);
        old.awaitErr("Payouts:");
        writeSettings();
        Files.delete(firmware);

        failAfterHandover(old);

        assertThat(old.awaitExit()).as(old.err()).isEqualTo(ExitCode.FAILURE);
        assertThat(old.err()).contains("Cannot resume", firmware.toString());
    }

    /** Takes the new pool's HTTP port after its checks have passed. */
    private void failAfterHandover(PoolProcess old) throws Exception {
        int newPort = FreePort.find();
        signal("STOP", old);
        PoolProcess next = start("--replace", "--http=127.0.0.1:" + newPort);
        next.awaitErr("stopping process");
        closeAfterTest(new ServerSocket(newPort, 1, InetAddress.getLoopbackAddress()));
        signal("CONT", old);
        assertThat(next.awaitExit()).as(next.err()).isNotZero();
    }

    @Test
    void settingsAreReadWhileTheLockIsHeld() throws Exception {
        writeSettings("payout: pplns");
        Path data = directory.resolve("data");
        Files.createDirectories(DataDirectory.JOURNAL.in(data));
        PoolProcess next;
        try (FileChannel lock = FileChannel.open(
                DataDirectory.REPLACEMENT_LOCK.in(data), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            var unused = lock.lock();
            next = start("--replace");
            next.awaitErr("waiting to replace that one");
            writeSettings("payout: solo");
        }

        next.awaitErr("Payouts:");
        assertThat(next.err()).contains("Payout scheme: SOLO");
    }

    @Test
    void serviceReportsInvalidSettingsAndTheResultOfEachReload() throws Throwable {
        withService(service -> {
            writeSettings("payuot: solo");
            awaitHealth("SETTINGS_INVALID");
            assertReload(service, 1);

            writeSettings();
            awaitHealth(HEALTHY);
            assertReload(service, 0);
            assertThat(response(connect())).contains("mining.notify");
        });
    }

    @Test
    @Tag(Tags.LONG)
    void serviceReportsAnUpgradeWhoseProgramDoesNotRun() throws Throwable {
        withService(service -> {
            String working = Files.readString(program());
            Files.writeString(program(), "exit 1");
            signal("HUP", service);
            awaitHealth("RELOAD_FAILED");
            assertReload(service, 1);

            Files.writeString(program(), working);
            signal("HUP", service);
            awaitHealth(HEALTHY);
        });
    }

    /** An upgrade of the package fails if its reload does. */
    @Test
    void serviceReloadsDuringASyncUnlessItsPoolHasWork() throws Throwable {
        InitialDownload.begin(node);
        writeSettings();
        withService("Waiting for the node to synchronise", service -> {
            assertReload(service, 0);

            node.clearFaults();
            service.awaitErr("Payouts:");
            RegtestServer syncing = closeAfterTest(RegtestServer.start(node.chain()));
            InitialDownload.begin(syncing);
            Path file = Path.of(settings());
            Files.writeString(file, Files.readString(file).replace(node.url(), syncing.url()));
            assertReload(service, 1);
            assertThat(response(connect())).contains("mining.notify");
        });
    }

    @Test
    void serviceStartsNoSecondPoolInAnotherDirectory() throws Throwable {
        withService(service -> {
            Path file = Path.of(settings());
            String moved = Files.readString(file).replace("data'", "moved'").replace(":" + port, ":0");
            Files.writeString(file, moved);
            Files.writeString(program(), Files.readString(program()).replace(http, "--http=off"));

            assertReload(service, 1);

            awaitHealth("RELOAD_FAILED");
            assertThat(service.err()).contains("the service's pool is running in");
            assertThat(directory.resolve("moved")).doesNotExist();
        });
    }

    @Test
    void replacementRejectsACopyOfTheDirectoryUntilItsPoolHasStopped() throws Exception {
        writeSettings();
        PoolProcess old = start();
        old.awaitErr("Payouts:");
        Path copy = Files.createDirectory(directory.resolve("copy"));
        for (Path lock : Directories.list(directory.resolve("data"), "*.lock")) {
            Files.copy(lock, copy.resolve(lock.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
        }
        String[] options = {"--replace", "--data=" + copy, "--listen=127.0.0.1:0"};

        PoolProcess second = start(options);

        await().atMost(TIMEOUT)
                .until(() ->
                        second.err().contains("is a copy of") || !second.out().isEmpty());
        assertThat(second.out()).isEmpty();
        assertThat(second.awaitExit()).isEqualTo(ExitCode.CONFIGURATION);
        old.kill();
        assertThat(start(options).awaitPort()).isPositive();
    }

    private Path program() {
        return directory.resolve("otedama");
    }

    private void withService(ThrowingConsumer<PoolProcess> test) throws Throwable {
        writeSettings();
        withService("Payouts:", test);
    }

    private void withService(String startedMessage, ThrowingConsumer<PoolProcess> test) throws Throwable {
        Files.writeString(
                program(),
                "exec '%s' %s run --replace --config '%s' %s"
                        .formatted(String.join("' '", PoolProcess.java()), PoolMain.class.getName(), settings(), http));
        PoolProcess service = closeAfterTest(PoolProcess.startProgram(List.of(
                "env", "--default-signal=HUP", "sh", SERVE, "sh", program().toString())));
        try {
            service.awaitErr(startedMessage);
            test.accept(service);
            service.terminate();
            assertThat(service.awaitExit()).as(service.err()).isZero();
        } finally {
            ProcessHandle.of(service.pid())
                    .ifPresent(left -> left.descendants().forEach(ProcessHandle::destroyForcibly));
        }
    }

    private void assertReload(PoolProcess service, int exitCode) throws Exception {
        PoolProcess reload =
                closeAfterTest(PoolProcess.startProgram(List.of("sh", SERVE, "--reload", "" + service.pid())));
        assertThat(reload.awaitExit()).as(reload.err() + service.err()).isEqualTo(exitCode);
    }

    private void awaitHealth(String text) {
        await().atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> assertThat(new ApiClient(httpPort)
                                .request("GET", "/health/ready", "", "")
                                .body())
                        .contains(text));
    }
}
