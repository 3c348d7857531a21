package io.otedama.gateway.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.event.PoolEvent;
import io.otedama.ledger.BlockBook;
import io.otedama.ledger.BlockBook.Entry;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.ComponentHealth;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

class ReportFormatTest {
    private static byte[] zipped(String json) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream zipped = new GZIPOutputStream(bytes)) {
            zipped.write(json.getBytes(StandardCharsets.UTF_8));
        }
        return bytes.toByteArray();
    }

    /** Gateways need not be updated together with the pool. */
    @Test
    void unknownContentFromANewerPoolIsIgnored() throws IOException {
        PoolEvent[] events = ReportFormat.read(
                zipped(
                        "[{'@c':'.PoolEvent$Earthquake','epochMillis':1},{'@c':'.PoolEvent$StateChanged','epochMillis':2,'state':'RUNNING','more':3}]"
                                .replace('\'', '"')),
                PoolEvent[].class);
        assertThat(events).containsExactly(null, new PoolEvent.StateChanged(2, "RUNNING"));
    }

    @Test
    void blockTimestampsRoundTripAndOlderFormatIsReadable() throws IOException {
        Entry block = new Entry(Hash256.ZERO, 7, Status.MATURE, 1, new BlockBook.Origin(2, 3), 100, 200, 50);
        byte[] older = ReportFormat.write(
                Map.of("hash", Hash256.ZERO, "status", "MATURE", "jobNumber", 2, "foundMillis", 200));

        assertThat(ReportFormat.read(ReportFormat.write(block), Entry.class)).isEqualTo(block);
        assertThat(ReportFormat.read(older, Entry.class))
                .isEqualTo(new Entry(Hash256.ZERO, 0, Status.MATURE, 0, 0, 200, 0, 0));
    }

    @Test
    void componentHealthFromAnOlderPoolHasNoCauseOrRemedy() throws IOException {
        byte[] older = ReportFormat.write(
                Map.of("component", "node", "status", "DOWN", "detail", "away", "facts", Map.of(), "parts", List.of()));

        assertThat(ReportFormat.read(older, ComponentHealth.class)).isEqualTo(ComponentHealth.down("node", "away"));
    }
}
