package io.otedama.region;

import io.otedama.internal.Sha256;
import io.otedama.pipeline.BooksGate;
import io.otedama.spi.PoolClock;
import io.otedama.spi.RegionNoteRecord;
import io.otedama.spi.RegionNoteRecord.Kind;
import io.otedama.spi.RegionNoteRecord.Span;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Gives an {@linkplain io.otedama.accounting.RegionBook#identity identity} to a main pool's ledger that began without one.
 *
 * <p>It is derived from the pool's key, so that a backup from before the upgrade gets the same one, and journaled, so that
 * it outlasts that key. It is negative, because servers of earlier versions export only the runs whose identity is at
 * least the present one, and their earlier runs have 0.
 */
public final class LedgerIdentity {

    private LedgerIdentity() {}

    /** Returns the primary coin's identity; 0 while a cluster still has nodes that could not read it. */
    public static long acquire(BooksGate gate, VerifyingKey mainKey, PoolClock clock) {
        if (gate.ask(ledger -> ledger.tracksFunds() && ledger.regions().identity() == 0)) {
            byte[] digest = Sha256.of(mainKey.hex().getBytes(StandardCharsets.US_ASCII));
            long identity = ByteBuffer.wrap(digest).getLong() | Long.MIN_VALUE;
            gate.write(RegionNoteRecord.of(clock.epochMillis(), Kind.IDENTITY, "", new Span(identity, 0, 0, 0)));
        }
        return gate.ask(ledger -> ledger.regions().identity());
    }
}
