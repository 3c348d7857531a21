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
 * Exercises a pool so that its JVM can record which classes belong in the class data archive. The pool runs against a
 * regtest node over HTTP, accepts shares, finds blocks and serves the dashboard, all on free loopback ports.
 *
 * <p>Arguments: an empty working directory, the {@code java} program, the runnable jar, and the JVM options that make
 * the recording.
 */
final class TrainingRun {
    private static final String ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
    private static final Duration TIMEOUT = Duration.ofMinutes(15);
    private static final List<String> PAGES =
            List.of("/", "/health/ready", "/metrics", "/api/v1/pool", "/api/v1/workers", "/api/v1/blocks");

    private final Path directory;
    private final String java;
    private final String jar;

    private TrainingRun(Path directory, String java, String jar) {
        this.directory = directory;
        this.java = java;
        this.jar = jar;
    }

    public static void main(String[] args) throws Exception {
        // Ending the children makes a training run that hangs fail instead.
        CompletableFuture.delayedExecutor(TIMEOUT.toSeconds(), TimeUnit.SECONDS).execute(TrainingRun::killChildren);
        TrainingRun training = new TrainingRun(Files.createDirectories(Path.of(args[0])), args[1], args[2]);
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            Files.writeString(training.directory.resolve("pool.yaml"), """
                    nodes: '%s'
                    payout: solo
                    listen: 127.0.0.1:0
                    http: 127.0.0.1:0
                    difficulty: 0.000001
                    data: data
                    """.formatted(node.url()));
            // The recorded start has a journal to read, as every start but the first does.
            training.runPool(node.chain(), List.of());
            training.runPool(node.chain(), List.of(args).subList(3, args.length));
        } finally {
            killChildren();
        }
    }

    private void runPool(RegtestChain chain, List<String> javaOptions) throws IOException, InterruptedException {
        Process pool = start("pool", javaOptions, "run", "--config", "pool.yaml");
        BufferedReader output = pool.inputReader();
        String stratum = awaitAddress(output, "stratum");
        String http = awaitAddress(output, "http");

        int height = chain.height();
        Process miner = start("miner", List.of(), "mine", "--pool", stratum, "--user", ADDRESS, "--shares", "5");
        require(miner.waitFor() == 0, "The miner failed");
        require(chain.awaitHeight(height + 1, TIMEOUT), "The pool found no block");
        chain.mineBlock();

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

    private Process start(String name, List<String> javaOptions, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(java, "-XX:TieredStopAtLevel=1"));
        command.addAll(javaOptions);
        command.addAll(List.of("-jar", jar));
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
