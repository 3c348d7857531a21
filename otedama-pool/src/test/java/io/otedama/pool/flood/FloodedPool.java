package io.otedama.pool.flood;

import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.plugin.LoginPlugin;
import io.otedama.pool.PoolMain;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.security.TlsFiles;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.QuickJvm;
import io.otedama.testkit.TestCertificate;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A pool in a process with the smallest heap that the manual allows, which exits if that is ever exhausted. Every hash is a share. */
final class FloodedPool implements AutoCloseable {
    static final long HEAP_BYTES = 128L << 20;

    /** A block takes a quarter of a million hashes, so that a miner can find one. */
    private static final int BITS = 0x1e3fffff;

    final InetSocketAddress stratum = new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePort.find());
    final InetSocketAddress http = new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePort.find());
    final TestCertificate certificate = TestCertificate.of("EC", "localhost", Duration.ofDays(1));
    final Setup setup;
    private final RegtestServer node =
            RegtestServer.start(RegtestChain.builder().bits(BITS).build());
    private final Path settings;
    private PoolProcess process;

    enum Setup {
        /** Plain text, and the serial collector. */
        PLAIN,

        /** TLS, Noise and G1. */
        ENCRYPTED,

        /** Like {@link #PLAIN}, with {@link SlowLogins}. */
        LOGIN_PLUGIN
    }

    FloodedPool(Setup setup, Path directory) throws IOException, InterruptedException {
        this.setup = setup;
        Path services = Files.createDirectories(directory.resolve("META-INF/services"));
        Files.writeString(services.resolve(LoginPlugin.class.getName()), SlowLogins.class.getName());
        TlsFiles tls = certificate.write(directory);
        this.settings = Files.writeString(
                directory.resolve("pool.yaml"),
                """
                nodes: %s
                address: bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080
                payout: pplns
                difficulty: 0.0000000001
                size: small
                listen: 127.0.0.1:%d
                sv2: 127.0.0.1:%2$d
                http: 127.0.0.1:%d
                guard: {exempt: []}
                data: %s
                """.formatted(node.url(), stratum.getPort(), http.getPort(), directory.resolve("data"))
                        + switch (setup) {
                            case PLAIN -> "";
                            case ENCRYPTED ->
                                "tls: {certificate: %s, key: %s}\n".formatted(tls.certificates(), tls.key());
                            case LOGIN_PLUGIN -> "login: " + SlowLogins.NAME + "\n";
                        });
        this.process = start();
    }

    private PoolProcess start() throws InterruptedException {
        String classPath = System.getProperty("java.class.path") + File.pathSeparator + settings.getParent();
        List<String> command = setup == Setup.PLAIN ? PoolProcess.java() : QuickJvm.command("-cp", classPath);
        if (setup == Setup.ENCRYPTED) {
            command.replaceAll(option -> option.replace("UseSerialGC", "UseG1GC"));
        }
        command.addAll(List.of("-Xmx" + HEAP_BYTES, "-XX:+ExitOnOutOfMemoryError"));
        command.addAll(List.of(PoolMain.class.getName(), "run", "--config", settings.toString()));
        PoolProcess started = PoolProcess.startProgram(command);
        started.awaitLine(line -> line.startsWith("stratum: listening"));
        started.awaitLine(line -> line.startsWith("http: listening"));
        return started;
    }

    RegtestChain chain() {
        return node.chain();
    }

    String log() {
        return process.out() + "\n" + process.err();
    }

    void killAndRestart() throws InterruptedException {
        process.kill();
        process = start();
    }

    @Override
    public void close() {
        process.close();
        node.close();
    }
}
