package io.otedama.accounting;

import io.otedama.accounting.RestoreState.Stage;
import io.otedama.chain.Hash256;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.BlockBook;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.payout.BlockWeights;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.ReconciliationRecord;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Brings the payout schemes of a restored ledger up to date. Their state is that of the backup, whose shares the lost blocks have
 * paid since. The pool mines before it knows of those blocks, so this keeps what separates those shares from the later ones. Not
 * thread-safe.
 *
 * <ul>
 *   <li>The first lost block has ended the backup's rounds.
 *   <li>Each lost block reaches {@link io.otedama.payout.PayoutBook#afterBlock}, like a block that is recorded late.
 *   <li>Each lost block of the primary coin stands for one block's worth of lost work in every coin's windows and scores.
 *   <li>The approved parts pay the {@link BackupDebts}.
 * </ul>
 *
 * <p>This happens once the wallet or the chain shows the lost blocks and the regional servers have caught up, and at
 * the latest with the sheet's approval. A round ends only once a lost block has the confirmations of a final payment.
 * Until then, a block that has paid that round since the restore stays undivided at a signer, and the difference cannot
 * be settled. The remaining shares of a window divide the lost ones' part, whereas lost shares get no decaying score.
 */
public final class RestoredSchemes {
    private final LedgerState state;
    private final Redivision redivision;

    /** The record that opened the latest restore, or its {@link BackupEnd}; 0 if there is none, or older rules applied. */
    private long sequence;

    /** The height of the last block that the backup accounts for. */
    private int knownHeight;

    private int lostBlocks;

    /** The blocks' worth of lost work by which the scores have decayed. */
    private int lostWork;

    private boolean lacksHeldCredits;
    private PastScores scores = PastScores.NONE;

    /** Null once a lost block or a mature one has ended them. */
    private @Nullable EndedRounds rounds;

    /** The weights just before the first update, which divide the lost rewards. Null unless those have yet to be shared. */
    private @Nullable BlockWeights weightsBeforeUpdate;

    RestoredSchemes(LedgerState state) {
        this.state = state;
        this.redivision = new Redivision(state);
    }

    /**
     * @param previous the restore before this one, if any
     * @param hasOpenSheet whether the backup still awaited that one's first sheet
     */
    void onRestored(long recordSequence, RestoreGap gap, @Nullable RestoreGap previous, boolean hasOpenSheet) {
        if (!state.rules.tracksRoutine()) {
            return;
        }
        sequence = recordSequence;
        // This restore's sheet divides the lost rewards of an open one too, by the weights before their update.
        if (previous != null && weightsBeforeUpdate != null) {
            gap.inheritWeights(previous);
            if (lostBlocks > 0) {
                knownHeight = Math.max(highestKnownBlock(gap), previous.height());
            }
        } else if (!hasOpenSheet || lostBlocks > 0) {
            knownHeight = highestKnownBlock(gap);
            weightsBeforeUpdate = null;
        }
        lostWork = 0;
        lostBlocks = 0;
        scores = state.schemes.scores();
        Map<Long, byte[]> open = state.schemes.rounds();
        open.values().removeIf(this::isEmpty);
        watch(EndedRounds.ofBackup(sequence, open));
        redivision.cancel();
        state.schemes.backupDebts().onRestored();
        if (state.rules.tracksLostWork()) {
            lacksHeldCredits = state.schemes.mayHoldCredits();
        } else { // Journals of format 14 lack the amounts, but their digests include them.
            state.schemes.backupDebts().onHeld(state.schemes.heldCredits());
        }
    }

    /** Returns whether the latest restore was opened under rules that keep the backup's schemes. */
    boolean hasRestore() {
        return sequence != 0;
    }

    /** Returns whether a {@link BackupEnd} has shown that the pool mined between the lost blocks and this restore. */
    private boolean isOpenedLate() {
        return hasRestore() && sequence < state.restores.openedSequence();
    }

    /** Returns whether a block's credits must stay out of the restored balances, although it is older than the restore. */
    boolean dividesEarlierBlockAgain(Hash256 hash) {
        return isOpenedLate() && redivision.isPendingFor(hash);
    }

    /** Returns whether a {@link BackupEnd} can still be journaled. */
    public boolean takesBackupEnd() {
        return state.rules.tracksLostWork()
                && state.reconciliations.stage() == Stage.FIRST_SHEET
                && lostBlocks == 0
                && !isOpenedLate();
    }

    /** Returns the blocks of the open sheet's rewards that the ledger has recovered, by height. */
    public NavigableMap<Integer, Hash256> recoveredBlocks() {
        NavigableMap<Integer, Hash256> blocks = new TreeMap<>();
        openGap()
                .ifPresent(gap -> state.recovered.list().stream()
                        .filter(reward -> reward.isUnassigned() && gap.hasLost(reward))
                        .forEach(reward -> blocks.put(reward.height(), reward.block())));
        return blocks;
    }

    /** Returns whether a scheme pays by rounds. */
    public boolean hasRounds() {
        return !state.schemes.rounds().isEmpty();
    }

    boolean hasUnpaidRounds() {
        return rounds != null && !state.lifecycle.hasPaidRoundAfter(sequence);
    }

    BackupEnd toBackupEnd(long fromMillis, int lostHeight, BlockWeights weights) {
        if (!state.rules.tracksLostWork()) {
            return BackupEnd.unknown(lostHeight);
        }
        EndedRounds unpaid = hasRounds() && hasUnpaidRounds() ? rounds : null;
        return new BackupEnd(
                knownHeight,
                new BackupEnd.Schemes(sequence, fromMillis, lostHeight, weights, scores, unpaid, redivision.toBytes()));
    }

    /** Returns false, and changes nothing, if a block has paid its rounds since it was computed. */
    boolean onBackupEnd(BackupEnd end, RestoreGap gap) {
        BackupEnd.Schemes earlier = end.schemes();
        if (earlier == null) {
            knownHeight = Math.max(knownHeight, end.knownHeight());
            return true;
        }
        if (!takesBackupEnd() || (earlier.rounds() != null && state.lifecycle.hasPaidRoundAfter(earlier.sequence()))) {
            return false;
        }
        knownHeight = end.knownHeight();
        sequence = earlier.sequence();
        if (lostWork == 0) { // Otherwise the primary coin's lost work has changed the saved scores already.
            scores = earlier.scores();
        }
        watch(earlier.rounds());
        redivision.adopt(earlier.redivision(), gap);
        weightsBeforeUpdate = earlier.weights();
        gap.setWeights(earlier.lostHeight(), earlier.weights());
        state.restores.extendBackTo(earlier.fromMillis());
        return true;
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

    /** Returns the restore whose first sheet the operator is asked for, if there is one. */
    public Optional<RestoreGap> openGap() {
        return state.reconciliations.gap().filter(gap -> hasRestore() && !gap.isApproved() && isUnfinished());
    }

    /** A restore that only a lost payment has revealed is merely noted. */
    private boolean isUnfinished() {
        return state.restores.openGap().isPresent() || state.restoreStatus.isNotedAsRestored();
    }

    /** Returns how many lost blocks of the latest restore the schemes know of. */
    public int lostBlocks() {
        return lostBlocks;
    }

    /** Returns the records of the credits that the restored scheme holds back, unless the journal has them. */
    public List<ReconciliationRecord> heldCreditRecords(long nowMillis) {
        return lacksHeldCredits
                ? ReconciliationRecord.heldCredits(nowMillis, sequence, state.schemes.heldCredits())
                : List.of();
    }

    void onHeldCredits(ReconciliationRecord record) {
        if (lacksHeldCredits && record.afterSequence() == sequence) {
            state.schemes.backupDebts().onHeld(record.credits());
            lacksHeldCredits = record.remainingParts() > 0;
        }
    }

    /**
     * Returns the records that report lost blocks while the first sheet is open. An orphan counts for windows and scores like any
     * block, but ends no round, so rounds wait for a final block.
     *
     * @param heights those of the lost blocks, in addition to the rewards that the ledger has recovered
     * @param finalHeight the highest block that is final
     */
    public List<ReconciliationRecord> earlyUpdates(
            List<Integer> heights, int finalHeight, boolean isMerged, long nowMillis) {
        RestoreGap gap = openGap().orElse(null);
        if (gap == null || gap.height() == RestoreGap.UNKNOWN_HEIGHT || !state.rules.tracksLostWork()) {
            return List.of();
        }
        List<Integer> lost = lostHeights(heights.stream(), gap);
        boolean isFinal = !hasRounds() || lost.stream().anyMatch(height -> height <= finalHeight);
        // The operator must see on the sheet what cannot be taken back.
        return isFinal && paidOutOfRedivision().isEmpty() ? records(lost.size(), isMerged, nowMillis) : List.of();
    }

    /** See {@link Reconciliations#schemeUpdates}. */
    List<ReconciliationRecord> updates(Stream<Integer> heights, RestoreGap gap, boolean isMerged, long nowMillis) {
        List<Integer> lost = lostHeights(heights, gap);
        return Stream.concat(heldCreditRecords(nowMillis).stream(), records(lost.size(), isMerged, nowMillis).stream())
                .toList();
    }

    private List<Integer> lostHeights(Stream<Integer> found, RestoreGap gap) {
        Stream<Integer> recovered = state.recovered.list().stream()
                .map(RecoveredRewards.Reward::height)
                .filter(height -> height <= gap.height());
        return Stream.concat(recovered, found)
                .filter(height -> height > knownHeight)
                .distinct()
                .toList();
    }

    private List<ReconciliationRecord> records(int total, boolean isMerged, long nowMillis) {
        if (!hasRestore() || total <= lostBlocks) {
            return List.of();
        }
        ReconciliationRecord blocks = ReconciliationRecord.lostBlocks(nowMillis, sequence, total);
        return isMerged ? List.of(blocks) : List.of(ReconciliationRecord.lostWork(nowMillis, sequence, total), blocks);
    }

    void onLostWork(ReconciliationRecord record) {
        keepWeights();
        if (state.rules.tracksLostWork() && hasRestore() && record.blocks() > lostWork) {
            state.schemes.decayScores(record.blocks() - lostWork, sequence, scores);
            lostWork = record.blocks();
        }
        state.schemes.onLostWork(record.afterSequence(), record.blocks());
    }

    private void keepWeights() {
        if (state.rules.tracksLostWork() && weightsBeforeUpdate == null) {
            weightsBeforeUpdate = PendingWeights.weights(state);
        }
    }

    /** Returns the weights by which the scheme shares a recovered reward. An update has removed the very shares that earned it. */
    BlockWeights recoveryWeights(BlockValue value) {
        return weightsBeforeUpdate != null && BackupWeights.hasMiners(weightsBeforeUpdate)
                ? weightsBeforeUpdate
                : PendingWeights.weights(state, value);
    }

    /** Call once a record other than a share is committed. */
    void afterCommit() {
        if (weightsBeforeUpdate != null
                && (state.reconciliations.gap().filter(RestoreGap::isApproved).isPresent()
                        || (!isUnfinished() && state.recovered.unassigned() == 0))) {
            weightsBeforeUpdate = null;
        }
    }

    void onLostBlocks(ReconciliationRecord record, RestoreGap gap) {
        if (record.afterSequence() != sequence) {
            state.decisions.reject(record);
            return;
        }
        keepWeights();
        if (rounds != null && !hasRecordedRoundEnd(gap)) {
            state.lifecycle.endRounds(rounds);
        }
        rounds = null;
        redivision.post(gap);
        for (; lostBlocks < record.blocks(); lostBlocks++) {
            state.schemes.afterBlock(AccountTable.POOL, sequence, scores);
        }
        state.schemes.publishTerms();
    }

    /** Returns whether a block of the lost period, such as a regional server's, has ended the backup's rounds by itself. */
    private boolean hasRecordedRoundEnd(RestoreGap gap) {
        UnsettledBlock next = state.lifecycle.nextRoundEnd(sequence);
        BlockBook.Entry entry = next == null ? null : state.blocks.find(next.hash);
        return entry != null && gap.includes(entry) && (!isOpenedLate() || entry.jobNumber() == BlockRecord.REMOTE_JOB);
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
                redivision.prepare(block, shares);
            }
        });
    }

    /** Returns whether a block's credits would change if the open sheet turned out to have a lost block. */
    boolean mayDivideAgain(Hash256 hash) {
        RestoreGap gap = openGap().orElse(null);
        if (gap == null) {
            return false;
        }
        if (state.blocks.hasMatured(hash)) {
            return redivision.isPendingFor(hash);
        }
        UnsettledBlock block = state.lifecycle.find(hash);
        return block != null
                && block.posted
                && rounds != null
                && !hasRecordedRoundEnd(gap)
                && !state.lifecycle
                        .divideWithout(block, rounds)
                        .orElse(block.shares)
                        .equals(block.shares);
    }

    /** Returns the credits of a block if they may have changed since it matured. */
    Optional<AccountAmounts> creditsOf(Hash256 hash) {
        return redivision.creditsOf(hash);
    }

    /** Returns the base units of a payable balance that a lost block on the open sheet would give to other miners. */
    public long provisional(int account) {
        return openGap().isPresent() ? redivision.debits().getOrDefault(account, 0L) : 0;
    }

    /** Returns the base units that a lost block would take back from each account, but that have left its balance. */
    public Map<String, Long> paidOutOfRedivision() {
        Map<String, Long> paid = new TreeMap<>();
        RestoreGap gap = state.reconciliations.gap().orElseThrow();
        redivision
                .debits()
                .forEach((account, debit) ->
                        paid.put(state.accounts.name(account), debit - gap.laterEarnings(account, state.ledger)));
        paid.values().removeIf(amount -> amount <= 0);
        return paid;
    }

    /** Call before an approved part is posted. The scheme may have credited the debt that it pays while the sheet was open. */
    void onPart(int account, long part, RestoreGap gap) {
        BackupDebts debts = state.schemes.backupDebts();
        debts.onPart(account, part);
        long earned = gap.laterEarnings(account, state.ledger);
        long repeated = earned - debts.deductFrom(account, earned);
        if (repeated > 0) {
            state.ledger.post(account, Bucket.PAYABLE, -repeated);
            state.ledger.post(AccountTable.RESERVE, Bucket.PAYABLE, repeated);
        }
    }

    void write(StateWriter out) {
        out.putLong(sequence).putInt(knownHeight).putInt(lostBlocks);
        scores.write(out);
        EndedRounds.write(out, rounds);
        redivision.write(out);
        state.schemes.backupDebts().write(out);
        if (state.rules.tracksLostWork()) {
            out.putInt(lostWork).putBoolean(lacksHeldCredits).putBoolean(weightsBeforeUpdate != null);
            if (weightsBeforeUpdate != null) {
                weightsBeforeUpdate.write(out);
            }
        }
    }

    void read(StateReader in) {
        sequence = in.getLong();
        knownHeight = in.getInt();
        lostBlocks = in.getInt();
        scores = PastScores.read(in);
        watch(EndedRounds.read(in));
        redivision.read(in);
        state.schemes.backupDebts().read(in);
        if (state.rules.tracksLostWork()) {
            lostWork = in.getInt();
            lacksHeldCredits = in.getBoolean();
            weightsBeforeUpdate = in.getBoolean() ? BlockWeights.read(in) : null;
        }
    }
}
