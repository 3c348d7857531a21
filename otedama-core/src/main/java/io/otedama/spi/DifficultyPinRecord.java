package io.otedama.spi;

import io.otedama.annotation.Internal;
import io.otedama.chain.Difficulty;
import io.otedama.internal.LittleEndian;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A journal record of the operator's decision to pin a worker's share difficulty, or to return the worker to vardiff.
 *
 * <p>These fields follow the 24-byte {@linkplain RecordView record header}. A text is stored as a 2-byte length followed by
 * that many ASCII characters.
 *
 * <pre>
 * offset  bytes   field
 * 24      text    worker name, without merged-mining addresses
 * next    text    difficulty as a decimal number; empty for vardiff
 * </pre>
 */
@Internal
public final class DifficultyPinRecord extends RecordView {
    public DifficultyPinRecord() {}

    /** Returns a new view of the same bytes, which must be a record of this type. */
    public static DifficultyPinRecord of(RecordView record) {
        return (DifficultyPinRecord) new DifficultyPinRecord().wrap(record);
    }

    /** Creates a record in a buffer of its own. */
    public static DifficultyPinRecord of(long epochMillis, String worker, @Nullable Difficulty difficulty) {
        String decimal = Objects.toString(difficulty, "");
        ByteBuffer bytes = LittleEndian.bytes(HEADER_BYTES + textBytes(worker) + textBytes(decimal));
        DifficultyPinRecord record = new DifficultyPinRecord();
        record.beginWithTexts(bytes, RecordType.DIFFICULTY_PIN, epochMillis, HEADER_BYTES, worker, decimal);
        return record;
    }

    public String worker() {
        return text(HEADER_BYTES);
    }

    /** Returns empty if the worker returns to vardiff. */
    public Optional<Difficulty> difficulty() {
        String decimal = text(HEADER_BYTES, 1);
        return decimal.isEmpty() ? Optional.empty() : Optional.of(Difficulty.of(decimal));
    }
}
