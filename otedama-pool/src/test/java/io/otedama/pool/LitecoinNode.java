package io.otedama.pool;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.RequiredTag;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * One {@code litecoind -regtest}, or a related daemon, on loopback. It keeps its directory and ports across restarts.
 * Use it from one test thread.
 */
public final class LitecoinNode implements AutoCloseable {
    public static final String USER = "u";
    public static final String PASSWORD = "p";

    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
    private static final int STOP_TIMEOUT_S = 60;
    private static final String LOOPBACK = "127.0.0.1";

    private final Path executable;
    private final Path directory;
    private final List<String> options;
    private final int rpcPort;
    private final int peerPort;
    private final LitecoinRpc rpc;
    private Process process;

    /** @param options additional command-line options */
    LitecoinNode(Path executable, Path directory, List<String> options) throws IOException {
        this.executable = executable;
        this.options = List.copyOf(options);
        this.directory = Files.createDirectories(directory);
        rpcPort = FreePort.find();
        peerPort = FreePort.find();
        rpc = new LitecoinRpc(rpcUrl(), USER, PASSWORD);
    }

    /** Returns the daemon's RPC URL; {@link #USER} and {@link #PASSWORD} are its credentials. */
    public URI rpcUrl() {
        return URI.create("http://" + LOOPBACK + ":" + rpcPort + "/");
    }

    /** Returns the address to which other daemons connect. */
    String peerAddress() {
        return LOOPBACK + ":" + peerPort;
    }

    /** Starts the process; {@link #awaitReady()} waits until it responds. */
    void launch() throws IOException {
        RequiredTag.check(Tags.DAEMON);
        ProcessBuilder builder = new ProcessBuilder(command());
        // Debian's wrapper script creates a directory in HOME, which concurrent daemons must not share.
        builder.environment().put("HOME", directory.toString());
        builder.redirectErrorStream(true);
        builder.redirectOutput(ProcessBuilder.Redirect.appendTo(
                directory.resolve("console.log").toFile()));
        process = builder.start();
    }

    private List<String> command() {
        List<String> all = new ArrayList<>(List.of(
                executable.toString(),
                "-regtest",
                "-datadir=" + directory,
                "-maxtipage=2147483647",
                "-server",
                "-listen=1",
                "-bind=" + peerAddress(),
                "-rpcport=" + rpcPort,
                "-rpcbind=" + LOOPBACK,
                "-rpcallowip=" + LOOPBACK,
                "-rpcuser=" + USER,
                "-rpcpassword=" + PASSWORD,
                "-discover=0",
                "-dnsseed=0",
                "-listenonion=0",
                "-keypool=10", // A new wallet with 1,000 keys takes two seconds of CPU time.
                // Otherwise the daemon checks its whole index for consistency after each block.
                "-checkblockindex=0",
                "-checkmempool=0",
                "-fallbackfee=0.001"));
        all.addAll(options);
        return all;
    }

    void awaitReady() {
        await("RPC of " + this)
                .atMost(START_TIMEOUT)
                .pollInterval(Duration.ofMillis(100))
                .until(this::responds);
    }

    private boolean responds() throws IOException {
        if (!isRunning()) {
            throw new IllegalStateException(this + " ended: " + Files.readString(directory.resolve("console.log")));
        }
        try {
            return rpc.call("getblockcount").isInt();
        } catch (IOException | LitecoinRpc.RpcFailure e) {
            return false; // The daemon is not listening yet, or is still warming up.
        }
    }

    boolean isRunning() {
        return process != null && process.isAlive();
    }

    /** Stops the daemon and waits for it to exit, killing it on timeout. */
    void stop() {
        if (!isRunning()) {
            return;
        }
        try {
            rpc.call("stop");
        } catch (IOException | LitecoinRpc.RpcFailure e) {
            process.destroy();
        }
        if (!awaitExit()) {
            kill();
        }
    }

    /** Stops the daemon and replaces its data directory with a copy. */
    void replaceData(Path copy) throws IOException {
        stop();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
        PayingDirectory.copy(copy, directory);
    }

    /** Kills the daemon like {@code kill -9}, so that it cannot write anything. */
    void kill() {
        if (process != null) {
            process.destroyForcibly();
            if (!awaitExit()) {
                throw new IllegalStateException(this + " cannot be killed");
            }
        }
    }

    private boolean awaitExit() {
        try {
            return process.waitFor(STOP_TIMEOUT_S, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Calls an RPC method, wrapping I/O errors in an unchecked exception. */
    public JsonNode call(String method, Object... parameters) {
        try {
            return rpc.call(method, parameters);
        } catch (IOException e) {
            throw new UncheckedIOException(method + " at " + this, e);
        }
    }

    public JsonNode callWallet(String wallet, String method, Object... parameters) {
        try {
            return rpc.callWallet(wallet, method, parameters);
        } catch (IOException e) {
            throw new UncheckedIOException(method + " at " + this, e);
        }
    }

    public String tip() {
        return call("getbestblockhash").asText();
    }

    int height() {
        return call("getblockcount").asInt();
    }

    int peers() {
        return call("getconnectioncount").asInt();
    }

    @Override
    public void close() {
        stop();
    }

    @Override
    public String toString() {
        return executable.getFileName() + " " + directory.getFileName() + " (rpc " + rpcPort + ")";
    }
}
