package io.otedama.monero.testkit;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.error.NodeException;
import io.otedama.monero.rpc.MoneroRpc;
import io.otedama.testkit.FreePort;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A real {@code monerod} on its own offline regtest chain, with RPC credentials. It survives a restart. */
public final class Monerod implements AutoCloseable {
    private static final String LOGIN = "pool:secret";

    private final Path directory;
    private final int difficulty;
    private final Map<String, String> environment;
    private final int rpcPort = FreePort.find();
    private final int peerPort = FreePort.find();
    private final MoneroRpc rpc = new MoneroRpc("nodes", url(), Duration.ofMinutes(5));
    private final Thread shutdownHook = new Thread(this::kill, "monerod-last-resort");
    private volatile Process process;

    /** Starts the daemon and waits until it responds. */
    public Monerod(Path directory, int difficulty, Map<String, String> environment) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.difficulty = difficulty;
        this.environment = environment;
        Runtime.getRuntime().addShutdownHook(shutdownHook); // First, because the daemon may start but never respond.
        start();
    }

    /** Starts the daemon again after {@link #kill}. */
    public void start() throws IOException {
        if (process != null && process.isAlive()) {
            throw new IllegalStateException("monerod is running already, and nothing would stop it");
        }
        ProcessBuilder builder = new ProcessBuilder(List.of(
                MoneroPrograms.require("monerod").toString(),
                "--regtest",
                "--keep-fakechain",
                "--offline",
                "--fixed-difficulty=" + difficulty,
                "--no-igd",
                "--no-zmq",
                "--disable-dns-checkpoints",
                "--check-updates=disabled",
                "--non-interactive",
                "--rpc-ssl=disabled",
                "--rpc-login=" + LOGIN,
                "--data-dir=" + directory,
                "--p2p-bind-ip=127.0.0.1",
                "--p2p-bind-port=" + peerPort,
                "--rpc-bind-ip=127.0.0.1",
                "--rpc-bind-port=" + rpcPort));
        builder.environment().putAll(environment);
        builder.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("console.log").toFile()));
        process = builder.start();
        await("monerod's RPC server")
                .atMost(Duration.ofMinutes(2))
                .failFast("monerod has exited; see " + directory, () -> !process.isAlive())
                .ignoreException(NodeException.class)
                .until(() -> call("get_info", Map.of()).path("synchronized").asBoolean());
    }

    /** Returns the RPC URL with credentials. */
    public URI url() {
        return URI.create("http://" + LOGIN + "@127.0.0.1:" + rpcPort);
    }

    public JsonNode call(String method, Object parameters) {
        return rpc.call(method, parameters);
    }

    /** Returns the height of the chain's tip. */
    public int height() {
        return call("get_info", Map.of()).path("height").asInt() - 1;
    }

    public void generate(int blocks, String address) {
        call("generateblocks", Map.of("amount_of_blocks", blocks, "wallet_address", address));
    }

    /** Returns the ids of the transactions in the mempool. */
    public List<String> mempool() {
        return rpc.post("get_transaction_pool_hashes", Map.of())
                .path("tx_hashes")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }

    /** Removes a transaction from the mempool, and returns what brings it back as a peer would. */
    public Runnable drop(String txid) {
        String hex = rpc.post("get_transactions", Map.of("txs_hashes", List.of(txid)))
                .requiredAt("/txs/0/as_hex")
                .asText();
        call("flush_txpool", Map.of("txids", List.of(txid)));
        return () -> rpc.post("send_raw_transaction", Map.of("tx_as_hex", hex, "do_sanity_checks", false));
    }

    public void popBlocks(int blocks) {
        rpc.post("pop_blocks", Map.of("nblocks", blocks));
    }

    /** Ends the process as {@code kill -9} does. */
    public void kill() {
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
    }

    @Override
    public void close() {
        kill();
        rpc.close();
        Runtime.getRuntime().removeShutdownHook(shutdownHook);
    }
}
