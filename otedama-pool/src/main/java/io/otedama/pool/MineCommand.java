package io.otedama.pool;

import io.otedama.chain.Difficulty;
import io.otedama.error.ConfigurationException;
import io.otedama.error.PoolException;
import io.otedama.internal.HostPorts;
import io.otedama.internal.Log;
import io.otedama.pipeline.HashTrial;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.LiveLine;
import io.otedama.pool.console.PoolCommand;
import io.otedama.pool.demo.DemoWaiting;
import io.otedama.pool.demo.HashSpeed;
import io.otedama.pool.input.Problems;
import io.otedama.pow.ProofOfWork;
import io.otedama.pow.ProofOfWorks;
import io.otedama.security.RepeatLog;
import io.otedama.session.PoissonVardiff;
import io.otedama.session.VardiffConfig;
import io.otedama.stratum.client.ClientListener;
import io.otedama.stratum.client.ClientSession;
import io.otedama.stratum.client.CpuMiner;
import io.otedama.stratum.client.DisconnectReason;
import io.otedama.stratum.client.MinerCounts;
import io.otedama.stratum.client.ProtocolException;
import io.otedama.stratum.client.ReconnectingClient;
import io.otedama.stratum.client.StratumClient;
import io.otedama.stratum.client.StratumClientBuilder;
import io.otedama.stratum.client.SubmitReply;
import io.otedama.stratum.client.sv2.Sv2Channel;
import io.otedama.stratum.client.sv2.Sv2Client;
import io.otedama.stratum.client.sv2.Sv2Listener;
import io.otedama.stratum.proxy.UpstreamAddress;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code mine} command: a CPU miner for any Stratum V1 or V2 pool. It runs until it is stopped. */
@Command(
        name = "mine",
        description = "Runs a CPU miner against a pool. Meant for testing a pool, not for earning.",
        footer = {
            "",
            "Examples:",
            "  mine --user ADDRESS.rig                                       a pool on localhost",
            "  mine --pool stratum+ssl://pool.example:3335 --user ADDRESS    over TLS",
            "  mine --pool pool.example:3336/KEY --user ADDRESS              over Stratum V2",
            "",
            "Reconnects if the connection is lost. Stops on SIGINT or SIGTERM, or with exit code 1 if"
                    + " the pool rejects the login.",
            "The last line of output is 'mine: accepted=N refused=R hashes=H'."
        })
final class MineCommand extends PoolCommand {
    private static final int MAX_THREADS = 256;
    private static final int EXTRANONCE_BYTES = 4;
    private static final Pattern V1_URL =
            Pattern.compile("(?i)(?:(?:stratum\\+)?(tcp|ssl|tls)://)?(\\[[0-9a-f:.]+]|[^:/\\s]+):([0-9]{1,5})/?");

    @Option(
            names = "--pool",
            paramLabel = "URL",
            defaultValue = "stratum+tcp://127.0.0.1:3333",
            description = "HOST:PORT or stratum+tcp://HOST:PORT, stratum+ssl://HOST:PORT with TLS,"
                    + " HOST:PORT/KEY for Stratum V2. Default ${DEFAULT-VALUE}.")
    private String pool = "";

    @Option(
            names = {"--user", "--address"},
            paramLabel = "NAME",
            required = true,
            description = "Stratum user name. Most pools expect a payout address, or ADDRESS.WORKER.")
    private String user = "";

    @Option(names = "--password", paramLabel = "TEXT", description = "Stratum V1 password. Default: x.")
    private @Nullable String password;

    @Option(
            names = "--algorithm",
            paramLabel = "NAME",
            defaultValue = "sha256d",
            description = "The pool's proof of work: sha256d (default), scrypt, x11, skein, qubit, odo or the name "
                    + "of a plug-in.")
    private String algorithm = "";

    @Option(
            names = "--threads",
            paramLabel = "N",
            defaultValue = "1",
            description = "Number of hashing threads, at most 256. Default 1.")
    private int threads;

    @Option(
            names = "--shares",
            paramLabel = "N",
            defaultValue = "0",
            description = "Exit after N accepted shares. Default: run until SIGINT or SIGTERM.")
    private long shares;

