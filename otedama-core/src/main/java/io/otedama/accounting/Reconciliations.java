package io.otedama.accounting;

import static io.otedama.operation.Operation.LEDGER_RECONCILE;

import io.otedama.accounting.RestoreGap.Source;
import io.otedama.accounting.RestoreState.Procedure;
import io.otedama.accounting.RestoreState.Stage;
import io.otedama.accounting.SheetApproval.Line;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.BlockBook;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.FeeListener;
import io.otedama.ledger.HistoryGap;
import io.otedama.ledger.PostingCause;
import io.otedama.ledger.PostingListener;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.payout.BlockWeights;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.AssignmentRecord;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.ReceiptRecord;
import io.otedama.spi.ReconciliationRecord;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The ledger's side of {@code ledger reconcile}. It keeps the {@link RestoreGap} up to date, and posts an approved sheet:
 * exactly the amounts in its records, and all of them or none. Not thread-safe, except where a method says so.
 *
 * <p>An approval credits first. Its payments are debited by their usual records, which follow it. Until they all have, they
 * wait here and no balance is paid, so that a start after a crash can finish them without a further decision.
 */
public final class Reconciliations {
    private final LedgerState state;
    private final RestoredSchemes restoredSchemes;
    private @Nullable RestoreGap gap;
    private final EarlierRestores earlier = new EarlierRestores();
    private final List<byte[]> parts = new ArrayList<>();
    private final Deque<SheetBooking> bookings = new ArrayDeque<>();
    private String lastId = "";
    private long lastSequence;

    // These describe the record that is being applied.
    private Source recordSource = Source.OTHER;
    private Source sharesSource = Source.LATER_WORK;
    private boolean opensGap;

    private volatile Stage stage = Stage.NONE;
    private volatile boolean lacksHeight;

    /**
     * What the backup's weights make of an amount, in base units.
     *
     * @param parts by account, including the reserve and the donation. With the fee they add up to less than the amount
     *     if the weights do not show who earned it
     */
    public record Estimate(long fee, Map<String, Long> parts) {}

    Reconciliations(LedgerState state) {
        this.state = state;
        this.restoredSchemes = new RestoredSchemes(state);
    }

    /**
     * Makes the ledger after this record the restored one. A restore for which
     * {@code payout book} has booked a payment stays with that procedure, whose offsets a sheet would not know.
     */
    void onRestored() {
        if (state.rules.supportsReconciliation() && !state.restores.hasBookedPayment()) {
            state.schemes.publishTerms(); // Credits the backup's shares, which later ones must not be mixed with.
            opensGap = true;
        }
    }

    /** Leaves the restore to {@code payout book} and {@code ledger close-restore}, which have booked first. */
    void onDeprecatedProcedure() {
        gap = null;
    }

    /** Notes that this record credits a regional server's shares that were mined on the block at this height. */
    void onBacklog(int height) {
        sharesSource = gap != null && height <= gap.height() ? Source.EARLIER_WORK : Source.LATER_WORK;
        earlier.onBacklog(height);
    }

    /** Notes that this record credits a block whose recovered reward had been shared. */
    void onRewardWithdrawn(Hash256 block) {
        if (gap != null) {
            gap.onRewardWithdrawn(block);
        }
        earlier.onRewardWithdrawn(block);
    }

    void onRecord(ReconciliationRecord record) {
        if (record.isBoundary()) {
            gap().ifPresent(open -> open.onTip(record.height()));
        } else if (record.isLostWork()) {
            restoredSchemes.onLostWork(record);
        } else if (record.isHeldCredits()) {
            restoredSchemes.onHeldCredits(record);
        } else if (record.isLostBlocks()) {
            gap().ifPresent(open -> restoredSchemes.onLostBlocks(record, open));
        } else {
            onPart(record);
        }
    }

    private void onPart(ReconciliationRecord record) {
        if (record.part() == 0) {
            parts.clear(); // An approval was interrupted.
        }
        if (record.part() != parts.size()) {
            state.decisions.reject(record);
            return;
        }
        parts.add(record.content());
        if (parts.size() == record.parts() && !applyParts(record.isBackupEnd(), takeParts())) {
            state.decisions.reject(record);
        }
    }

