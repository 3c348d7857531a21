package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.pool.testkit.PoolProcess;
import io.otedama.testkit.FreePort;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The page "From nothing to the first payout", typed into a shell line by line, with real daemons. */
@Timeout(600)
class FirstPayoutIT {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```bash\\n(.*?)^```$");
    private static final Pattern BALANCE = Pattern.compile("(?m)^\\d+\\.\\d{8}$");

    @TempDir
    Path directory;

    @Test
    void theMinerIsPaid() throws Exception {
        Path daemon = RealNode.requireOrSkip();
        String page = SourceTree.read(SourceTree.ofRepository().root().resolve("docs/first-payout.md"));
        Path script = Files.writeString(directory.resolve("script"), onFreePorts(commands(page)));
        Path log = directory.resolve("log");
        ProcessBuilder shell = new ProcessBuilder("bash", "-euxo", "pipefail", script.toString())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        shell.environment().merge("PATH", daemon.resolveSibling("").toString(), (old, more) -> more + ":" + old);
        installStartScript();
        Process typed = shell.start();
        try {
            assertThat(typed.waitFor(8, TimeUnit.MINUTES))
                    .as(Files.readString(log))
                    .isTrue();
            String said = Files.readString(log);
            assertThat(typed.exitValue()).as(said).isZero();
            assertThat(BALANCE.matcher(said).results())
                    .as(said)
                    .extracting((MatchResult balance) -> new BigDecimal(balance.group()))
                    .last()
                    .satisfies(balance -> assertThat(balance).isPositive());
            assertThat(said)
                    .as("the guide leaves nothing in the reserve")
                    .containsPattern("pool:reserve( +0\\.00000000){3}");
            String pool = Files.readString(directory.resolve("pool.log"));
            assertThat(heights(pool, "block (\\d+) is MATURE")).containsAll(heights(pool, "block (\\d+) is IN_CHAIN"));
        } finally {
            ProcessHandle.allProcesses()
                    .filter(process -> process.info().commandLine().orElse("").contains(directory.toString()))
                    .toList()
                    .forEach(FirstPayoutIT::end);
        }
    }

    private static List<String> heights(String log, String line) {
        return Pattern.compile(line)
                .matcher(log)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    private static String commands(String page) {
        return BLOCK.matcher(page).results().map(block -> block.group(1)).collect(Collectors.joining());
    }

    private static String onFreePorts(String script) {
        String pool = "127.0.0.1:" + FreePort.find();
        // 1,000 keys take seconds, and so does its search for mistakes of its own after each block
        String quick = "litecoind -keypool=10 -checkblockindex=0 -checkmempool=0 -regtest";
        String free = script.replace("litecoind -regtest", quick)
                .replace(" run --node", " run --http off --listen " + pool + " --node")
                .replace(" mine --user", " mine --pool " + pool + " --user");
        for (String port : new String[] {"19443", "19444", "19453"}) {
            free = free.replace(port, Integer.toString(FreePort.find()));
        }
        return free;
    }

    /** Stands in for the start script, which is packaged after this module: it runs the tested classes. */
    private void installStartScript() throws IOException {
        Path script = Files.createDirectories(directory.resolve("examples/target/otedama/bin"))
                .resolve("otedama");
        Files.writeString(
                script,
                "#!/bin/sh\nexec '" + String.join("' '", PoolProcess.java()) + "' " + PoolMain.class.getName()
                        + " \"$@\"\n");
        assertThat(script.toFile().setExecutable(true)).isTrue();
    }

    /** Waits for it, too: a daemon writes to its directory to the end. */
    private static void end(ProcessHandle process) {
        process.destroyForcibly();
        process.onExit().join();
    }
}
