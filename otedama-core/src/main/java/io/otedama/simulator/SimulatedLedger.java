package io.otedama.simulator;

import io.otedama.accounting.Accounting;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import io.otedama.chain.Work;
import io.otedama.error.ConfigurationException;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.payout.PayoutBook;
import io.otedama.payout.PayoutTerms;
import io.otedama.simulator.NetworkSchedule.Conditions;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.BootRecord;
import io.otedama.spi.CoinbaseSplitSource;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.JobRecord;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.WorkerRecord;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Objects;

/**
 * The pool's own {@link Accounting} on a journal in memory, to which it writes the records that a running pool would. Miners
 * are numbered from 0. Every coinbase pays the pool, so a scheme's direct payments become credits. Not thread-safe.
 */
final class SimulatedLedger implements AutoCloseable {
    static final long NEVER = Long.MAX_VALUE;

    /** The setting that is named when a window does not fit in the heap. */
    static final String MEMORY_KEY = "step";

    /** The date at which every simulated journal begins. */
    private static final long EPOCH_MILLIS =
            Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();

    private static final int MAX_RECORD_BYTES = 4_096;
    private static final int MIN_JOURNAL_CHUNKS = 2;
    private static final int RECORDS_PER_TRIM = 4_096;
    private static final byte[] NO_HASH = new byte[Hash256.BYTES];

