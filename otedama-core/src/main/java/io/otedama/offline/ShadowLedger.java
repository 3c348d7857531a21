package io.otedama.offline;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.CoinbaseClaims.Payment;
import io.otedama.accounting.CoinbaseClaims.RecordedSplit;
import io.otedama.chain.Hash256;
import io.otedama.error.JournalException;
import io.otedama.error.PoolException;
import io.otedama.internal.Providers;
import io.otedama.ledger.BlockBook;
import io.otedama.payout.PayoutSchemes;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.AccountRecord;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BootRecord;
import io.otedama.spi.CoinbaseSplitSource;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.JoinRecord;
import io.otedama.spi.JournalSource;
import io.otedama.spi.RecordView;
import io.otedama.spi.RegionBatchRecord;
import io.otedama.spi.SplitRecord;
import io.otedama.spi.WorkerRecord;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A ledger that follows a recorded one under another payout scheme. It receives the workers, accounts, jobs, shares and blocks,
 * and nothing that a payout run or an operator wrote. Not thread-safe.
 */
final class ShadowLedger implements AutoCloseable {
    private static final int SMALL_RECORD_BYTES = 4_096;

    private final Accounting recorded;
    private final PayoutTerms terms;
    private final RenumberedJournal journal;
    private final RenumberedJournal.Copier copier = new RenumberedJournal.Copier();
    private final CreditTally tally = new CreditTally();
    private final Accounting accounting;

    /** The blocks from before the start of a pruned journal, whose shares are gone. */
    private final Set<Hash256> earlierBlocks;

    /** @param recorded the recorded ledger before its first record in the journal; it must stay one record ahead of this one */
    ShadowLedger(JournalSource source, Accounting recorded, PayoutTerms terms) {
        this.recorded = recorded;
        this.terms = terms;
        this.earlierBlocks =
                recorded.blocks().list().stream().map(BlockBook.Entry::hash).collect(Collectors.toSet());
        List<RecordView> opening = openingRecords();
        this.journal = new RenumberedJournal(source, opening.size());
        this.accounting = new Accounting(journal, tally);
        opening.forEach(record -> apply(record, accounting.lastSequence() + 1, false));
    }

    /** Returns the scheme's terms, and what the recorded ledger knows from before the journal's first record. */
    private List<RecordView> openingRecords() {
        List<RecordView> records = new ArrayList<>();
        records.add(new BootRecord()
                .encode(buffer(SMALL_RECORD_BYTES), 0, 1, recorded.genesis(), "")
                .withNewestRules());
        records.add(new ConfigRecord()
                .encodeKeeping(
                        buffer(SMALL_RECORD_BYTES),
                        0,
                        terms.scheme(),
                        terms.parameterText(),
                        terms.feeBasisPoints(),
                        terms.donationBasisPoints(),
                        terms.donationAccount()));
        recorded.customers().all().forEach(account -> records.add(AccountRecord.of(0, account)));
        recorded.workers()
                .names()
                .forEach((id, name) -> records.add(WorkerRecord.of(
                        0,
                        id,
                        name,
                        recorded.accounts().name(recorded.workers().account(id)),
                        recorded.workers().isRegistered(id))));
        for (int account = 0; account < recorded.accounts().size(); account++) {
            int owner = recorded.ledger().owner(account);
            if (owner != account) {
                List<String> names = recorded.accounts().names();
                records.add(new JoinRecord()
                        .encode(buffer(SMALL_RECORD_BYTES), 0, names.get(account), names.get(owner), ""));
            }
        }
        // The journal may begin in the middle of a regional server's batch, whose rewards are then unknown.
        records.add(RegionBatchRecord.of(
                0,
                new RegionBatchRecord.Origin("", 0, 0, 0),
                0,
                0,
                Collections.nCopies(RegionBatchRecord.MAX_REWARDS, new RegionBatchRecord.Reward(0, 0))));
        return records;
    }

    /** Call after the recorded ledger has applied the record. */
    void onRecord(RecordView record, boolean isInPeriod) {
        long sequence = journal.renumber(record.sequence());
        switch (record.type()) {
            case BOOT, WORKER, ACCOUNT, JOIN, JOB, REGION_BATCH, SHARE -> apply(record, sequence, isInPeriod);
            case BLOCK -> onBlock(BlockRecord.of(record), sequence, isInPeriod);
            default -> {}
        }
    }

    private void onBlock(BlockRecord block, long sequence, boolean isInPeriod) {
        if (earlierBlocks.contains(block.hash())) {
            return;
        }
        boolean keepsCoinbase = recorded.terms().filter(this::paysLike).isPresent();
        if (keepsCoinbase && accounting.blocks().find(block.hash()) == null) {
            recorded.split(block.splitId()).ifPresent(split -> apply(translate(block, split), sequence - 1, false));
        }
        apply(
                new BlockRecord()
                        .encode(
                                buffer(BlockRecord.BYTES),
                                block.epochMillis(),
                                block.status(),
                                block.height(),
                                block.hash(),
                                block.jobNumber(),
                                block.workerId(),
                                block.confirmations(),
                                block.coinbaseValue(),
                                keepsCoinbase ? block.splitId() : CoinbaseSplitSource.POOL_SPLIT),
                sequence,
                isInPeriod);
    }

    /** A coinbase divides its reward as of the time of its job. Only the same terms would have built the same one. */
    private boolean paysLike(PayoutTerms other) {
        return terms.countsLike(other)
                && terms.feeBasisPoints() == other.feeBasisPoints()
                && terms.donationBasisPoints() == other.donationBasisPoints()
                && terms.paysInCoinbase() == other.paysInCoinbase();
    }

    /** Returns a coinbase's parts of its own reward, under this ledger's account numbers. */
    private SplitRecord translate(BlockRecord block, RecordedSplit split) {
        List<Payment> payments = split.payments();
        return new SplitRecord()
                .encode(
                        buffer(SplitRecord.bytes(payments.size())),
                        block.epochMillis(),
                        block.splitId(),
                        0,
                        block.coinbaseValue(),
                        split.isRestToOwner() ? SplitRecord.FLAG_REST_TO_OWNER : 0,
                        payments.stream()
                                .mapToInt(payment -> accounting.accounts().acquire(payment.address()))
                                .toArray(),
                        payments.stream().mapToLong(Payment::share).toArray(),
                        new long[payments.size()]);
    }

    private void apply(RecordView record, long sequence, boolean isInPeriod) {
        try {
            tally.apply(accounting, copier.copy(record, sequence), isInPeriod);
        } catch (JournalException e) {
            throw e;
        } catch (RuntimeException | Error e) {
            throw new PoolException(
                    "payout scheme " + terms.scheme() + " (" + Providers.describe(PayoutSchemes.byName(terms.scheme()))
                            + ") failed at record " + recorded.lastSequence() + " of the journal: " + e,
                    e);
        }
    }

    private static ByteBuffer buffer(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    Map<String, Long> credits() {
        return tally.byName(accounting);
    }

    long reserveNeeded() {
        return tally.drawdown(accounting);
    }

    @Override
    public void close() {
        accounting.close();
    }
}
