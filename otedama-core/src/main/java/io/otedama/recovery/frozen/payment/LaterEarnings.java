package io.otedama.recovery.frozen.payment;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.Earnings;
import io.otedama.accounting.LedgerReplay;
import io.otedama.chain.Hash256;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.payout.PayoutBook;
import io.otedama.recovery.frozen.payment.Booking.JournaledCharge;
import io.otedama.spi.AssignmentRecord;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.JobRecord;
import io.otedama.spi.JournalSource;
import io.otedama.spi.OverpaymentRecord.Timing;
import io.otedama.spi.ReceiptRecord;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.spi.ReversalRecord;
import io.otedama.spi.TransferRecord;
import io.otedama.spi.WalletReceipt;
import io.otedama.spi.WalletSend;
import io.otedama.spi.WorkerRecord;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Replays the journal to find what accounts earned after a wallet transaction was made. The transaction cannot have
 * paid those earnings, so recording it must leave them owed, however much it paid.
 *
 * <p>Each transaction has a <em>boundary</em>: the first record known to be later than it. That is the earliest of
 *
 * <ul>
 *   <li>the first job whose height is above the block that confirmed it;
 *   <li>the first record written after its {@link Sighting}.
 * </ul>
 *
 * <p>No timestamp moves that boundary. In doubt the transaction covers an earning, so that nobody is paid twice.
 *
 * <p>Whether an earning is later than the transaction is decided by height for a block reward or an upstream payment,
 * and by whether a share has arrived since the boundary for pay-per-share credit. A correction or an assignment after
 * the boundary may repeat one that a restored backup lacks, so its position counts only if the operator marked it as
 * additional. A pruned journal is replayed from its oldest snapshot, and nothing before that snapshot counts as later.
 * Not thread-safe.
 */
final class LaterEarnings implements AutoCloseable {

    private final JournalSource journal;
    private final LedgerReplay replay;
    private final Accounting accounting;
    private final Map<Hash256, Tally> tallies = new HashMap<>();
    private final JobRecord job = new JobRecord();
    private final BlockRecord block = new BlockRecord();
    private final CorrectionRecord correction = new CorrectionRecord();

    /** The accounts that were credited other than by a transfer or a payment, and those under which miners logged in. */
    private final BitSet credited = new BitSet();

    private final Set<String> logins = new HashSet<>();

    // The postings of the record being applied.
    private final Map<Integer, Long> payable = new HashMap<>();
    private final Map<Integer, Long> immature = new HashMap<>();
    private boolean paysFromReserve;

    private long lastShareSequence;

    private int highestBlock;

    /** The sequence of the last record that was read. */
    private long position;

    /** @param oldestState supplies the ledger state to start from; called only if the journal is pruned */
    LaterEarnings(JournalSource journal, Supplier<Optional<byte[]>> oldestState) {
        this.journal = journal;
        long first = journal.firstSequence();
        this.replay = LedgerReplay.fromOldest(
                        journal, oldestState, (sequence, account, bucket, delta) -> onPosting(account, bucket, delta))
                .readingFrom(first)
                .applyingWith(this::apply);
        this.accounting = replay.accounting();
    }

    /**
     * Registers a transaction. Call this before the first {@link #advanceTo}.
     *
     * @param firstSeen the journal sequence and chain height when the pool first saw it
     * @param chainHeight an upper bound on the chain's height when it was made
     */
    void track(WalletSend send, Sighting firstSeen, int chainHeight) {
        tallies.put(send.txid(), new Tally(send, firstSeen, chainHeight));
    }

    /** Continues the replay up to and including this record. */
    void advanceTo(long sequence) {
        if (!replay.hasGap()) {
            replay.advanceTo(sequence);
        }
    }

    /**
     * Returns the base units that each account has earned since the transaction; negative where corrections exceeded
     * the earnings.
     */
    Map<Integer, Long> earnedSince(WalletSend send) {
        Map<Integer, Long> byOwner = new HashMap<>();
        tally(send)
                .earned
                .forEach((account, units) -> add(byOwner, accounting.ledger().owner(account), units));
        return byOwner;
    }

    /** Like {@link #earnedSince}, by name and without what the ledger has paid out since. */
    Map<String, Long> unpaidSince(WalletSend send) {
        Map<Integer, Long> unpaid = earnedSince(send);
        tally(send)
                .paidOut
                .forEach((account, units) -> add(unpaid, accounting.ledger().owner(account), -units));
        Map<String, Long> byName = new HashMap<>();
        unpaid.forEach((account, units) -> byName.put(accounting.accounts().name(account), Math.max(0, units)));
        return byName;
    }

    /** Returns whether an account has mined or been credited, apart from transfers, in the records read so far. */
    boolean hasEarned(int account) {
        return credited.get(account)
                || (account < accounting.accounts().size()
                        && logins.contains(accounting.accounts().name(account)));
    }

