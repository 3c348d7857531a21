package io.otedama.snapshot;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import io.otedama.chain.Work;
import io.otedama.job.JobTable;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.JobRecord;
import io.otedama.spi.MiningJob;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.WorkerRecord;
import io.otedama.testkit.PlainJob;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

/**
 * Generates the records that a pool writes to its journal, in random order: tips that change and return, several jobs
 * per tip, restarts, shares with unique hashes on jobs that are still valid, and blocks that mature or are orphaned.
 * Not thread-safe.
 */
final class RandomJournalWriter {
    static final String POOL = "random";
    private static final int BITS = 0x207fffff;
    private static final int MINERS = 12;
    private static final int TIPS = 7;

    private final Random random;
    private final Hash256 genesis;
    private final Consumer<RecordView> sink;
    private final List<Hash256> tips = new ArrayList<>();
    private final ArrayDeque<IssuedJob> liveJobs = new ArrayDeque<>();
    private final List<FoundBlock> pendingBlocks = new ArrayList<>();
    private int registeredMiners;
    private long boots;
    private long jobs;
    private long generation;
    private long millis = 1_700_000_000_000L;

    /** @param sink receives each record and owns its bytes */
    RandomJournalWriter(Random random, Hash256 genesis, Consumer<RecordView> sink) {
        this.random = random;
        this.genesis = genesis;
        this.sink = sink;
        for (int i = 0; i < TIPS; i++) {
            tips.add(hash(random));
        }
    }

    static Hash256 hash(Random random) {
        byte[] bytes = new byte[Hash256.BYTES];
        random.nextBytes(bytes);
        return Hash256.ofInternal(bytes);
    }

    private static ByteBuffer bytes() {
        return ByteBuffer.allocate(1_024).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Writes the first records of a journal. */
    void start(String terms) {
        boot();
        PayoutTerms parsed = PayoutTerms.parse(terms);
        sink.accept(new ConfigRecord()
                .encode(
                        bytes(),
                        millis,
                        parsed.scheme(),
                        parsed.parameterText(),
                        parsed.feeBasisPoints(),
                        parsed.donationBasisPoints(),
                        parsed.donationAccount()));
        job(tips.get(0));
    }

    void run(int steps) {
        for (int i = 0; i < steps; i++) {
            step();
        }
    }

    /** Adds plain shares on the current tip. */
    void shares(int count) {
        for (int i = 0; i < count; i++) {
            share(0);
        }
    }

    void newTip() {
        job(hash(random));
    }

    void step() {
        millis += random.nextInt(20_000);
        int roll = random.nextInt(1_000);
        if (roll < 3) {
            boot();
            job(tips.get(random.nextInt(TIPS)));
        } else if (roll < 40) {
            job(tips.get(random.nextInt(TIPS)));
        } else if (roll < 90) {
            job(liveJobs.getLast().job.previousBlock());
        } else if (roll < 960) {
            share(0);
        } else if (roll < 975) {
            findBlock();
        } else {
            changeBlockStatus();
        }
    }

    private void boot() {
        boots++;
        jobs = 0;
        liveJobs.clear();
        sink.accept(new BootRecord().encode(bytes(), millis, boots, genesis, POOL));
    }

    /**
     * As in the pool's job table, a job stays valid for three more tip changes and earns credit again when its tip
     * returns.
     */
    private void job(Hash256 previous) {
        if (liveJobs.isEmpty() || !liveJobs.getLast().job.previousBlock().equals(previous)) {
            generation++;
            liveJobs.removeIf(issued -> generation - issued.generation > JobTable.FORMER_BLOCKS);
        }
        jobs++;
        PlainJob job = new PlainJob(jobs, previous, BITS);
        liveJobs.addLast(new IssuedJob(job, generation));
        sink.accept(new JobRecord().encode(bytes(), millis, job, 50_000, 50_000, 0));
    }

    private List<IssuedJob> creditable() {
        Hash256 tip = liveJobs.getLast().job.previousBlock();
        return liveJobs.stream().filter(i -> i.job.previousBlock().equals(tip)).toList();
    }

    private Hash256 share(int flags) {
        int miner = random.nextInt(MINERS);
        if (miner >= registeredMiners) {
            miner = registeredMiners++;
            sink.accept(new WorkerRecord().encode(bytes(), millis, 1 + miner, "m" + miner + ".rig", "m" + miner));
        }
        Hash256 hash = hash(random);
        List<IssuedJob> creditable = creditable();
        MiningJob job = creditable.get(random.nextInt(creditable.size())).job;
        ShareTarget target =
                new ShareTarget(Difficulty.ONE, Target.MAX, Work.of(BigInteger.valueOf(1 + random.nextInt(3))));
        sink.accept(new ShareRecord()
                .encode(bytes(), millis, job.number(), 1 + miner, flags, hash.toBytes(), target, BITS));
        return hash;
    }

    private void findBlock() {
        Hash256 hash = share(ShareRecord.FLAG_BLOCK);
        FoundBlock found = new FoundBlock(hash, 1 + random.nextInt(registeredMiners), 50_000L + random.nextInt(900));
        pendingBlocks.add(found);
        writeBlockStatus(found, Status.FOUND);
    }

    private void changeBlockStatus() {
        if (pendingBlocks.size() > 4) {
            writeBlockStatus(pendingBlocks.remove(0), random.nextBoolean() ? Status.MATURE : Status.ORPHANED);
        } else if (!pendingBlocks.isEmpty()) {
            writeBlockStatus(
                    pendingBlocks.get(random.nextInt(pendingBlocks.size())),
                    random.nextBoolean() ? Status.IN_CHAIN : Status.ORPHANED);
        }
    }

    private void writeBlockStatus(FoundBlock block, Status status) {
        sink.accept(new BlockRecord()
                .encode(bytes(), millis, status, 7, block.hash, jobs, block.worker, 0, block.value, 0));
    }

    private record IssuedJob(PlainJob job, long generation) {}

    private record FoundBlock(Hash256 hash, int worker, long value) {}
}