    /** Returns false, and changes nothing, if the ledger has changed since they were computed. */
    private boolean applyParts(boolean isBackupEnd, byte[] content) {
        if (gap == null) {
            return false;
        }
        if (isBackupEnd) {
            return restoredSchemes.onBackupEnd(BackupEnd.of(content), gap);
        }
        SheetApproval approval = SheetApproval.of(content);
        if (!isCurrent(approval, gap) || !isCovered(approval)) {
            return false;
        }
        post(approval, gap);
        return true;
    }

    private byte[] takeParts() {
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        parts.forEach(whole::writeBytes);
        parts.clear();
        return whole.toByteArray();
    }

    private boolean isCurrent(SheetApproval approval, RestoreGap open) {
        return approval.gap() == open.boundaryMillis()
                && approval.revision() == open.revision()
                && bookings.isEmpty()
                && approval.rewards().stream().allMatch(state.recovered::canShare)
                && state.earnings.canShare(approval.receipts());
    }

    /** Returns whether the lines divide exactly the income, and overdraw nobody. */
    private boolean isCovered(SheetApproval approval) {
        return sum(approval.lines(), Line::part) == approval.income()
                && sum(approval.lines(), Line::correction) == 0
                && approval.lines().stream().noneMatch(this::overdraws);
    }

    private static long sum(List<Line> lines, ToLongFunction<Line> amount) {
        return lines.stream().mapToLong(amount).reduce(0, Math::addExact);
    }

    private boolean overdraws(Line line) {
        int account = state.accounts.find(line.account());
        long balance = account < 0 ? 0 : state.ledger.balance(state.ledger.owner(account), Bucket.PAYABLE);
        boolean mayBeNegative = account >= 0 && account < AccountTable.FIRST_MINER;
        return !mayBeNegative && balance + line.part() + line.correction() < 0;
    }

    private void post(SheetApproval approval, RestoreGap open) {
        approval.rewards().forEach(state.recovered::onSharedBySheet);
        approval.receipts().forEach(state.earnings::onSharedBySheet);
        for (Line line : approval.lines()) {
            int account = state.ledger.owner(state.accounts.acquire(line.account()));
            restoredSchemes.onPart(account, line.part(), open);
            state.ledger.post(PostingCause.LOST_INCOME, account, Bucket.PAYABLE, line.part());
            state.ledger.post(account, Bucket.PAYABLE, line.correction());
            state.transfers.onDebit(account);
            open.onLine(account, line);
        }
        for (SheetBooking booking : approval.bookings()) {
            if (booking instanceof SheetBooking.Payment payment) {
                payment.debits().forEach(debit -> state.accounts.acquire(debit.payee()));
            }
            bookings.add(booking);
        }
        if (!open.isApproved()) {
            state.restores.onReconciled(new HistoryGap(approval.fromMillis(), open.boundaryMillis()));
        }
        lastId = approval.id(open.approvals());
        open.onApproved(approval);
        state.restoreStatus.onApproved(state.ledger.sequence());
        earlier.add(state.restoreOffsets.end());
        state.schemes.publishTerms();
        lastSequence = state.ledger.sequence();
    }

    /** Call once a record other than a share has made its postings. */
    void beforeCommit(RecordView record) {
        if (gap != null) {
            recordSource = sourceOf(record, gap);
        }
    }

    private Source sourceOf(RecordView record, RestoreGap open) {
        RecordType type = record.type();
        if (type == RecordType.BLOCK) {
            BlockBook.Entry block = state.blocks.find(BlockRecord.of(record).hash());
            if (block != null) {
                earlier.onBlock(block);
            }
            return work(
                    block != null && open.includes(block) && !restoredSchemes.dividesEarlierBlockAgain(block.hash()));
        }
        if (type == RecordType.RECEIPT) {
            return work(open.includes(ReceiptRecord.of(record).receipt()));
        }
        if (type == RecordType.ASSIGNMENT) {
            AssignmentRecord assignment = AssignmentRecord.of(record);
            Earnings.Receipt receipt = state.earnings.find(assignment.txid(), assignment.address());
            return work(receipt != null && !assignment.isAdditional() && open.includes(receipt.paid()));
        }
        if (type == RecordType.PAYMENT_INTENT && open.isApproved() && open.isReopened() && bookings.isEmpty()) {
            return Source.PAYMENT_DURING_HOLD;
        }
        // The lines of an approval have been counted already.
        boolean isLeftOut = type == RecordType.RECONCILIATION
                || (type == RecordType.CORRECTION && CorrectionRecord.of(record).isAdditional());
        return isLeftOut ? Source.LATER_WORK : Source.OTHER;
    }

