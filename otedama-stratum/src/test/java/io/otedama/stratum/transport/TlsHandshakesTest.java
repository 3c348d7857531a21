package io.otedama.stratum.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import io.otedama.memory.MemoryBudget;
import io.otedama.metrics.InMemoryMetrics;
import io.otedama.security.TlsKeeper;
import io.otedama.spi.PoolClock;
import io.otedama.testkit.Tags;
import io.otedama.testkit.TestCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Tags.SLOW)
class TlsHandshakesTest {
    @Test
    void limitsConcurrentHandshakes(@TempDir Path directory) throws IOException {
        InMemoryMetrics metrics = new InMemoryMetrics();
        TlsKeeper keeper = TlsKeeper.open(
                TestCertificate.of("EC", "a", Duration.ofDays(1)).write(directory), PoolClock.system(), "tls");
        try (TlsHandshakes handshakes = new TlsHandshakes("desk", keeper.keyManager(), 2, 1_000, metrics)) {
            UnpooledByteBufAllocator heap = UnpooledByteBufAllocator.DEFAULT;
            ConnectionMemory memory = Objects.requireNonNull(ConnectionMemory.of(
                    new EmbeddedChannel(), InetAddress.getLoopbackAddress(), MemoryBudget.ofHeap(PoolClock.system())));
            SslHandler first = Objects.requireNonNull(handshakes.handler(heap, memory));
            SslHandler second = Objects.requireNonNull(handshakes.handler(heap, memory));
            assertThat(handshakes.handler(heap, memory))
                    .as("one more than may be")
                    .isNull();
            assertThat(handshakes.inProgress()).isEqualTo(2);
            new EmbeddedChannel(first).finishAndReleaseAll();
            assertThat(handshakes.inProgress()).as("ended without success").isEqualTo(1);
            assertThat(metrics.snapshot().counters()).containsEntry("stratum.tls.failed", 2L);
            SslHandler third = Objects.requireNonNull(handshakes.handler(heap, memory));
            new EmbeddedChannel(second, third).finishAndReleaseAll();
            assertThat(handshakes.inProgress()).isZero();
        }
    }
}
