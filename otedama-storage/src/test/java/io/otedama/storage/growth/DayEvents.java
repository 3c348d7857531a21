package io.otedama.storage.growth;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.ledger.AccountTable;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.JobRecord;
import io.otedama.spi.PaymentIntentRecord;
import io.otedama.spi.PaymentIntentRecord.Input;
import io.otedama.spi.PaymentIntentRecord.Output;
import io.otedama.spi.PaymentStatusRecord;
import io.otedama.spi.RecordView;
import io.otedama.testkit.PlainJob;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Generates a day's records other than shares: a job every 30 seconds, a new chain tip every 10 minutes, one block
 * found by the pool, and one payment to all miners. Each record is timestamped with the start of its slot.
 */
final class DayEvents {
    /**
     * The slot in which the block is recorded as found; it starts on a full hour. The last share of the previous slot
     * is the block.
     */
    static final int FOUND_SLOT = 360;

    /** The ID of the worker that finds the block. */
    static final int FINDER_ID = 1;

    /** The network difficulty per miner, chosen so that a day's work equals one block. */
    private static final long DIFFICULTY_PER_MINER = 2_000_000_000L;

    private static final int IN_CHAIN_SLOT = FOUND_SLOT + 2;
    private static final int SLOTS_PER_BLOCK = 20;
    private static final int BLOCKS_PER_DAY = SteadyJournal.SLOTS / SLOTS_PER_BLOCK;
    private static final int MATURE_SLOT = FOUND_SLOT + 100 * SLOTS_PER_BLOCK;
    private static final int PAID_SLOT = MATURE_SLOT + SLOTS_PER_BLOCK;
    private static final int SENT_SLOT = PAID_SLOT + 1;
    private static final int CONFIRMED_SLOT = PAID_SLOT + 6 * SLOTS_PER_BLOCK;

    private static final long BLOCK_REWARD = 312_500_000;
    private static final int FEE = 50;
    private static final int OUTPUT_BYTES = 34;

    /** The payment as a percentage of a full window's earnings, which vary with luck. */
    private static final int PAID_PERCENT = 90;

    /** The percentage paid on the first day, when the window is not full. */
    private static final int FIRST_PAID_PERCENT = 20;

    private final int miners;
    private final int bits;
    private final byte[] transaction;

    DayEvents(int miners) {
        this.miners = miners;
        this.bits = Difficulty.of(DIFFICULTY_PER_MINER * miners).toTarget(1).toCompact();
        this.transaction = new byte[OUTPUT_BYTES * miners];
        for (int at = 0; at < transaction.length; at++) {
            transaction[at] = (byte) SteadyJournal.mix(at);
        }
    }

    /** Returns the network target in compact form. */
    int bits() {
        return bits;
    }

    /** Returns the number of records that precede the shares of a slot. */
    static int eventCount(int slot) {
        return switch (slot) {
            case FOUND_SLOT, IN_CHAIN_SLOT, MATURE_SLOT, PAID_SLOT, SENT_SLOT, CONFIRMED_SLOT -> 2;
            default -> 1;
        };
    }

    /** Returns the hash of the block that the pool finds on a day. */
    static Hash256 block(int day) {
        return SteadyJournal.hash(-1 - 2L * day);
    }

    /** Returns the height of the block that the pool finds on a day. */
    static int height(int day) {
        return day * BLOCKS_PER_DAY + FOUND_SLOT / SLOTS_PER_BLOCK;
    }

    private static Hash256 txid(int day) {
        return SteadyJournal.hash(-2 - 2L * day);
    }

    RecordView encode(ByteBuffer bytes, int day, int slot, int number, long millis) {
        if (number == eventCount(slot) - 1) {
            long previous = (long) day * BLOCKS_PER_DAY + slot / SLOTS_PER_BLOCK;
            PlainJob job = new PlainJob(SteadyJournal.job(day, slot), SteadyJournal.hash(previous), bits);
            return new JobRecord().encode(bytes, millis, job, BLOCK_REWARD, BLOCK_REWARD, 0);
        }
        return switch (slot) {
            case FOUND_SLOT -> block(bytes, day, millis, BlockRecord.Status.FOUND);
            case IN_CHAIN_SLOT -> block(bytes, day, millis, BlockRecord.Status.IN_CHAIN);
            case MATURE_SLOT -> block(bytes, day, millis, BlockRecord.Status.MATURE);
            case PAID_SLOT -> payment(bytes, day, millis);
            case SENT_SLOT -> status(bytes, day, millis, PaymentStatusRecord.Status.BROADCAST);
            default -> status(bytes, day, millis, PaymentStatusRecord.Status.CONFIRMED);
        };
    }

    private static RecordView block(ByteBuffer bytes, int day, long millis, BlockRecord.Status status) {
        long job = SteadyJournal.job(day, FOUND_SLOT - 1);
        int depth = status == BlockRecord.Status.MATURE ? MATURE_SLOT / SLOTS_PER_BLOCK : 0;
        return new BlockRecord()
                .encode(bytes, millis, status, height(day), block(day), job, FINDER_ID, depth, BLOCK_REWARD, 0);
    }

    private RecordView payment(ByteBuffer bytes, int day, long millis) {
        long amount = BLOCK_REWARD / miners * (day == 0 ? FIRST_PAID_PERCENT : PAID_PERCENT) / 100;
        List<Output> outputs = new ArrayList<>();
        for (int i = 0; i < miners; i++) {
            outputs.add(new Output(AccountTable.FIRST_MINER + i, amount, amount - FEE));
        }
        List<Input> inputs = List.of(new Input(block(day), 0));
        return new PaymentIntentRecord()
                .encode(bytes, millis, day + 1L, txid(day), (long) FEE * miners, inputs, outputs, transaction);
    }

    private static RecordView status(ByteBuffer bytes, int day, long millis, PaymentStatusRecord.Status status) {
        int depth = status == PaymentStatusRecord.Status.CONFIRMED ? 6 : 0;
        return new PaymentStatusRecord().encode(bytes, millis, day + 1L, status, depth, txid(day));
    }
}