    private static Source work(boolean isEarlier) {
        return isEarlier ? Source.EARLIER_WORK : Source.LATER_WORK;
    }

    /** Returns a listener that counts each posting, and passes it on. */
    PostingListener countingFor(PostingListener next) {
        return new PostingListener() {
            @Override
            public void onPosting(long sequence, int account, Bucket bucket, long delta) {
                onPosting(sequence, account, bucket, delta, PostingCause.RECORD);
            }

            @Override
            public void onPosting(long sequence, int account, Bucket bucket, long delta, PostingCause cause) {
                count(account, bucket, delta, cause);
                next.onPosting(sequence, account, bucket, delta, cause);
            }

            @Override
            public @Nullable FeeListener feeListener() {
                return next.feeListener();
            }
        };
    }

    private void count(int account, Bucket bucket, long delta, PostingCause cause) {
        if (gap != null && bucket == Bucket.PAYABLE && account != AccountTable.CHAIN) {
            Source source = switch (cause) {
                case RECORD, LOST_INCOME -> recordSource;
                case SHARES -> sharesSource;
                case COINBASE_DEBT, OVERPAYMENT -> Source.OTHER;
            };
            long repeated = switch (cause) {
                case RECORD -> earlier.countBlock(account, delta, gap);
                case SHARES -> earlier.countShares(account, delta, gap);
                case LOST_INCOME, COINBASE_DEBT, OVERPAYMENT -> 0;
            };
            gap.onPosting(account, delta - repeated, state.ledger.balance(account, Bucket.PAYABLE), source);
        }
    }

    /** Call once a record other than a share is committed. */
    void afterCommit(RecordView record) {
        if (opensGap) {
            openGap(record.sequence(), record.epochMillis());
        }
        SheetBooking next = bookings.peek();
        if (next != null && next.isCompletedBy(record) && !state.decisions.isRejected(record.sequence())) {
            bookings.remove();
        }
        opensGap = false;
        sharesSource = Source.LATER_WORK;
        earlier.afterCommit();
        restoredSchemes.afterCommit();
        publishStage();
    }

    void openGap(long sequence, long nowMillis) {
        RestoreGap next = RestoreGap.open(state, nowMillis, gap);
        restoredSchemes.onRestored(sequence, next, gap, stage == Stage.FIRST_SHEET);
        if (gap != null && gap.isApproved() && !gap.isReopened()) {
            earlier.add(gap.replacedBy(next));
        }
        gap = next;
    }

    private void publishStage() {
        stage = currentStage();
        lacksHeight = gap != null && gap.height() == RestoreGap.UNKNOWN_HEIGHT;
    }

    private Stage currentStage() {
        boolean isPeriodOpen = state.restores.openGap().isPresent();
        if (gap == null) {
            return isPeriodOpen ? Stage.WITHOUT_SHEET : Stage.NONE;
        }
        if (isPeriodOpen && !gap.isApproved() && restoredSchemes.hasRestore()) {
            return Stage.FIRST_SHEET;
        }
        if (gap.isReopened()) {
            return Stage.FURTHER_SHEET;
        }
        if (!bookings.isEmpty()) {
            return Stage.BOOKING;
        }
        return isPeriodOpen ? Stage.FIRST_SHEET_WHILE_PAYING : Stage.CLOSED;
    }

    /** Returns the stage after the last record. Thread-safe. */
    public Stage stage() {
        return stage;
    }

    RestoreState restoreState() {
        return new RestoreState(
                stage,
                state.restoreStatus.comparison(),
                procedure(),
                gap == null ? OptionalInt.empty() : OptionalInt.of(gap.height()));
    }

    private Procedure procedure() {
        if (gap != null && lastSequence != 0) {
            return Procedure.SHEET;
        }
        return state.restores.hasBookedPayment() ? Procedure.DEPRECATED : Procedure.EITHER;
    }

    /** Returns the latest restore, approved or not; empty if there was none, or the deprecated procedure has it. */
    public Optional<RestoreGap> gap() {
        return Optional.ofNullable(gap);
    }

    /** Returns whether an earlier restore may have credited miners in place of the income at this height. */
    public boolean mayBeCoveredByEarlierRestore(int height) {
        return earlier.mayCoverReward(height);
    }

    /** Returns whether a restore waits for its {@link ReconciliationRecord#boundary}. Thread-safe. */
    public boolean lacksHeight() {
        return lacksHeight;
    }

