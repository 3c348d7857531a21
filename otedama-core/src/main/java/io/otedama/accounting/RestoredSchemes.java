package io.otedama.accounting;

import io.otedama.ledger.AccountTable;
import io.otedama.ledger.BlockBook;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.ReconciliationRecord;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Brings the payout schemes of a restored ledger up to date. Their state is that of the backup, whose shares the lost blocks have
 * paid since. The pool mines while its sheet is open, so this keeps what separates those shares from the later ones. Not
 * thread-safe.
 *
 * <ul>
 *   <li>The first lost block has ended the backup's rounds.
 *   <li>Each lost block reaches {@link io.otedama.payout.PayoutBook#afterBlock}, like a block that is recorded late.
 *   <li>Each lost block of the primary coin stands for one block's worth of lost work in every coin's windows.
 *   <li>The approved parts pay the {@link BackupDebts}.
 * </ul>
 */
final class RestoredSchemes {
    private final LedgerState state;

    /** The record that opened the latest restore; 0 if there is none, or older rules applied. */
    private long sequence;

    /** The height of the last block that the backup accounts for. */
    private int knownHeight;

    private int lostBlocks;
    private PastScores scores = PastScores.NONE;

    /** Null once a lost block or a mature one has ended them. */
    private @Nullable EndedRounds rounds;

    /** How the credits of that mature block change if a block was lost, in base units by account. */
    private final Map<Integer, Long> redivision = new TreeMap<>();

    RestoredSchemes(LedgerState state) {
        this.state = state;
    }

    /** @param hasOpenSheet whether the backup still awaited the first sheet of an earlier restore */
    void onRestored(long recordSequence, RestoreGap gap, boolean hasOpenSheet) {
        if (!state.rules.tracksRoutine()) {
            return;
        }
        sequence = recordSequence;
        // This restore's sheet divides the earlier one's lost rewards too, by this backup's weights.
        if (!hasOpenSheet || lostBlocks > 0) {
            knownHeight = highestKnownBlock(gap);
        }
        lostBlocks = 0;
        scores = state.schemes.scores();
        Map<Long, byte[]> open = state.schemes.rounds();
        open.values().removeIf(this::isEmpty);
        watch(EndedRounds.ofBackup(sequence, open));
        redivision.clear();
        state.schemes.backupDebts().onRestored(state.schemes.heldCredits());
    }

    /** Returns whether the latest restore was opened under rules that keep the backup's schemes. */
    boolean hasRestore() {
        return sequence != 0;
    }

    private void watch(@Nullable EndedRounds ofBackup) {
        rounds = ofBackup;
        state.lifecycle.beforeMaturity(this::beforeMaturity);
    }

    /** An empty round gives its finder the weight 1. */
    private boolean isEmpty(byte[] round) {
        return state.schemes
                .weigh(round, AccountTable.POOL)
                .byAccount()
                .equals(Map.of(AccountTable.POOL, BigInteger.ONE));
    }

    private int highestKnownBlock(RestoreGap gap) {
        IntStream blocks = state.blocks.list().stream()
                .filter(block -> block.status() == Status.IN_CHAIN || block.status() == Status.MATURE)
                .mapToInt(BlockBook.Entry::height);
        IntStream rewards = state.recovered.list().stream()
                .filter(reward ->
                        !reward.isUnassigned() || gap.unassignedInBackup().contains(reward.block()))
                .mapToInt(RecoveredRewards.Reward::height);
        return IntStream.concat(blocks, rewards).max().orElse(0);
    }

    /** See {@link Reconciliations#schemeUpdates}. */
    List<ReconciliationRecord> updates(SheetApproval approval, RestoreGap gap, boolean isMerged, long nowMillis) {
        Stream<Integer> recovered = state.recovered.list().stream()
                .map(RecoveredRewards.Reward::height)
                .filter(height -> height <= gap.height());
        int total = (int) Stream.concat(recovered, approval.rewards().stream().map(SheetApproval.Reward::height))
                .filter(height -> height > knownHeight)
                .distinct()
                .count();
        if (!hasRestore() || total <= lostBlocks) {
            return List.of();
        }
        ReconciliationRecord blocks = ReconciliationRecord.lostBlocks(nowMillis, sequence, total);
        return isMerged ? List.of(blocks) : List.of(ReconciliationRecord.lostWork(nowMillis, sequence, total), blocks);
    }

    void onLostBlocks(ReconciliationRecord record, RestoreGap gap) {
        if (record.afterSequence() != sequence) {
            state.decisions.reject(record);
            return;
        }
        if (rounds != null && !hasRecordedRoundEnd(gap)) {
            state.lifecycle.endRounds(rounds);
        }
        rounds = null;
        postRedivision(gap);
        for (; lostBlocks < record.blocks(); lostBlocks++) {
            state.schemes.afterBlock(AccountTable.POOL, sequence, scores);
        }
        state.schemes.publishTerms();
    }

    /** Returns whether a block of the lost period, such as a regional server's, has ended the backup's rounds by itself. */
    private boolean hasRecordedRoundEnd(RestoreGap gap) {
        UnsettledBlock next = state.lifecycle.nextRoundEnd(sequence);
        BlockBook.Entry entry = next == null ? null : state.blocks.find(next.hash);
        return entry != null && gap.includes(entry);
    }

    /** The ledger drops the weights of a mature block, so this is the last moment to divide it without the backup's rounds. */
    private void beforeMaturity(UnsettledBlock block) {
        RestoreGap gap = state.reconciliations.gap().orElse(null);
        if (rounds == null || gap == null) {
            return;
        }
        state.lifecycle.divideWithout(block, rounds).ifPresent(shares -> {
            rounds = null;
            if (!hasRecordedRoundEnd(gap)) {
                shares.owed().forEach(redivision::put);
                block.shares.owed().forEach((account, amount) -> redivision.merge(account, -amount, Math::addExact));
                redivision.values().removeIf(change -> change == 0);
            }
        });
    }

    /** What has been paid out meanwhile cannot be taken back, and the gains shrink by as much. */
    private void postRedivision(RestoreGap gap) {
        Map<Integer, Long> gains = new TreeMap<>(redivision);
        gains.values().removeIf(change -> change < 0);
        long taken = 0;
        for (Map.Entry<Integer, Long> change : redivision.entrySet()) {
            if (change.getValue() < 0) {
                int owner = state.ledger.owner(change.getKey());
                long amount = Math.min(-change.getValue(), laterEarnings(owner, gap));
                state.ledger.post(owner, Bucket.PAYABLE, -amount);
                state.transfers.onDebit(owner);
                taken += amount;
            }
        }
        RewardCredits.limitedTo(taken, gains)
                .forEach((account, gain) -> state.ledger.post(account, Bucket.PAYABLE, gain));
        redivision.clear();
    }

    /** Call before an approved part is posted. The scheme may have credited the debt that it pays while the sheet was open. */
    void onPart(int account, long part, RestoreGap gap) {
        BackupDebts debts = state.schemes.backupDebts();
        debts.onPart(account, part);
        long earned = laterEarnings(account, gap);
        long repeated = earned - debts.deductFrom(account, earned);
        if (repeated > 0) {
            state.ledger.post(account, Bucket.PAYABLE, -repeated);
            state.ledger.post(AccountTable.RESERVE, Bucket.PAYABLE, repeated);
        }
    }

    /** Returns the part of a payable balance that no sheet needs for its debits. */
    private long laterEarnings(int account, RestoreGap gap) {
        return Math.max(
                0, state.ledger.balance(account, Bucket.PAYABLE) - gap.owed().getOrDefault(account, 0L));
    }

    void write(StateWriter out) {
        out.putLong(sequence).putInt(knownHeight).putInt(lostBlocks);
        scores.write(out);
        EndedRounds.write(out, rounds);
        out.putAll(redivision, (account, change) -> out.putInt(account).putLong(change));
        state.schemes.backupDebts().write(out);
    }

    void read(StateReader in) {
        sequence = in.getLong();
        knownHeight = in.getInt();
        lostBlocks = in.getInt();
        scores = PastScores.read(in);
        watch(EndedRounds.read(in));
        redivision.putAll(in.getMap(in::getInt, in::getLong));
        state.schemes.backupDebts().read(in);
    }
}
