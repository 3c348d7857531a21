package io.otedama.bench.run;

import io.otedama.bench.node.MockNode;
import io.otedama.bench.node.MockNodeConfig;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Network;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Runs the pool jar as operators do, against an in-process mock node. {@code close} stops its processes and the node
 * and deletes its data. Not thread-safe.
 */
public final class ExamplePool implements AutoCloseable {
    private final Path jar;
    private final ScratchDirectory directory;
    private final MockNode node;
    private final List<PoolProcess> processes = new ArrayList<>();

    /** A picocli mixin for the option that names the pool's jar. */
    public static final class Jar {
        @Option(
                names = "--pool",
                paramLabel = "JAR",
                description = "The runnable pool jar or its start script, which is started against a mock node.")
        private Path path = Path.of("examples/target/otedama-pool.jar");

        /** Returns the jar's path, or fails with a usage error if it cannot be read. */
        public Path require(ResultOutput output) {
            if (!Files.isReadable(path)) {
                throw output.usageError(
                        "--pool: " + path + " cannot be read; build it with ./mvnw -q package -DskipTests");
            }
            return path;
        }
    }

    /**
     * Starts the mock node and writes the pool's settings.
     *
     * @param parent the parent of the pool's data directory; null for the temporary directory
     * @param transactions the number of transactions per template
     * @param settings YAML in addition to the node, address and data keys
     */
    public ExamplePool(Path jar, @Nullable Path parent, int transactions, String settings) throws IOException {
        this(
                jar,
                parent,
                MockNodeConfig.of(
                        Network.BITCOIN,
                        transactions,
                        Difficulty.of("1000000").toTarget(1).toCompact(),
                        0),
                settings);
    }

    /** Like the other constructor, for a mainnet chain with other parameters. */
    public ExamplePool(Path jar, @Nullable Path parent, MockNodeConfig chain, String settings) throws IOException {
        this.jar = jar;
        directory = new ScratchDirectory(parent);
        node = new MockNode(chain);
        Files.writeString(directory.path().resolve("pool.yaml"), """
                nodes: ["%s"]
                address: bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4
                data: "%s"
                """.formatted(node.url(), data()) + settings);
    }

    public MockNode node() {
        return node;
    }

    public Path data() {
        return directory.path().resolve("data");
    }

    /**
     * Starts a pool process and returns at once.
     *
     * @param flags the JVM options
     * @param options command-line options in addition to the settings file
     */
    public PoolProcess start(List<String> flags, String... options) throws IOException {
        PoolProcess started = new PoolProcess(jar, flags, directory.path().resolve("pool.yaml"), options);
        processes.add(started);
        return started;
    }

    @Override
    public void close() throws IOException {
        processes.forEach(PoolProcess::close);
        node.close();
        directory.close();
    }
}
