package io.otedama.pool.backup;

import io.otedama.chain.Hex;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.StorePosition;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A copy of the data directory, from which a restore begins.
 *
 * @param last the last record of its journal
 * @param anchor a log object that ends no later than that record. A restore needs it and all later ones
 */
record Base(long createdMillis, StorePosition last, LogLink anchor, List<Base.File> files) {
    static final String FOLDER = "base/";
    static final String PATTERN = FOLDER + "[89a-f][0-9a-f]{15}";
    static final String CHUNK_FOLDER = "chunks/";
    static final String CHUNK_PATTERN = CHUNK_FOLDER + "[0-9a-f]{64}";

    /** The size of every chunk but a file's last. */
    static final int CHUNK_BYTES = 4 << 20;

    /**
     * @param path relative to the data directory, with {@code /} between its parts
     * @param chunks the fingerprints of its pieces, in order
     */
    record File(String path, long bytes, long modifiedMillis, List<String> chunks) {}

    String objectName() {
        return FOLDER + Claim.inverted(last.sequence());
    }

    /** Returns the last record of the base with this {@link #objectName}. */
    static long sequenceOf(String objectName) {
        return Claim.parseInverted(objectName, FOLDER.length());
    }

    /** Returns the object names of its chunks. */
    Set<String> chunkNames() {
        return files.stream()
                .flatMap(file -> file.chunks.stream())
                .map(chunk -> CHUNK_FOLDER + chunk)
                .collect(Collectors.toSet());
    }

    byte[] encode() {
        StateWriter out = new StateWriter()
                .putLong(createdMillis)
                .putLong(last.sequence())
                .putHash(last.digest());
        anchor.write(out);
        out.putAll(
                files,
                file -> out.putBytes(file.path.getBytes(StandardCharsets.UTF_8))
                        .putLong(file.bytes)
                        .putLong(file.modifiedMillis)
                        .putAll(file.chunks, chunk -> out.putBytes(Hex.decode(chunk))));
        return out.toBytes();
    }

    static Base read(StateReader in) {
        return new Base(
                in.getLong(),
                new StorePosition(in.getLong(), in.getHash()),
                LogLink.read(in),
                in.getList(() -> new File(
                        new String(in.getBytes(), StandardCharsets.UTF_8),
                        in.getLong(),
                        in.getLong(),
                        in.getList(() -> Hex.encode(in.getBytes())))));
    }
}
