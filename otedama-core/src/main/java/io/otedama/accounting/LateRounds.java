package io.otedama.accounting;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.WeighingRecord;
import java.io.ByteArrayOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Prevents shares from being paid twice when a block reaches the journal late, after shares that were submitted later,
 * for example following a crash. The late block pays for its own round, but by then the ledger has also counted that
 * round's shares towards the following round. Not thread-safe.
 *
 * <ul>
 *   <li>If the following round is still open, the block that ends it will exclude those shares.
 *   <li>If an immature block has ended it, that block's reward is divided again without those shares.
 *   <li>If a mature block has ended it, that block's credits stay as they are.
 * </ul>
 */
final class LateRounds {
    private final BlockWeigher weigher;
    private final ByteArrayOutputStream parts = new ByteArrayOutputStream();

    /** The last record of the newest round that a mature block has paid. */
    private long paidUntil;

    /** The rounds of late blocks that the current round still includes. */
    private @Nullable EndedRounds open;

    /** The rounds of the last late block whose shares a mature block had already paid. */
    private @Nullable EndedRounds paid;

    LateRounds(BlockWeigher weigher) {
        this.weigher = weigher;
    }

    /**
     * Collects one part of a weighing, and returns the weighing once it is complete; null until then. Parts left by a
     * writer that crashed earlier are dropped.
     */
    @Nullable
    LateWeighing collect(WeighingRecord record) {
        if (record.part() == 0) {
            parts.reset();
        }
        parts.writeBytes(record.content());
        if (record.part() + 1 < record.parts()) {
            return null;
        }
        byte[] all = parts.toByteArray();
        parts.reset();
        return LateWeighing.read(all);
    }

    /**
     * Assigns a late block its rounds.
     *
     * @param next the first later block that has ended a round and is not mature
     */
    void assignRounds(UnsettledBlock late, EndedRounds rounds, @Nullable UnsettledBlock next) {
        long firstShare = next == null ? weigher.firstShare() : next.firstShare;
        boolean isUnpaid = paidUntil <= rounds.lastSequence() || (next != null && next.consumed);
        boolean hasStartedSince = rounds.isLegacy() && late.firstShare != 0 && firstShare > rounds.lastSequence();
        EndedRounds excluded = next == null ? open : next.excludedRounds();
        if (excluded != null && excluded.isOfBackup() && excluded.lastSequence() >= rounds.lastSequence()) {
            late.consumed = true; // Its round has left the following one already, as part of the backup's.
        } else if (!isUnpaid || hasStartedSince) {
            late.consumed = true;
            if (paid != null
                    && paid.knownBlocks() == rounds.knownBlocks()
                    && paid.lastSequence() <= rounds.lastSequence()) {
                late.excludeRounds(paid, weigher);
            }
            paid = rounds;
        } else if (next == null) {
            late.excludeRounds(open, weigher);
            open = rounds;
        } else {
            late.consumed = next.consumed;
            late.excludeRounds(next.excludedRounds(), weigher);
            next.excludeRounds(rounds, weigher);
        }
    }

    /** Has the next block exclude a backup's rounds. They include those of any earlier late block. */
    void excludeFromNext(EndedRounds ofBackup) {
        open = ofBackup;
    }

    /** Returns a backup's rounds that have ended, but that the schemes still hold; null if there are none. */
    @Nullable
    EndedRounds endedByLostBlock() {
        return open != null && open.isOfBackup() ? open : null;
    }

    /** Excludes the rounds of late blocks from a block that has just been found. */
    void onWeighed(UnsettledBlock block) {
        if (block.terms.roundBased()) {
            block.excludeRounds(open, weigher);
            open = null;
        }
    }

    boolean hasPaidRoundAfter(long sequence) {
        return paidUntil > sequence;
    }

    void onMature(UnsettledBlock block) {
        if (block.terms.roundBased()) {
            paidUntil = Math.max(paidUntil, block.lastShare);
        }
    }

    void write(StateWriter out) {
        out.putBytes(parts.toByteArray()).putLong(paidUntil);
        EndedRounds.write(out, open);
        EndedRounds.write(out, paid);
    }

    void read(StateReader in) {
        parts.writeBytes(in.getBytes());
        paidUntil = in.getLong();
        open = EndedRounds.read(in);
        paid = EndedRounds.read(in);
    }
}
