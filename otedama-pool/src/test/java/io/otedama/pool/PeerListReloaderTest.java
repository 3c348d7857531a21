package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.pool.settings.FederationSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerListReloaderTest {
    @Test
    void appliesAnEditFromBeforeThePoolResumed(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("pool.yaml"), "");
        CompletableFuture<List<String>> peers = new CompletableFuture<>();
        try (PeerListReloader reloader =
                new PeerListReloader(file, () -> new FederationSettings(file, null, "", List.of("a")))) {
            reloader.watch(List.of("a", "removed"), peers::complete);
            assertThat(peers).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(List.of("a"));
        }
    }

    @Test
    void unexpectedFailureDoesNotStopLaterReloads(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("pool.yaml"), "");
        Iterator<List<String>> peerLists = List.of(List.of("a"), List.of("b")).iterator();
        List<String> reloaded = new ArrayList<>();
        try (PeerListReloader reloader =
                new PeerListReloader(file, () -> new FederationSettings(file, null, "", peerLists.next()))) {
            reloader.poll(file, peers -> {
                throw new IllegalStateException("not now");
            });
            Files.setLastModifiedTime(file, FileTime.fromMillis(1_000));
            reloader.poll(file, reloaded::addAll);
        }
        assertThat(reloaded).containsExactly("b");
    }
}
