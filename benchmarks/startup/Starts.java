import io.javalin.Javalin;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.embed.Otedama;
import io.otedama.test.TestMiner;
import java.io.BufferedReader;
import java.io.File;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/** Starts Javalin and embedded pools in turn, each in a new JVM, and prints the medians. See {@code run.sh}. */
public final class Starts {
    private static final int ROUNDS = 7;
    private static final String MINER = "mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn";

    private record Result(long cpuMs, long threads, long firstBlockMs) {}

    /** @param folders Javalin's jars, and then the jars of each version of Otedama */
    public static void main(String[] folders) throws Exception {
        Map<String, List<Result>> results = new LinkedHashMap<>();
        for (int round = 0; round < ROUNDS; round++) {
            for (String jars : folders) {
                String guest = jars.equals(folders[0]) ? "Starts$Web" : "Starts$Pool";
                results.computeIfAbsent(jars, key -> new ArrayList<>()).add(measure(jars, guest));
            }
        }
        results.forEach((jars, runs) -> System.out.printf(
                "%s: CPU %d ms, %d threads, first block %d ms%n",
                jars, median(runs, Result::cpuMs), median(runs, Result::threads), median(runs, Result::firstBlockMs)));
    }

    private static Result measure(String jars, String guest) throws Exception {
        try (RegtestChain chain = RegtestChain.builder().build();
                RegtestServer node = RegtestServer.start(chain)) {
            String classPath = "." + File.pathSeparator + jars + "/*";
            Process process = new ProcessBuilder(
                            "java", "-XX:TieredStopAtLevel=1", "-cp", classPath, guest, node.url(), node.newWalletAddress())
                    .redirectError(new File("guest.log"))
                    .start();
            try (BufferedReader output = process.inputReader()) {
                String report = output.readLine();
                if (report == null) {
                    throw new IllegalStateException(Files.readString(Path.of("guest.log")));
                }
                long cpuMs = process.info().totalCpuDuration().orElseThrow().toMillis();
                String[] fields = report.split(" ");
                long blockMs = fields.length == 1 ? 0 : firstBlockMs(chain, Integer.parseInt(fields[1]));
                return new Result(cpuMs, Long.parseLong(fields[0]), blockMs);
            } finally {
                process.destroyForcibly().waitFor();
            }
        }
    }

    /** Returns the time until the miner has its response and the chain has the block. */
    private static long firstBlockMs(RegtestChain chain, int port) throws InterruptedException {
        try (TestMiner miner = new TestMiner(chain, new InetSocketAddress("127.0.0.1", port), MINER, "x")) {
            long startNs = System.nanoTime();
            miner.mineBlock();
            if (!chain.awaitHeight(1, Duration.ofMinutes(1))) {
                throw new IllegalStateException("The block did not reach the chain");
            }
            return (System.nanoTime() - startNs) / 1_000_000;
        }
    }

    private static long median(List<Result> runs, ToLongFunction<Result> figure) {
        return runs.stream().mapToLong(figure).sorted().toArray()[runs.size() / 2];
    }

    /** Counts the threads that a guest adds. */
    static final class ThreadCount {
        private final int before = Thread.getAllStackTraces().size();

        /** Waits first, so that work which a start leaves to other threads is measured too. */
        int added() throws InterruptedException {
            Thread.sleep(2_000);
            return Thread.getAllStackTraces().size() - before;
        }
    }

    public static final class Web {
        public static void main(String[] args) throws Exception {
            ThreadCount threads = new ThreadCount();
            Javalin.create(config -> config.routes.get("/", context -> context.result("Hello")))
                    .start("127.0.0.1", 0);
            System.out.println(threads.added());
        }
    }

    public static final class Pool {
        public static void main(String[] args) throws Exception {
            ThreadCount threads = new ThreadCount();
            Otedama pool = Otedama.builder()
                    .node(args[0])
                    .wallet(args[0])
                    .address(args[1])
                    .payout("pplns:fee=1%,underfull=scale")
                    .data(Files.createTempDirectory(Path.of("."), "pool"))
                    .listen("127.0.0.1:0")
                    .dashboard(0)
                    .start();
            System.out.println(threads.added() + " " + pool.stratumAddress().getPort());
        }
    }
}