    /** Returns the charges that an interrupted booking of this transaction has journaled. */
    List<JournaledCharge> charges(WalletSend send) {
        return List.copyOf(tally(send).charges);
    }

    /** Returns when the transaction was made, as far as the journal and the chain show it. */
    Timing timing(WalletSend send) {
        return tally(send).timing();
    }

    /** Returns the height of the newest block whose reward the transaction may have paid. */
    int newestPaidReward(WalletSend send) {
        return tally(send).newestPaidReward();
    }

    /** See {@link Sighting#isWitnessed}. */
    boolean isWitnessed(WalletSend send) {
        return tally(send).firstSeen.isWitnessed();
    }

    /** Whether a per-share scheme has yet to credit shares that are older than the transaction. */
    boolean hasUncreditedShares(WalletSend send) {
        PayoutBook scheme = accounting.book();
        return scheme != null && lastShareSequence < tally(send).boundary && scheme.unsettled() > 0;
    }

    private Tally tally(WalletSend send) {
        return Objects.requireNonNull(tallies.get(send.txid()));
    }

    private void onPosting(int account, Bucket bucket, long delta) {
        if (account < AccountTable.FIRST_MINER) {
            paysFromReserve |= account == AccountTable.RESERVE && bucket == Bucket.PAYABLE && delta < 0;
        } else if (bucket == Bucket.PAYABLE) {
            add(payable, account, delta);
        } else if (bucket == Bucket.IMMATURE) {
            add(immature, account, delta);
        }
    }

    private void apply(RecordView record) {
        position = record.sequence();
        locateBoundaries(record);
        if (position <= accounting.lastSequence()) {
            return; // The snapshot already includes this record.
        }
        int backlogHeight = accounting.regions().backlogCreditedBy(record);
        accounting.apply(record);
        if (record.type() == RecordType.TRANSFER && !accounting.isRefused(position)) {
            noteCharge(TransferRecord.of(record));
        }
        noteEarners(record);
        if (backlogHeight > 0) {
            // Regional servers send their shares again after a restore, so the height decides rather than the position.
            tallies.values().forEach(tally -> tally.addIf(backlogHeight > tally.newestPaidBlock, payable));
        } else if (!payable.isEmpty()) {
            attributePostings(record);
        }
        payable.clear();
        immature.clear();
        paysFromReserve = false;
    }

    private void noteEarners(RecordView record) {
        switch (record.type()) {
            case WORKER -> logins.add(WorkerRecord.of(record).account());
            case TRANSFER, PAYMENT_INTENT, SETTLEMENT -> tallies.values().forEach(tally -> tally.onPaidOut(payable));
            case PAYMENT_STATUS -> {}
            default ->
                payable.forEach((account, units) -> {
                    if (units > 0) {
                        credited.set(account);
                    }
                });
        }
    }

    private void noteCharge(TransferRecord transfer) {
        Tally tally = tallies.get(transfer.txid());
        if (tally != null) {
            tally.charges.add(new JournaledCharge(transfer.account(), transfer.amounts()));
        }
    }

    private void locateBoundaries(RecordView record) {
        switch (record.type()) {
            case SHARE -> lastShareSequence = record.sequence();
            case BLOCK -> {
                block.wrap(record);
                highestBlock = Math.max(highestBlock, block.height());
            }
            case JOB -> {
                job.wrap(record);
                // A merge-mined coin sees the jobs, and therefore the heights, of the parent chain.
                if (journal.isPoolPaid() && job.hasTemplate()) {
                    tallies.values().forEach(Tally::onJob);
                }
            }
            case BOOT, CORRECTION, ASSIGNMENT -> {}
            default -> {
                return; // Payment commands write other records while the pool is stopped, so those do not end a gap.
            }
        }

        tallies.values().forEach(tally -> tally.onActivity(record));
    }

