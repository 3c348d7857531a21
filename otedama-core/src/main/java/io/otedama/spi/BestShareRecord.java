package io.otedama.spi;

import io.otedama.chain.Difficulty;
import java.math.BigDecimal;
import java.nio.ByteBuffer;

/**
 * The share that follows is its worker's best of that day so far. A share's own record cannot tell: its hash is not the proof of work
 * on every chain, and archives cut it. It moves no money.
 *
 * <pre>
 *   24 worker id 4 | 28 difficulty, scale 4 | 32 difficulty, unscaled 8 | 40 end
 * </pre>
 */
public final class BestShareRecord extends RecordView {
    public static final int BYTES = 40;

    public BestShareRecord() {}

    /**
     * @param difficulty the greatest that the share would have met
     */
    public BestShareRecord encode(ByteBuffer bytes, long epochMillis, int workerId, Difficulty difficulty) {
        begin(bytes, RecordType.BEST_SHARE, BYTES, epochMillis);
        bytes.putInt(24, workerId).putInt(28, difficulty.scale()).putLong(32, difficulty.unscaled());
        return this;
    }

    public int workerId() {
        return buffer.getInt(offset + 24);
    }

    public Difficulty difficulty() {
        return Difficulty.of(BigDecimal.valueOf(buffer.getLong(offset + 32), buffer.getInt(offset + 28)));
    }
}