    @Override
    public Integer call() {
        Problems problems = new Problems(key -> "--" + key);
        ProofOfWork pow = problems.attempt(key -> key, () -> ProofOfWorks.byName(algorithm));
        if (threads < 1 || threads > MAX_THREADS) {
            problems.add("threads", "is " + threads, "Use 1 to " + MAX_THREADS);
        }
        if (shares < 0) {
            problems.add("shares", "is " + shares, "Use 1 or more, or leave it out");
        }
        boolean v2 = pool.strip().matches("(?i)stratum2\\+tcp://.*|[^/]+/[^/]+");
        UpstreamAddress upstream =
                v2 ? problems.attempt(key -> "pool", () -> UpstreamAddress.parse(pool.strip())) : null;
        if (v2 && password != null) {
            problems.add(
                    "password",
                    "is not supported by Stratum V2",
                    "Append the options from the password to the user name instead: ADDRESS.d=1");
        }
        StratumClientBuilder v1 = v2 ? null : problems.attempt(key -> key, this::v1ClientBuilder);
        problems.throwIfAny();
        MiningRun run = new MiningRun();
        ProofOfWork fastest = HashTrial.quickest(Objects.requireNonNull(pow));
        long hashrate = HashSpeed.measure(fastest, threads);
        return upstream == null
                ? mine(run, Objects.requireNonNull(v1), fastest, hashrate)
                : mine(run, upstream, fastest, hashrate);
    }

    /** Parses the pool's URL in the forms that other mining software accepts. */
    private StratumClientBuilder v1ClientBuilder() {
        Matcher url = V1_URL.matcher(pool.strip());
        int port = url.matches() ? Integer.parseInt(url.group(3)) : 0;
        if (!HostPorts.isPort(port)) {
            throw new ConfigurationException(
                    "pool", "'" + pool + "' is not a pool address", "Write HOST:PORT, such as 127.0.0.1:3333");
        }
        StratumClientBuilder client = StratumClient.builder()
                .server(url.group(2).replaceAll("[\\[\\]]", ""), port)
                .user(user)
                .password(password == null ? "x" : password);
        return url.group(1) == null || url.group(1).equalsIgnoreCase("tcp") ? client : client.tls();
    }

    private int mine(MiningRun run, StratumClientBuilder builder, ProofOfWork pow, long hashrate) {
        Difficulty suggested = new PoissonVardiff(VardiffConfig.defaults())
                .difficultyFor(BigInteger.valueOf(hashrate), pow.shareMultiplier());
        if (suggested != null) {
            // Otherwise a pool tuned for ASICs would wait days for the first share.
            builder.suggestedDifficulty(suggested);
        }
        try (StratumClient client = builder.proofOfWork(pow).listener(run).build()) {
            return run.mine(client, pow);
        }
    }

    private int mine(MiningRun run, UpstreamAddress upstream, ProofOfWork pow, long hashrate) {
        try (Sv2Client client = Sv2Client.builder()
                .server(upstream.host(), upstream.port())
                .authority(upstream.authority())
                .user(user)
                .extended(EXTRANONCE_BYTES)
                .nominalHashRate((float) hashrate)
                .listener(run)
                .build()) {
            return run.mine(client, pow);
        }
    }

    /** One run of the CPU miner over either protocol, with its progress log. */
    private final class MiningRun implements ClientListener, Sv2Listener {
        private static final Log LOG = Log.of(MineCommand.class);
        private static final Pattern TLS = Pattern.compile("(?i)(ssl|tls)://");
        private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
        private static final Duration REPORT_INTERVAL = Duration.ofSeconds(10);
        private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);

        /** This many low-difficulty rejections, with no share accepted, suggest the wrong algorithm. */
        private static final int WRONG_ALGORITHM_REJECTIONS = 3;

        private static final Map<Integer, String> REASONS = Map.of(
                SubmitReply.JOB_NOT_FOUND, "stale",
                SubmitReply.DUPLICATE_SHARE, "duplicate",
                SubmitReply.LOW_DIFFICULTY, "low difficulty",
                SubmitReply.UNAUTHORIZED_WORKER, "unauthorized");

        private final String address = pool.strip();
        private final RepeatLog log = new RepeatLog(LOG);
        private final CompletableFuture<String> fatalError = new CompletableFuture<>();
        private volatile boolean everConnected;

