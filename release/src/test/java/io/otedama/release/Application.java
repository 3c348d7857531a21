package io.otedama.release;

import io.otedama.Pool;
import io.otedama.PoolBuilder;
import io.otedama.chain.Network;
import io.otedama.gateway.Gateway;
import io.otedama.node.CoreNode;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.p2p.Federation;
import io.otedama.pool.embed.Otedama;
import io.otedama.pow.Sha256dProofOfWork;
import io.otedama.security.TlsFiles;
import io.otedama.session.FrontEnd;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import io.otedama.stratum.client.CpuMiner;
import io.otedama.stratum.client.OwnLoop;
import io.otedama.stratum.client.StratumClient;
import io.otedama.stratum.client.sv2.Sv2Client;
import io.otedama.stratum.proxy.EdgeProxy;
import io.otedama.stratum.proxy.ProxyConfig;
import io.otedama.stratum.proxy.UpstreamAddress;
import io.otedama.stratum.template.TemplateProviderConfig;
import io.otedama.stratum.template.TemplateProviderNode;
import io.otedama.stratum.v2.noise.AuthorityKey;
import io.otedama.stratum.v2.noise.AuthorityKeyFile;
import io.otedama.stratum.v2.noise.AuthorityKeyPair;
import io.otedama.testkit.FakeFrontEnd;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Exercises parts of Otedama with whatever is on its class path. Prints {@code USE: ok} or {@code USE: what was thrown}
 * for each use case.
 */
public final class Application {
    private static final InetSocketAddress FREE_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    private static final String KEY = "9auqWEzQDVyd2oe1JVGFLMLHZtCo2FFqZwtKA5gd9xbuEu7PH72";

    private final Path directory;
    private final RegtestChain chain;
    private final RegtestServer daemon;

    private Application(Path directory, RegtestChain chain, RegtestServer daemon) {
        this.directory = directory;
        this.chain = chain;
        this.daemon = daemon;
    }

    /** @param args a directory with a certificate that this JVM trusts and its key, followed by the use cases to run */
    public static void main(String[] args) throws Exception {
        try (RegtestChain chain = RegtestChain.builder().bits(0x2000ffff).build();
                RegtestServer daemon = RegtestServer.start(chain)) {
            Application application = new Application(Path.of(args[0]), chain, daemon);
            for (String useCase : List.of(args).subList(1, args.length)) {
                try {
                    application.runUseCase(useCase);
                    System.out.println(useCase + ": ok");
                } catch (RuntimeException | LinkageError e) {
                    System.out.println(useCase + ": " + e.toString().replace('\n', ' '));
                }
            }
        }
    }

    private void runUseCase(String useCase) throws Exception {
        InetSocketAddress server = new InetSocketAddress(
                FREE_PORT.getAddress(), URI.create(daemon.url()).getPort());
        switch (useCase) {
            case "mine" -> mineOverTls();
            case "server" -> start(pool());
            case "gateway" -> serveHttp();
            case "complete" -> runCompletePool();
            case "federation" -> start(pool(new FakeFrontEnd()).relay(federation()));
            case "call" -> Federation.call(directory.resolve("own.key"), List.of(), Network.BITCOIN_REGTEST, "");
            case "client" ->
                StratumClient.builder().server(server).user("a").build().close();
            case "loop" -> new OwnLoop("own").close(1);
            case "key" -> AuthorityKey.parse(KEY);
            case "key-bytes" -> AuthorityKey.of(new byte[32]);
            case "secret" -> AuthorityKeyPair.of(new byte[32]);
            case "key-file" -> new AuthorityKeyFile(directory.resolve("v2.key")).loadOrCreate(new SecureRandom());
            case "v2-client" ->
                Sv2Client.builder()
                        .server(server)
                        .user("a")
                        .anyAuthority()
                        .build()
                        .close();
            case "plain-v2-client" ->
                Sv2Client.builder().server(server).user("a").plaintext().build().close();
            case "provider" ->
                new TemplateProviderNode(node(), TemplateProviderConfig.parse("127.0.0.1:" + server.getPort())).close();
            case "proxy" -> proxy(server);
            default -> throw new IllegalArgumentException(useCase);
        }
    }

