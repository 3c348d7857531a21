package io.otedama.spi;

import io.otedama.annotation.Internal;
import io.otedama.internal.LittleEndian;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A journal record of the main pool that precedes or follows a batch of {@linkplain ShareRecord#isRemote remote shares}.
 * It names their origin and the rewards of their jobs, and sets the booked position in their server's journal. Each of
 * the shares then advances that position, so it is correct wherever a crash ends the journal.
 *
 * <p>These fields follow the 24-byte {@linkplain RecordView record header}.
 *
 * <pre>
 * offset  bytes   field
 * 24      8       run of the regional server
 * 32      8       booked sequence in its journal
 * 40      8       time until which that journal is booked
 * 48      8       time at which the batch was sent
 * 56      4       backlog height
 * 60      4       number of rewards
 * 64      varies  for each reward: subsidy (8 bytes) and transaction fees (8)
 * next    text    name of the server
 * </pre>
 */
@Internal
public final class RegionBatchRecord extends RecordView {
    /** The maximum number of rewards in one record. */
    public static final int MAX_REWARDS = 256;

    private static final int REWARDS_OFFSET = 64;
    private static final int REWARD_BYTES = 2 * Long.BYTES;

    /**
     * Where a batch comes from. Its times are those of the server's clock, and affect no balance.
     *
     * @param run identifies one start of the server
     */
    public record Origin(String server, long run, long untilMillis, long sentMillis) {}

    /** What a block on one job would pay, in base units. */
    public record Reward(long subsidy, long fees) {}

    public RegionBatchRecord() {}

    /** Returns a new view of the same bytes, which must be a record of this type. */
    public static RegionBatchRecord of(RecordView record) {
        return (RegionBatchRecord) new RegionBatchRecord().wrap(record);
    }

    /**
     * Creates a record in a buffer of its own.
     *
     * @param rewards empty for the record that follows a batch
     */
    public static RegionBatchRecord of(
            long epochMillis, Origin origin, long position, int backlogHeight, List<Reward> rewards) {
        int nameOffset = REWARDS_OFFSET + rewards.size() * REWARD_BYTES;
        ByteBuffer bytes = LittleEndian.bytes(nameOffset + textBytes(origin.server));
        RegionBatchRecord record = new RegionBatchRecord();
        record.beginWithTexts(bytes, RecordType.REGION_BATCH, epochMillis, nameOffset, origin.server);
        bytes.position(HEADER_BYTES).putLong(origin.run).putLong(position);
        bytes.putLong(origin.untilMillis).putLong(origin.sentMillis);
        bytes.putInt(backlogHeight).putInt(rewards.size());
        rewards.forEach(reward -> bytes.putLong(reward.subsidy).putLong(reward.fees));
        return record;
    }

    public Origin origin() {
        return new Origin(
                text(REWARDS_OFFSET + rewardCount() * REWARD_BYTES),
                buffer.getLong(offset + 24),
                buffer.getLong(offset + 40),
                buffer.getLong(offset + 48));
    }

    /** Returns the last sequence of the server's journal that is booked at this point. */
    public long position() {
        return buffer.getLong(offset + 32);
    }

    /**
     * Returns the height of the tip on which the following shares were mined, if they are paid from the reserve and may be older
     * than this start of the main pool; otherwise 0. After a restore the wallet may have paid for such shares already, so
     * the ledger credits them apart from all others.
     */
    public int backlogHeight() {
        return buffer.getInt(offset + 56);
    }

    /** Returns the rewards, to which the following shares refer by {@linkplain ShareRecord#rewardIndex index}. */
    public List<Reward> rewards() {
        return IntStream.range(0, rewardCount())
                .map(i -> offset + REWARDS_OFFSET + i * REWARD_BYTES)
                .mapToObj(at -> new Reward(buffer.getLong(at), buffer.getLong(at + Long.BYTES)))
                .toList();
    }

    private int rewardCount() {
        return buffer.getInt(offset + 60);
    }
}
