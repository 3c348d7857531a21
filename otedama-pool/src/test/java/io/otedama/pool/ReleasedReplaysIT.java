package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.pool.testkit.ReplaySummary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Journals store the ledger's digests, and applications store feed positions, so no version may compute other ones. */
class ReleasedReplaysIT extends ReleasedDirectories {
    static List<String> names() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/first-data"))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".zip"))
                    .map(name -> name.replace(".zip", ""))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("names")
    void everyCoinReplaysToTheReleasedDigestsStatementsAndFeed(String name) throws IOException {
        List<String> released = expected("replays").stream()
                .filter(line -> line.startsWith(name + "/"))
                .toList();

        assertThat(ReplaySummary.of(unpack(name))).isNotEmpty().containsExactlyElementsOf(released);
    }
}
