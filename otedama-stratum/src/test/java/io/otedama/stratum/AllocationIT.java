package io.otedama.stratum;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.ResourceLeakDetector;
import io.otedama.share.ShareVerdict;
import io.otedama.testkit.Tags;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Verifies over real sockets that nothing is allocated per share, from reading a submit to writing its response. A
 * separate test covers a complete pool with default settings.
 */
@Tag(Tags.SLOW)
class AllocationIT extends ServerTest {
    private static final int BATCH = 100;
    private static final int WARM_UP = 100_000;
    private static final int ROUNDS = 4;
    private static final int SHARES = 100_000;

    private ResourceLeakDetector.Level previousLeakLevel = ResourceLeakDetector.getLevel();

    @BeforeEach
    void disableLeakDetection() {
        previousLeakLevel = ResourceLeakDetector.getLevel();
        ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.DISABLED);
    }

    @AfterEach
    void restoreLeakDetection() {
        ResourceLeakDetector.setLevel(previousLeakLevel);
    }

    @ParameterizedTest
    @CsvSource({"ACCEPTED,true,123", "PENDING,true,\"odd\"", "PENDING,false,4"})
    void allocatesLessThanOneBytePerShare(ShareVerdict verdict, boolean nativeTransport, String id) throws IOException {
        engine.job = FakeJob.newBlock(1);
        engine.verdict = share -> verdict;
        start(
                limits -> limits.maxRequestsPerSecond(1_000_000_000)
                        .requestBurst(1_000_000_000)
                        .maxOddIds(256),
                config -> config.name("alloc").eventLoops(1).nativeTransport(nativeTransport));
        MinerSocket miner = connect().handshake(true);
        engine.recording = false;

        exchange(miner, id, WARM_UP);
        long bytes = Long.MAX_VALUE;
        int rounds = 0;
        // On a busy host the JIT may still be compiling in the first round.
        while (bytes >= SHARES && rounds < ROUNDS) {
            long allocatedBefore = allocatedBytes();
            exchange(miner, id, SHARES);
            bytes = Math.min(bytes, allocatedBytes() - allocatedBefore);
            rounds++;
        }

        assertThat(engine.submits.get()).isEqualTo(WARM_UP + rounds * SHARES);
        assertThat(bytes).as("bytes of %d shares", SHARES).isLessThan(SHARES);
    }

    private static void exchange(MinerSocket miner, String id, int shares) throws IOException {
        byte[] lines = (MinerSocket.submit(id, "1") + "\n").repeat(BATCH).getBytes(StandardCharsets.US_ASCII);
        byte[] expectedResponses = ("{\"id\":" + id + ",\"result\":true,\"error\":null}\n")
                .repeat(BATCH)
                .getBytes(StandardCharsets.US_ASCII);
        byte[] received = new byte[expectedResponses.length];
        OutputStream out = miner.socket.getOutputStream();
        DataInputStream in = new DataInputStream(miner.socket.getInputStream());
        for (int sent = 0; sent < shares; sent += BATCH) {
            out.write(lines);
            in.readFully(received);
            if (!Arrays.equals(received, expectedResponses)) {
                throw new AssertionError(new String(received, StandardCharsets.US_ASCII));
            }
        }
    }

    private static long allocatedBytes() {
        com.sun.management.ThreadMXBean threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("alloc-"))
                .mapToLong(thread -> threads.getThreadAllocatedBytes(thread.getId()))
                .sum();
    }
}
