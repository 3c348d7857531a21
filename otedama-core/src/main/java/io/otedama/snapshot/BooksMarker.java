package io.otedama.snapshot;

import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import io.otedama.error.PoolException;
import io.otedama.internal.JournalEndedException;
import io.otedama.internal.LittleEndian;
import io.otedama.internal.Log;
import io.otedama.pipeline.SharePipeline;
import io.otedama.snapshot.SnapshotProof.Claim;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.SnapshotRecord;
import org.slf4j.event.Level;

/**
 * Writes the ledger's digest to the journal as a SNAPSHOT record, so that later replays and audits can verify that
 * they reach the same state.
 */
@Internal
public final class BooksMarker {
    private static final Log LOG = Log.of(BooksMarker.class);

    private BooksMarker() {}

    /**
     * Writes the final digest of a clean shutdown, after the pipeline has drained. A crash leaves none, which is
     * harmless.
     */
    public static void close(SharePipeline pipeline, long nowMillis) {
        try {
            Claim claim = pipeline.ask(Claim::of);
            if (claim.sequence() > 0) {
                write(pipeline, nowMillis, claim.sequence(), LedgerSnapshot.digest(claim.state()));
            }
        } catch (PoolException e) {
            LOG.atLevel(JournalEndedException.isCauseOf(e) ? Level.DEBUG : Level.WARN)
                    .log("Could not write the final ledger digest to the journal; no data is lost: {}", e.toString());
        }
    }

    /**
     * Writes a SNAPSHOT record, and returns once it is durable.
     *
     * @throws PoolException if the journal cannot store the record
     */
    static void write(SharePipeline pipeline, long nowMillis, long sequence, Hash256 digest) {
        SnapshotRecord record =
                new SnapshotRecord().encode(LittleEndian.bytes(SnapshotRecord.BYTES), nowMillis, sequence, digest);
        pipeline.write(record);
    }
}
