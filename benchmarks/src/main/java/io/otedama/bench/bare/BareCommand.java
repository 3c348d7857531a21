package io.otedama.bench.bare;

import io.otedama.bench.run.LoopbackAddress;
import io.otedama.bench.run.ServingCommand;
import io.otedama.chain.Difficulty;
import java.net.InetSocketAddress;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code bare} command: runs the baseline Stratum server until it is stopped. */
@Command(
        name = "bare",
        description = "The baseline server: a Netty loop that only parses submits, checks their hashes and responds.",
        footer = {"", "Prints 'bare: listening on HOST:PORT'. Stops on SIGINT and SIGTERM."})
public final class BareCommand extends ServingCommand {
    @Option(
            names = "--listen",
            paramLabel = "HOST:PORT",
            defaultValue = "127.0.0.1:3334",
            converter = LoopbackAddress.class,
            description = "loopback address to listen on; port 0 picks a free one")
    private InetSocketAddress listen = new InetSocketAddress(0);

    @Option(names = "--loops", description = "threads that serve connections (default: one per core)")
    private int loops = Runtime.getRuntime().availableProcessors();

    @Option(names = "--branches", description = "length of the merkle branch")
    private int branches = BareConfig.DEFAULT_BRANCHES;

    @Option(
            names = "--extranonce2",
            paramLabel = "BYTES",
            description = "extranonce2 size, 4 to 8; the default is Otedama's")
    private int extranonce2 = 8;

    @Option(
            names = "--difficulty",
            paramLabel = "DECIMAL",
            description = "share difficulty (default 2^-32: nearly every hash)")
    private String difficulty = BareConfig.DEFAULT_DIFFICULTY;

    @Option(names = "--job-every", paramLabel = "SECONDS", description = "interval between new jobs; 0: never")
    private double jobEverySeconds = 0;

    @Override
    protected String start() {
        Duration jobEvery = Duration.ofNanos(Math.round(jobEverySeconds * 1e9));
        BareServer server = new BareServer(
                new BareConfig(listen, loops, branches, extranonce2, Difficulty.of(difficulty), jobEvery));

        return listen.getHostString() + ":" + server.localAddress().getPort();
    }
}
