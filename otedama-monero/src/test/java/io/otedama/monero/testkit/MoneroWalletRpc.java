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
import java.util.HashMap;
import java.util.Map;

/** A real {@code monero-wallet-rpc} with one new wallet and RPC credentials. Its files survive a restart. */
public final class MoneroWalletRpc implements AutoCloseable {
    private static final String LOGIN = "payer:secret";

    private final Path directory;
    private final URI daemon;
    private final int port = FreePort.find();
    private final MoneroRpc rpc = new MoneroRpc("wallet", url(), Duration.ofMinutes(5));
    private final Thread shutdownHook = new Thread(this::kill, "monero-wallet-last-resort");
    private volatile Process process;
    private String file = "wallet";
    private int ringDatabase;

    /** Starts the program and creates the wallet. */
    public MoneroWalletRpc(Path directory, Monerod daemon) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.daemon = daemon.url();
        Runtime.getRuntime().addShutdownHook(shutdownHook); // First, because the program may start but never respond.
        launch();
        call("create_wallet", Map.of("filename", file, "password", "", "language", "English"));
        call("refresh", Map.of());
        call("store", Map.of());
    }

    /** Starts the program again after {@link #kill}, with what the wallet has stored. */
    public void start() throws IOException {
        launch();
        call("open_wallet", Map.of("filename", file, "password", ""));
    }

    /** Stores the wallet and restarts it with an empty ring database. */
    public void restartWithoutRings() throws IOException {
        call("store", Map.of());
        kill();
        ringDatabase++;
        start();
    }

    /** Replaces the wallet with one that has only its seed, and scans the chain. */
    public void restoreFromSeed() {
        String seed =
                call("query_key", Map.of("key_type", "mnemonic")).path("key").asText();
        file += "-restored";
        call("restore_deterministic_wallet", Map.of("filename", file, "password", "", "seed", seed));
        call("refresh", Map.of());
    }

    private void launch() throws IOException {
        if (process != null && process.isAlive()) {
            throw new IllegalStateException("monero-wallet-rpc is running already, and nothing would stop it");
        }
        process = new ProcessBuilder(
                        MoneroPrograms.require("monero-wallet-rpc").toString(),
                        "--wallet-dir=" + directory,
                        "--shared-ringdb-dir=" + directory.resolve("rings" + ringDatabase),
                        "--log-file=" + directory.resolve("wallet.log"),
                        "--no-dns",
                        "--non-interactive",
                        "--daemon-address=127.0.0.1:" + daemon.getPort(),
                        "--daemon-login=" + daemon.getUserInfo(),
                        "--daemon-ssl=disabled",
                        "--trusted-daemon",
                        "--rpc-ssl=disabled",
                        "--rpc-login=" + LOGIN,
                        "--rpc-bind-ip=127.0.0.1",
                        "--rpc-bind-port=" + port)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("console.log").toFile()))
                .start();
        await("monero-wallet-rpc")
                .atMost(Duration.ofMinutes(2))
                .failFast("monero-wallet-rpc has exited; see " + directory, () -> !process.isAlive())
                .ignoreException(NodeException.class)
                .until(() -> call("get_version", Map.of()).has("version"));
    }

    /** Returns the RPC URL with credentials. */
    public URI url() {
        return URI.create("http://" + LOGIN + "@127.0.0.1:" + port);
    }

    public JsonNode call(String method, Object parameters) {
        return rpc.call(method, parameters);
    }

    public String address() {
        return call("get_address", Map.of()).path("address").asText();
    }

    public String newSubaddress() {
        return call("create_address", Map.of()).path("address").asText();
    }

    public String newIntegratedAddress() {
        return call("make_integrated_address", Map.of())
                .path("integrated_address")
                .asText();
    }

    /** Returns the base units that mined transactions have paid to one of this wallet's addresses, of any kind. */
    public long received(String address) {
        return receipts(address).values().stream().mapToLong(Long::longValue).sum();
    }

    /** Like {@link #received}, by transaction id. */
    public Map<String, Long> receipts(String address) {
        String paymentId = "0".repeat(16);
        String plain = address;
        if (address.length() > address().length()) {
            JsonNode parts = call("split_integrated_address", Map.of("integrated_address", address));
            paymentId = parts.path("payment_id").asText();
            plain = parts.path("standard_address").asText();
        }
        await().ignoreExceptionsInstanceOf(NodeException.class) // The first call after a daemon restart fails.
                .until(() -> call("refresh", Map.of()).has("blocks_fetched"));
        Map<String, Long> receipts = new HashMap<>();
        for (JsonNode transfer : call("get_transfers", Map.of("in", true)).path("in")) {
            if (transfer.path("address").asText().equals(plain)
                    && transfer.path("payment_id").asText().equals(paymentId)) {
                receipts.merge(
                        transfer.path("txid").asText(), transfer.path("amount").asLong(), Long::sum);
            }
        }
        return receipts;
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
