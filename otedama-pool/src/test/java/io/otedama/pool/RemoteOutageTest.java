package io.otedama.pool;

import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.embed.Otedama;
import io.otedama.testkit.DroppingServer;
import io.otedama.testkit.RequestRate;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A whole pool starts without an optional service, and does not flood it. */
@Tag(Tags.SLOW)
class RemoteOutageTest {
    private static final String ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2  | 250  | upstreams: [{name: own}, {name: other, url: 'stratum+tcp://SERVER', user: pool}]
            2  | 250  | upstreams: [{name: own}, {name: other, url: 'stratum2+tcp://SERVER/9bXiEd8boQVhq7WddEcERUL5tyyJVFYdU8th3HfbNXK3Yw6GRXh', user: pool}]
            24 | 250  | store: 'jdbc:postgresql://SERVER/pool?user=pool'
            """)
    void serviceThatDropsEveryConnectionIsDialledAtLimitedRate(int burst, int intervalMs, String yaml)
            throws IOException {
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build());
                DroppingServer service = new DroppingServer(0);
                Otedama pool = start(node, yaml.replace("SERVER", service.address()))) {
            new RequestRate(burst, Duration.ofMillis(intervalMs))
                    .assertLimits(service::connections, () -> pool.pool().health());
        }
    }

    private Otedama start(RegtestServer node, String yaml) throws IOException {
        return Otedama.builder(Files.writeString(directory.resolve("pool.yaml"), yaml))
                .node(node.url())
                .address(ADDRESS)
                .data(directory.resolve("data"))
                .listen("127.0.0.1:0")
                .noDashboard()
                .start();
    }
}