    /**
     * Attributes a record's postings to the transactions that they are later than. A correction or a maturing block may
     * also trigger per-share credit, so one record can carry two kinds of earnings.
     */
    private void attributePostings(RecordView record) {
        if (record.type() == RecordType.CORRECTION) {
            Map<Integer, Long> corrected = correctedAmounts(record);
            tallies.values().forEach(tally -> tally.addEntry(correction.isAdditional(), corrected));
            corrected.forEach((account, units) -> add(payable, account, -units));
        } else if (record.type() == RecordType.ASSIGNMENT) {
            AssignmentRecord assignment = AssignmentRecord.of(record);
            attributeReceipt(assignment.txid(), assignment.address(), assignment.isAdditional());
        } else if (record.type() == RecordType.RECEIPT) {
            WalletReceipt receipt = ReceiptRecord.of(record).receipt();
            attributeReceipt(receipt.txid(), receipt.address(), false);
        } else if (record.type() == RecordType.BLOCK && block.status() == BlockRecord.Status.MATURE) {
            Map<Integer, Long> reward = new HashMap<>(payable);
            if (paysFromReserve) {
                reward.replaceAll((account, units) -> Math.min(units, -immature.getOrDefault(account, 0L)));
            }
            tallies.values().forEach(tally -> tally.addIf(block.height() > tally.newestPaidReward(), reward));
            reward.forEach((account, units) -> add(payable, account, -units));
        } else if (record.type() == RecordType.REVERSAL) {
            Hash256 lost = ReversalRecord.of(record).block();
            int height = Objects.requireNonNull(accounting.blocks().find(lost)).height();
            Map<Integer, Long> reversed = new HashMap<>(payable);
            reversed.values().removeIf(units -> units > 0);
            tallies.values().forEach(tally -> tally.addIf(height > tally.newestPaidReward(), reversed));
            payable.keySet().removeAll(reversed.keySet());
        }
        if (paysFromReserve) {
            tallies.values().forEach(tally -> tally.addIf(lastShareSequence >= tally.boundary, payable));
        }
    }

    private void attributeReceipt(Hash256 txid, String address, boolean isAdditional) {
        Earnings earnings = accounting.earnings();
        int height = earnings.spendableHeight(
                Objects.requireNonNull(earnings.find(txid, address)).paid());
        for (Tally tally : tallies.values()) {
            if (height > tally.chainHeight) {
                tally.addIf(true, payable);
            } else {
                tally.addEntry(isAdditional, payable);
            }
        }
    }

    private Map<Integer, Long> correctedAmounts(RecordView record) {
        correction.wrap(record);
        Map<Integer, Long> amounts = new HashMap<>();
        add(amounts, accounting.ledger().owner(accounting.accounts().find(correction.to())), correction.amount());
        add(amounts, accounting.ledger().owner(accounting.accounts().find(correction.from())), -correction.amount());
        return amounts;
    }

    private static void add(Map<Integer, Long> amounts, int account, long units) {
        amounts.merge(account, units, Math::addExact);
    }

    @Override
    public void close() {
        replay.close();
    }

    /**
     * The first journal record known to be later than one transaction, and the earnings found after it so far.
     */
    private final class Tally {
        private final WalletSend send;
        private final Map<Integer, Long> earned = new HashMap<>();
        private final Map<Integer, Long> paidOut = new HashMap<>();
        private final List<JournaledCharge> charges = new ArrayList<>();
        private final int chainHeight;
        private final Sighting firstSeen;
        private long boundary;
        private int newestPaidBlock;
        private long completeUntilMillis;

        Tally(WalletSend send, Sighting firstSeen, int chainHeight) {
            this.send = send;
            this.chainHeight = chainHeight;
            this.firstSeen = firstSeen;
            this.boundary = firstSeen.sequence() + 1;
            this.newestPaidBlock =
                    send.height() > 0 ? Math.min(firstSeen.height(), send.height() - 1) : firstSeen.height();
        }

        Timing timing() {
            // With regional servers, the first sighting has the height of the wallet's chain, whatever the nodes lack.
            boolean isBoundedBySighting =
                    send.height() <= 0 && accounting.regions().hasServers();
            int height = isBoundedBySighting ? Math.max(chainHeight, firstSeen.height()) : chainHeight;
            return new Timing(newestPaidBlock, height, completeUntilMillis);
        }

        int newestPaidReward() {
            return timing().newestPaidReward(accounting.regions().maturity());
        }

        void onJob() {
            if (send.height() > 0 && job.height() > send.height()) {
                boundary = Math.min(boundary, job.sequence());
            }
            // A node that is still catching up must not make old blocks look new, and those of regional servers may not
            // even be journaled yet.
            boolean mayLackBlocks = send.height() > 0 && accounting.regions().hasServers();
            if (job.sequence() >= boundary && !mayLackBlocks) {
                newestPaidBlock = Math.min(newestPaidBlock, Math.max(job.height() - 1, highestBlock));
            }
        }

        void onActivity(RecordView record) {

            if (record.sequence() < boundary && record.epochMillis() <= send.epochMillis()) {
                completeUntilMillis = record.epochMillis();
            }
        }

        void onPaidOut(Map<Integer, Long> amounts) {
            if (position >= boundary) {
                amounts.forEach((account, units) -> add(paidOut, account, Math.max(0, -units)));
            }
        }

        void addEntry(boolean isAdditional, Map<Integer, Long> amounts) {
            addIf(isAdditional && position >= boundary, amounts);
        }

        void addIf(boolean isLater, Map<Integer, Long> amounts) {
            if (isLater) {
                amounts.forEach((account, units) -> add(earned, account, units));
            }
        }
    }
}
