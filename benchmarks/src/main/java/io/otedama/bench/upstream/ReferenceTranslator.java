package io.otedama.bench.upstream;

import io.otedama.bench.run.ScratchDirectory;
import io.otedama.bench.run.Waits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The Stratum V2 reference translator ({@code translator_sv2}) on loopback. It aggregates all miners in one channel, as
 * Otedama does. Its vardiff, monitoring and per-share log lines are off.
 */
final class ReferenceTranslator implements Proxy {
    private final ScratchDirectory directory = new ScratchDirectory(null);
    private final Path log = directory.path().resolve("translator.log");
    private final InetSocketAddress address = freeAddress();
    private final Process process;

    /** Starts the process and returns at once. */
    ReferenceTranslator(Path program, TimingUpstream upstream) throws IOException {
        String settings = """
                downstream_address = "127.0.0.1"
                downstream_port = %d
                max_supported_version = 2
                min_supported_version = 2
                downstream_extranonce2_size = 4
                aggregate_channels = true

                [downstream_difficulty_config]
                min_individual_miner_hashrate = 1.0
                shares_per_minute = 60.0
                enable_vardiff = false
                job_keepalive_interval_secs = 60

                [[upstreams]]
                address = "127.0.0.1"
                port = %d
                authority_pubkey = "%s"
                user_identity = "bench"
                """.formatted(address.getPort(), upstream.port(), upstream.key());
        Path file = Files.writeString(directory.path().resolve("translator.toml"), settings);
        ProcessBuilder command = new ProcessBuilder(program.toString(), "--config", file.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        command.environment().put("RUST_LOG", "warn");
        process = command.start();
    }

    /** Finds a free port in advance, because the translator cannot report one that the system has chosen. */
    private static InetSocketAddress freeAddress() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            return (InetSocketAddress) socket.getLocalSocketAddress();
        }
    }

    @Override
    public InetSocketAddress address() {
        if (!Waits.await(() -> !process.isAlive() || isListening(), TIMEOUT_SECONDS) || !process.isAlive()) {
            throw new IllegalStateException("the translator did not start: " + logText());
        }
        return address;
    }

    private boolean isListening() {
        try (Socket probe = new Socket(address.getAddress(), address.getPort())) {
            return probe.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    private String logText() {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            return "its log cannot be read: " + e;
        }
    }

    @Override
    public long pid() {
        return process.pid();
    }

    @Override
    public void close() throws IOException {
        process.destroyForcibly().onExit().join();
        directory.close();
    }
}
