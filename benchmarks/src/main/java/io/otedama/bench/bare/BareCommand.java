package io.otedama.bench.bare;

import io.otedama.bench.run.LoopbackAddress;
import io.otedama.bench.run.ServingCommand;
import io.otedama.chain.Difficulty;
import java.net.InetSocketAddress;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Serves the floor until it is stopped. */
@Command(
        name = "bare",
        description = "The floor: a Netty loop that parses submits, checks their hashes and echoes the answer.",
        footer = {"", "Prints 'bare: listening on HOST:PORT'. Stops on SIGINT and SIGTERM."})
public final class BareCommand extends ServingCommand {
    @Option(
            names = "--listen",
            paramLabel = "HOST:PORT",
            defaultValue = "127.0.0.1:3334",
            converter = LoopbackAddress.class,
            description = "address of this machine alone; port 0 takes a free one")
    private InetSocketAddress listen = new InetSocketAddress(0);

    @Option(names = "--loops", description = "threads that serve connections (default: one per core)")
    private int loops = Runtime.getRuntime().availableProcessors();

    @Option(names = "--branches", description = "of the merkle tree")
    private int branches = BareConfig.DEFAULT_BRANCHES;

    @Option(
            names = "--extranonce2",
            paramLabel = "BYTES",
            description = "size, 4 to 8; the default is that of our pool")
    private int extranonce2 = 8;

    @Option(
            names = "--difficulty",
            paramLabel = "DECIMAL",
            description = "of shares (default 2^-32: nearly every hash)")
    private String difficulty = BareConfig.DEFAULT_DIFFICULTY;

    @Option(names = "--job-every", paramLabel = "SECONDS", description = "a new job for everybody each time; 0: never")
    private double jobEverySeconds = 0;

    @Override
    protected String start() {
        Duration jobEvery = Duration.ofNanos(Math.round(jobEverySeconds * 1e9));
        BareServer server = new BareServer(
                new BareConfig(listen, loops, branches, extranonce2, Difficulty.of(difficulty), jobEvery));

        return listen.getHostString() + ":" + server.localAddress().getPort();
    }
}
