package io.otedama.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** A booted Debian without a network. Commands run as an operator with sudo, in a home directory that nobody else may enter. */
final class DebianHost implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final Path NO_INPUT = Path.of("/dev/null");

    private final Process container;
    private long init;

    record Result(int exitCode, String output) {}

    DebianHost(Path directory) throws IOException {
        container = new ProcessBuilder(
                        "../.ci/boot-debian", directory.resolve("root").toString())
                .redirectOutput(directory.resolve("console.log").toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    void awaitBoot() throws Exception {
        init = await().atMost(Duration.ofMinutes(30)) // The first boot builds the image.
                .failFast(
                        "The container has ended; it needs root, debootstrap and systemd-container",
                        () -> !container.isAlive())
                .until(this::findInit, Optional::isPresent)
                .orElseThrow()
                .pid();
        await().atMost(PATIENCE)
                .until(() -> asRoot(NO_INPUT, "systemctl is-active multi-user.target", "")
                                .exitCode()
                        == 0);
        succeeded(asRoot(NO_INPUT, """
                useradd --create-home ann
                chmod 700 ~ann
                echo 'ann ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/ann
                """, ""));
        assertThat(run("ls /sys/class/net")).isEqualTo("lo");
    }

    private Optional<ProcessHandle> findInit() {
        return container
                .children()
                .filter(process -> runs(process, "/systemd-nspawn"))
                .flatMap(ProcessHandle::children)
                .filter(process -> runs(process, "/systemd"))
                .findFirst();
    }

    private static boolean runs(ProcessHandle process, String program) {
        return process.info().command().orElse("").endsWith(program);
    }

    void copy(Path file, String target) throws Exception {
        succeeded(asRoot(file, "mkdir -p \"${0%/*}\"; cat >\"$0\"", target));
    }

    /** Runs a script that must succeed, and returns its output. */
    String run(String script) throws Exception {
        return succeeded(attempt(script));
    }

    Result attempt(String script) throws Exception {
        return asRoot(NO_INPUT, "cd ~ann; runuser -u ann -- sh -ec \"$0\"", script);
    }

    /** Repeats a script until it succeeds. */
    void eventually(String script) {
        await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> run(script));
    }

    private String succeeded(Result result) throws Exception {
        if (result.exitCode() != 0) {
            throw new AssertionError(result + "\n"
                    + asRoot(NO_INPUT, "journalctl -o cat -n 20 -u 'otedama*'", "")
                            .output());
        }
        return result.output();
    }

    private Result asRoot(Path input, String script, String argument) throws Exception {
        Process shell = new ProcessBuilder(
                        "nsenter",
                        "--all",
                        "--target=" + init,
                        "/usr/bin/env",
                        "-i",
                        "PATH=/usr/sbin:/usr/bin",
                        "timeout",
                        String.valueOf(PATIENCE.toSeconds()),
                        "sh",
                        "-ec",
                        script,
                        argument)
                .redirectInput(input.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(shell.waitFor(), output.strip());
    }

    @Override
    public void close() throws IOException {
        container.getOutputStream().close();
        container.onExit().join();
    }
}