    /** Returns the next booking of an approved sheet that the journal lacks. */
    public Optional<SheetBooking> nextBooking() {
        return Optional.ofNullable(bookings.peek());
    }

    /** Returns the record that completed the latest approval, if that was the approval of this sheet. */
    public Optional<Long> approvalOf(String sheetId) {
        return lastSequence != 0 && lastId.equals(sheetId) ? Optional.of(lastSequence) : Optional.empty();
    }

    /** Describes the hold of an old copy that {@linkplain Stage#FIRST_SHEET awaits its first sheet}. Thread-safe. */
    public Optional<String> oldCopyHold(Network chain) {
        return stage == Stage.FIRST_SHEET
                ? Optional.of("payouts are on hold until the sheet of this old copy is approved. Run "
                        + LEDGER_RECONCILE.command().coin(chain))
                : Optional.empty();
    }

    public RestoredSchemes schemes() {
        return restoredSchemes;
    }

    /** Returns the records that report a sheet's lost blocks to the payout schemes, in order; none if they know of them. */
    public List<ReconciliationRecord> schemeUpdates(Stream<Integer> heights, boolean isMerged, long nowMillis) {
        return gap == null ? List.of() : restoredSchemes.updates(heights, gap, isMerged, nowMillis);
    }

    /** Returns why no balance may be paid now, as the end of the sentence "payouts are …" for the ledger's coin. */
    public Optional<Function<Network, String>> whyBalancesWait() {
        if (!bookings.isEmpty()) {
            String sheet = lastId;
            return Optional.of(chain -> "on hold: the payments of an approved reconciliation"
                    + " sheet are not all booked. If this lasts, repeat "
                    + LEDGER_RECONCILE.command().with("--approve", sheet).coin(chain) + ", or restart the pool");
        }
        return gap == null || !gap.isReopened()
                ? Optional.empty()
                : Optional.of(chain -> "on hold: income from before the restore has arrived since a"
                        + " sheet was approved, and may have been credited twice. Run "
                        + LEDGER_RECONCILE.command().coin(chain));
    }

    /**
     * Divides lost income by the weights of the {@link #gap}, at today's fees. Changes nothing.
     *
     * @param isUpstream true for payments from upstream pools, and false for block rewards
     * @param periodEnd one of {@link RestoreGap#periodEnds}
     */
    public Estimate estimate(long amount, boolean isUpstream, int periodEnd) {
        BackupWeights weights = Objects.requireNonNull(gap).weights(periodEnd);
        PayoutTerms terms = state.schemes.terms();
        if (terms == null || amount == 0) {
            return new Estimate(amount, Map.of());
        }
        RewardDivision division =
                isUpstream ? weights.divideReceipts(amount, terms, state) : weights.divideRewards(amount, terms, state);
        Map<String, Long> byName = new HashMap<>();
        division.parts()
                .forEach((account, part) ->
                        byName.merge(state.accounts.name(state.ledger.owner(account)), part, Math::addExact));
        byName.remove(state.accounts.name(AccountTable.POOL)); // It stands for the unknown finder of a solo block.
        String donee = terms.donationAccount();
        byName.merge(
                donee.isEmpty() ? state.accounts.name(AccountTable.ROUNDING) : donee,
                division.donation(),
                Math::addExact);
        byName.values().removeIf(part -> part == 0);
        return new Estimate(division.fee(), byName);
    }

    /** Returns the weights of a block found now, without a backup's round that a lost block has ended. */
    BlockWeights pendingWeights() {
        return PendingWeights.weights(state);
    }

    void write(StateWriter out) {
        out.putBoolean(gap != null);
        if (gap != null) {
            gap.write(out);
        }
        out.putAll(parts, out::putBytes).putAll(bookings, booking -> booking.write(out));
        out.putText(lastId).putLong(lastSequence);
        earlier.write(out);
        if (state.rules.tracksRoutine()) {
            restoredSchemes.write(out);
        }
    }

    void read(StateReader in) {
        gap = in.getBoolean() ? RestoreGap.read(in) : null;
        parts.addAll(in.getList(in::getBytes));
        bookings.addAll(in.getList(() -> SheetBooking.read(in)));
        lastId = in.getText();
        lastSequence = in.getLong();
        earlier.read(in);
        if (state.rules.tracksRoutine()) {
            restoredSchemes.read(in);
        }
        publishStage();
    }
}