    private final Scenario scenario;
    private final InMemoryJournal journal = new InMemoryJournal(MIN_JOURNAL_CHUNKS);
    private final Accounting accounting = new Accounting(journal, this::onPosting);
    private final ByteBuffer bytes = ByteBuffer.allocate(MAX_RECORD_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    private final ShareRecord share = new ShareRecord();
    private final ArrayDeque<FoundBlock> immature = new ArrayDeque<>();
    private final int miners;

    /** When each miner first had a payable balance. */
    private final long[] firstCredits;

    private long startMillis;
    private long recordMillis;
    private Conditions conditions;
    private long jobNumber;
    private long lastHash;

    record FoundBlock(Hash256 hash, long millis, long jobNumber, int finder, long reward) {}

    SimulatedLedger(Scenario scenario, PayoutTerms terms, int miners) {
        this.scenario = scenario;
        this.miners = miners;
        this.conditions = scenario.network().at(0);
        this.firstCredits = new long[miners];
        Arrays.fill(firstCredits, NEVER);
        journal.retain(1);
        append(new BootRecord()
                .encode(bytes, EPOCH_MILLIS, 1, scenario.network().chain().id(), "simulation")
                .withNewestRules());
        // Before the terms, which may open an account for the donation, so that the miners' accounts are consecutive.
        for (int miner = 0; miner < miners; miner++) {
            String account = "miner-" + miner;
            append(new WorkerRecord().encode(bytes, EPOCH_MILLIS, miner, account + ".rig", account));
        }
        append(new ConfigRecord()
                .encodeKeeping(
                        bytes,
                        EPOCH_MILLIS,
                        terms.scheme(),
                        terms.parameterText(),
                        terms.feeBasisPoints(),
                        terms.donationBasisPoints(),
                        terms.donationAccount()));
    }

    /** Returns a share of this many hashes. Schemes see only its work, so its difficulty is arbitrary. */
    static ShareTarget shareOf(double hashes) {
        return new ShareTarget(
                Difficulty.ONE, Target.MAX, Work.of(new BigDecimal(Math.max(1, Math.rint(hashes))).toBigInteger()));
    }

    /** Sets the time of the journal's beginning, which is negative if mining starts before the first day. */
    void startAt(long millis) {
        startMillis = millis;
    }

    PayoutBook book() {
        return Objects.requireNonNull(accounting.book());
    }

    /** Journals a job on a new tip, to which later shares belong. */
    void newTip(long millis, Conditions next) {
        conditions = next;
        append(new JobRecord()
                .encode(
                        bytes,
                        stamp(millis),
                        ++jobNumber,
                        nextHash(),
                        scenario.network().height(millis),
                        next.bits(),
                        next.reward(),
                        next.subsidy()));
    }

    void share(long millis, int miner, ShareTarget work) {
        append(share.encode(bytes, stamp(millis), jobNumber, miner, 0, NO_HASH, work, conditions.bits()));
    }

    /** Journals a share that is a block. Nobody is credited for the block until it is {@linkplain #settle settled}. */
    FoundBlock blockShare(long millis, int miner, ShareTarget work) {
        FoundBlock block = new FoundBlock(nextHash(), millis, jobNumber, miner, conditions.reward());
        append(share.encode(
                bytes,
                stamp(millis),
                jobNumber,
                miner,
                ShareRecord.FLAG_BLOCK,
                block.hash().toBytes(),
                work,
                conditions.bits()));
        setStatus(block, Status.FOUND, millis);
        return block;
    }

    /** Journals whether a block has made it into the chain. */
    void settle(FoundBlock block, boolean isOrphan) {
        setStatus(block, isOrphan ? Status.ORPHANED : Status.IN_CHAIN, block.millis());
        if (!isOrphan) {
            immature.add(block);
        }
    }

    /** Returns what the newest immature block credits to the miners. */
    long minersPartOfLastBlock() {
        long[] sum = {0};
        Objects.requireNonNull(accounting.shares(immature.getLast().hash()))
                .owed()
                .forEach((account, amount) -> sum[0] += isMiner(account) ? amount : 0);
        return sum[0];
    }

    /** Matures the blocks that are old enough at this time. */
    void matureUntil(long millis) {
        long maturity = scenario.network().maturityMillis();
        while (!immature.isEmpty() && immature.getFirst().millis() + maturity <= millis) {
            FoundBlock block = immature.removeFirst();
            setStatus(block, Status.MATURE, block.millis() + maturity);
        }
    }

    private void setStatus(FoundBlock block, Status status, long millis) {
        append(new BlockRecord()
                .encode(
                        bytes,
                        stamp(millis),
                        status,
                        scenario.network().height(block.millis()),
                        block.hash(),
                        block.jobNumber(),
                        block.finder(),
                        0,
                        block.reward(),
                        CoinbaseSplitSource.POOL_SPLIT));
    }

    /** Brings the reserve back to the scheme's deposit, as an operator would with a correction. */
    void resetReserve(long millis) {
        long surplus = reserve() - book().deposit();
        String reserve = accounting.accounts().name(AccountTable.RESERVE);
        String other = accounting.accounts().name(AccountTable.ROUNDING);
        if (surplus != 0) {
            append(new CorrectionRecord()
                    .encode(
                            bytes,
                            stamp(millis),
                            Math.abs(surplus),
                            surplus > 0 ? reserve : other,
                            surplus > 0 ? other : reserve,
                            "first day"));
        }
    }

    /** Returns everything that has been credited to a miner, mature or not, in base units. */
    long earned(int miner) {
        return total(AccountTable.FIRST_MINER + miner);
    }

    long payable(int miner) {
        return accounting.ledger().balance(AccountTable.FIRST_MINER + miner, Bucket.PAYABLE);
    }

    long feeIncome() {
        return total(AccountTable.POOL);
    }

    /** Returns the reserve, less what shares have earned but not yet been credited. */
    long reserve() {
        return total(AccountTable.RESERVE) - accounting.schemes().unsettled();
    }

    boolean isReserveSpent() {
        return accounting.isReserveSpent();
    }

    /** Returns when a miner first had a payable balance, or {@link #NEVER}. */
    long firstCredit(int miner) {
        return firstCredits[miner];
    }

    long lastSequence() {
        return accounting.lastSequence();
    }

    /** See {@link Accounting#retainFrom}. */
    long retainFrom() {
        return accounting.retainFrom();
    }

    private long total(int account) {
        return accounting.ledger().balance(account, Bucket.IMMATURE)
                + accounting.ledger().balance(account, Bucket.PAYABLE);
    }

    private boolean isMiner(int account) {
        return account >= AccountTable.FIRST_MINER && account < AccountTable.FIRST_MINER + miners;
    }

    private void onPosting(long sequence, int account, Bucket bucket, long delta) {
        if (bucket == Bucket.PAYABLE && delta > 0 && isMiner(account)) {
            int miner = account - AccountTable.FIRST_MINER;
            firstCredits[miner] = Math.min(firstCredits[miner], recordMillis);
        }
    }

    /** Notes the time of the next record, and returns it as the journal stores it. */
    private long stamp(long millis) {
        recordMillis = millis;
        return EPOCH_MILLIS + (millis - startMillis);
    }

    private Hash256 nextHash() {
        return Hash256.ofInternal(
                ByteBuffer.allocate(Hash256.BYTES).putLong(++lastHash).array());
    }

    private void append(RecordView record) {
        long sequence = journal.append(record);
        record.assignSequence(sequence);
        accounting.apply(record);
        if (sequence % RECORDS_PER_TRIM == 0) {
            trim(sequence);
        }
    }

    private void trim(long sequence) {
        long first = Math.min(sequence, accounting.retainFrom());
        journal.retain(first);
        if ((sequence - first) * ShareRecord.BYTES > scenario.journalBytes()) {
            throw new ConfigurationException(
                    MEMORY_KEY,
                    "the scheme's window holds more simulated shares than fit in the heap",
                    "Use longer steps, fewer miners, fewer threads or a shorter window, or raise the heap with -Xmx");
        }
    }

    @Override
    public void close() {
        accounting.close();
    }
}