        /**
         * Mines until stopped.
         *
         * @return the exit code
         * @throws PoolException if the pool rejects this miner
         */
        int mine(ReconnectingClient<?, ?> client, ProofOfWork pow) {
            CpuMiner miner = CpuMiner.builder(client, pow)
                    .threads(threads)
                    .maxAccepted(shares > Integer.MAX_VALUE ? 0 : (int) shares)
                    .build();
            try (miner) {
                client.start().exceptionally(e -> null);
                miner.start();
                long lastReportNs = System.nanoTime();
                long hashes = 0;
                while (!isFinished(miner.counts())) {
                    if (System.nanoTime() - lastReportNs >= REPORT_INTERVAL.toNanos()) {
                        MinerCounts counts = miner.counts();
                        double seconds = (System.nanoTime() - lastReportNs) / 1e9;
                        LOG.info("{}, {}", LiveLine.hashrate((counts.hashes() - hashes) / seconds), describe(counts));
                        lastReportNs = System.nanoTime();
                        hashes = counts.hashes();
                    }
                }
            }
            if (fatalError.isDone()) {
                throw new PoolException(fatalError.join());
            }
            DemoWaiting.await(RESPONSE_TIMEOUT, () -> miner.counts().outstanding() == 0);
            MinerCounts counts = miner.counts();
            output().printResult("mine: accepted=" + counts.accepted() + " refused=" + counts.rejectedTotal()
                    + " hashes=" + counts.hashes());
            return ExitCode.OK;
        }

        /** Returns whether the run is finished. If it is not, waits up to one poll interval for a stop request. */
        private boolean isFinished(MinerCounts counts) {
            if (counts.accepted() == 0
                    && counts.rejected().getOrDefault(SubmitReply.LOW_DIFFICULTY, 0L) >= WRONG_ALGORITHM_REJECTIONS) {
                log.warn(
                        "algorithm",
                        "Every share is rejected for low difficulty. Set --algorithm to the pool's algorithm");
            }
            return fatalError.isDone()
                    || (shares > 0 && counts.accepted() >= shares)
                    || stopSignal().awaitStopOrInterrupt(POLL_INTERVAL);
        }

        private static String describe(MinerCounts counts) {
            String reasons = new TreeMap<>(counts.rejected())
                    .entrySet().stream()
                            .map(rejection -> rejection.getValue() + " "
                                    + REASONS.getOrDefault(rejection.getKey(), "with error " + rejection.getKey()))
                            .collect(Collectors.joining(", "));
            return counts.accepted() + " shares accepted, " + counts.rejectedTotal() + " rejected"
                    + (reasons.isEmpty() ? "" : " (" + reasons + ")");
        }

        // ---- client callbacks, called on its event loop

        @Override
        public void onConnected(ClientSession session) {
            markConnected();
        }

        @Override
        public void onOpened(Sv2Channel channel) {
            markConnected();
        }

        private void markConnected() {
            everConnected = true;
            LOG.info("Connected to {}", address);
        }

        @Override
        public void onDifficulty(Difficulty difficulty) {
            LOG.info("share difficulty {}", difficulty);
        }

        @Override
        public void onMessage(String text) {
            LOG.info("Message from the pool: {}", RepeatLog.clean(text));
        }

        @Override
        public void onError(ProtocolException error) {
            LOG.debug("Ignoring an invalid message from the pool", error);
        }

        /**
         * Handles a disconnect. Only a rejection of the first login is fatal: a pool that accepted this miner before
         * may be restarting.
         */
        @Override
        public void onDisconnected(DisconnectReason reason, String detail) {
            boolean rejected = reason == DisconnectReason.REFUSED || reason == DisconnectReason.UNTRUSTED;
            if (reason == DisconnectReason.UNTRUSTED
                    && !everConnected
                    && TLS.matcher(address).find()) {
                fatalError.complete(address + ": " + RepeatLog.clean(detail)
                        + ". Use a host name that the certificate covers. To trust a self-signed certificate, "
                        + "import it with keytool -importcert and start Java with -Djavax.net.ssl.trustStore=FILE "
                        + "-Djavax.net.ssl.trustStorePassword=PASSWORD. The otedama command takes these in JAVA_OPTS");
            } else if (rejected && !everConnected) {
                fatalError.complete(address + " rejected this miner: " + RepeatLog.clean(detail));
            } else if (reason != DisconnectReason.CLOSED_BY_CALLER) {
                log.warn("pool", "Cannot connect to " + address + ", retrying: " + RepeatLog.clean(detail));
            }
        }

        @Override
        public void onStopped() {
            LOG.debug("disconnected");
        }
    }
}