    private CoreNode node() {
        return CoreNode.builder().endpoint(daemon.url()).build();
    }

    private PoolBuilder pool() {
        return pool(new StratumServer(StratumConfig.builder().listen(FREE_PORT).build()));
    }

    private PoolBuilder pool(FrontEnd stratum) {
        return Pool.builder()
                .node(node())
                .payoutAddress("bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080")
                .frontEnd(stratum);
    }

    private static void start(PoolBuilder builder) {
        try (Pool pool = builder.build()) {
            pool.start();
        }
    }

    private Federation federation() {
        return Federation.builder()
                .keyFile(directory.resolve("own.key"))
                .listen(FREE_PORT)
                .build();
    }

    private static void proxy(InetSocketAddress server) {
        UpstreamAddress upstream = new UpstreamAddress("127.0.0.1", server.getPort(), AuthorityKey.parse(KEY));
        try (EdgeProxy proxy = new EdgeProxy(ProxyConfig.of(FREE_PORT, List.of(upstream)))) {
            proxy.start();
        }
    }

    private void serveHttp() throws Exception {
        try (Pool pool = pool(new FakeFrontEnd()).build();
                Gateway gateway = Gateway.builder().pool(pool).listen(FREE_PORT).build()) {
            pool.start();
            gateway.start();
            URI page = URI.create("http://127.0.0.1:" + gateway.localAddress().getPort() + "/");
            page.toURL().openStream().close();
        }
    }

    private void runCompletePool() throws Exception {
        try (Otedama pool = Otedama.builder()
                .node(daemon.url())
                .address("bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080")
                .payout("pplns")
                .data(Files.createTempDirectory(directory, "data"))
                .listen("127.0.0.1:0")
                .sv2("127.0.0.1:0")
                .dashboard(0)
                .start()) {
            URI dashboard = pool.dashboardUrl().orElseThrow();
            dashboard.resolve("/api/v1/pool").toURL().openStream().close();
            awaitLiveUpdate(dashboard);
        }
    }

    private static void awaitLiveUpdate(URI dashboard) throws Exception {
        CompletableFuture<String> update = new CompletableFuture<>();
        WebSocket.Listener listener = new WebSocket.Listener() {
            @Override
            public CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean last) {
                update.complete(text.toString());
                return update;
            }
        };
        WebSocket socket = HttpClient.newHttpClient()
                .newWebSocketBuilder()
                .buildAsync(URI.create("ws://" + dashboard.getAuthority() + "/api/v1/live"), listener)
                .join();
        try {
            socket.sendText("{\"subscribe\":[\"pool\"]}", true).join();
            update.get(30, TimeUnit.SECONDS);
        } finally {
            socket.abort();
        }
    }

    private void mineOverTls() throws Exception {
        TlsFiles files = new TlsFiles(directory.resolve("tls.crt"), directory.resolve("tls.key"));
        StratumServer stratum = new StratumServer(
                StratumConfig.builder().listen(FREE_PORT).tls(files).build());
        Sha256dProofOfWork algorithm = new Sha256dProofOfWork();
        try (Pool pool = pool(stratum).build()) {
            pool.start();

            try (StratumClient client = StratumClient.builder()
                            .server("localhost", stratum.localAddress().getPort())
                            .tls()
                            .user("a")
                            .build();
                    CpuMiner miner = CpuMiner.builder(client, algorithm)
                            .threads(1)
                            .hashesPerSecond(2_000)
                            .build()) {
                miner.start();
                client.start().join();
                if (!chain.awaitHeight(1, Duration.ofMinutes(2))) {
                    throw new IllegalStateException("no block");
                }
            }
        }
    }
}
