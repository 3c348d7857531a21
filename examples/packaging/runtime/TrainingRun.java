import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Exercises a pool so that its JVM can record which classes belong in the class data archive, or which methods are worth
 * compiling. The pool runs against a regtest node over HTTP, accepts shares, finds blocks and serves the dashboard, all on
 * free loopback ports.
 *
 * <p>Arguments: an empty working directory, the {@code java} program, the runnable jar, the file for the class list, and
 * optionally {@code TrainingCrowd.java} and the file for the configuration of an ahead-of-time cache.
 */
final class TrainingRun {
    private static final String ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
    private static final Duration TIMEOUT = Duration.ofMinutes(15);
    private static final List<String> PAGES =
            List.of("/", "/health/ready", "/metrics", "/api/v1/pool", "/api/v1/workers", "/api/v1/blocks");
    private static final String QUICK_COMPILER = "-XX:TieredStopAtLevel=1";

    /** One hash in 65,536 is a block. */
    private static final int NETWORK_BITS = 0x1f00ffff;

    private static final int TRANSACTIONS = 500;
    private static final long BLOCK_INTERVAL_MILLIS = 2_000;

    /** The first port has vardiff and the second a fixed difficulty, both 2^-32. A share on the third is a block. */
    private static final String SETTINGS = """
            nodes: '%1$s'
            address: %2$s
            payout: pplns
            listen: 127.0.0.1:0
            difficulty: {start: %3$s, min: %3$s}
            ports:
              - {listen: '127.0.0.1:0', difficulty: %3$s}
              - {listen: '127.0.0.1:0', difficulty: 0.00002}
            http: 127.0.0.1:0
            data: data
            """;

    private static final String EVERY_HASH = "0.00000000023283064365386963";

    private final Path directory;
    private final String java;
    private final String jar;
    private final RegtestChain chain;

    private TrainingRun(Path directory, String java, String jar, RegtestChain chain) {
        this.directory = directory;
        this.java = java;
        this.jar = jar;
        this.chain = chain;
    }

    public static void main(String[] args) throws Exception {
        // Ending the children makes a training run that hangs fail instead.
        CompletableFuture.delayedExecutor(TIMEOUT.toSeconds(), TimeUnit.SECONDS).execute(TrainingRun::killChildren);
        RegtestChain chain = RegtestChain.builder()
                .bits(NETWORK_BITS)
                .transactionsPerBlock(TRANSACTIONS)
                .build();
        TrainingRun training = new TrainingRun(Files.createDirectories(Path.of(args[0])), args[1], args[2], chain);
        try (RegtestServer node = RegtestServer.start(chain)) {
            Files.writeString(
                    training.directory.resolve("pool.yaml"), SETTINGS.formatted(node.url(), ADDRESS, EVERY_HASH));
            // The recorded starts have a journal to read, as every start but the first does.
            training.runPool(List.of(QUICK_COMPILER), "");
            training.runPool(List.of(QUICK_COMPILER, "-XX:DumpLoadedClassList=" + args[3]), "");
            if (args.length > 4) {
                // A large default heap would turn off the compressed pointers that the cache is made for.
                training.runPool(
                        List.of("-XX:+UseG1GC", "-Xmx1g", "-XX:AOTMode=record", "-XX:AOTConfiguration=" + args[5]),
                        args[4]);
            }
        } finally {
            killChildren();
        }
    }

    /** @param crowd the source file of the program that connects many miners; empty for none */
    private void runPool(List<String> javaOptions, String crowd) throws IOException, InterruptedException {
        Process pool = start("pool", javaOptions, "-jar", jar, "run", "--replace", "--config", "pool.yaml");
        BufferedReader output = pool.inputReader();
        String vardiff = awaitAddress(output, "stratum");
        String fixed = awaitAddress(output, "stratum");
        String blocks = awaitAddress(output, "stratum");
        String http = awaitAddress(output, "http");

        int height = chain.height();
        List<String> quickJar = List.of(QUICK_COMPILER, "-jar", jar);
        Process miner = start("miner", quickJar, "mine", "--pool", blocks, "--user", ADDRESS, "--shares", "3");
        require(miner.waitFor() == 0, "The miner failed");
        require(chain.awaitHeight(height + 1, TIMEOUT), "The pool found no block");
        chain.mineBlock();
        if (!crowd.isEmpty()) {
            mineBlocksDuring(start("crowd", List.of(QUICK_COMPILER), crowd, ADDRESS, portOf(vardiff), portOf(fixed)));
        }

        HttpClient client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY)
                .build();
        for (String page : PAGES) {
            HttpRequest request =
                    HttpRequest.newBuilder(URI.create("http://" + http + page)).build();
            int status =
                    client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
            require(status != 404, "The pool has no page " + page);
        }

        pool.toHandle().destroy(); // Process.destroy() would also close the pool's standard output.
        pool.waitFor();
    }

    private void mineBlocksDuring(Process crowd) throws InterruptedException {
        while (!crowd.waitFor(BLOCK_INTERVAL_MILLIS, TimeUnit.MILLISECONDS)) {
            chain.mineBlock();
        }
        require(crowd.exitValue() == 0, "The crowd of miners failed");
    }

    private static String portOf(String address) {
        return address.substring(address.lastIndexOf(':') + 1);
    }

    private Process start(String name, List<String> javaOptions, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(java));
        command.addAll(javaOptions);
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectError(directory.resolve(name + ".log").toFile());
        // These would override the settings, and could name a real node or data directory.
        builder.environment().keySet().removeIf(variable -> variable.startsWith("OTEDAMA_"));
        return builder.start();
    }

    private String awaitAddress(BufferedReader output, String port) throws IOException {
        String prefix = port + ": listening on ";
        String line;
        do {
            line = output.readLine();
            require(line != null, "The pool did not start");
        } while (!line.startsWith(prefix));
        return line.substring(prefix.length());
    }

    private void require(boolean condition, String failure) {
        if (!condition) {
            throw new IllegalStateException(failure + "; see the logs in " + directory);
        }
    }

    private static void killChildren() {
        ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly);
    }
}
