package io.otedama.bench.cases;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.LedgerReplay;
import io.otedama.bench.node.MockNodeConfig;
import io.otedama.bench.run.BenchResult;
import io.otedama.bench.run.Machine;
import io.otedama.bench.run.ScratchDirectory;
import io.otedama.bench.run.Waits;
import io.otedama.chain.Address;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import io.otedama.chain.Work;
import io.otedama.history.StoreProjection;
import io.otedama.internal.LittleEndian;
import io.otedama.payout.PayoutTerms;
import io.otedama.snapshot.SnapshotPolicy;
import io.otedama.spi.BestShareRecord;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.QueryStore;
import io.otedama.spi.ShareJournal;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.WorkerRecord;
import io.otedama.storage.jdbc.SqliteStore;
import io.otedama.storage.snapshot.FileLedgerStore;
import io.otedama.stratum.StratumServer;
import java.io.IOException;
import java.lang.ref.Reference;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures the live heap per idle name: an address with one worker and one share in the PPLNS window. It writes the
 * journal directly, and starts a pool with a SQLite query store and snapshots on it twice: to replay the journal, and
 * from the snapshot of its shutdown. The smallest {@code -Xmx} with which it completes shows the peak.
 */
@Command(
        name = "names",
        description = "Heap per address that has submitted one share and left.",
        footer = {"", "Set the heap size explicitly: java -Xmx2g -jar benchmarks/target/otedama-bench.jar names"})
public final class NamesCase extends CaseCommand {
    private static final int MIN_NAMES = 1_000;
    private static final int MAX_NAMES = 4_000_000;
    private static final Network NETWORK = Network.BITCOIN_REGTEST;
    private static final long REWARD = 5_000_000_000L;

    /** A real network difficulty, so that all shares fit into the window. */
    private static final int BITS = 0x17034219;

    private static final ShareTarget TARGET = new ShareTarget(Difficulty.ONE, Target.MAX, new Work(0, 1L << 32));
    private static final int KEY_HASH_BYTES = 20;
    private static final long RECORDS_PER_NAME = 3;
    private static final int RECORD_BYTES = 512;
    private static final int NAMES_PER_FLUSH = 1_000;
    private static final long TIMEOUT_SECONDS = 1_800;
    private static final double MIB = 1 << 20;

    @Option(names = "--names", description = "addresses with one share each")
    private int names = 1_000_000;

    @Option(names = "--block", description = "split a mature block among the names, so that each has a balance")
    private boolean hasBlock;

    @Override
    BenchResult run() throws IOException {
        output.require("--names", names, MIN_NAMES, MAX_NAMES);
        BenchResult result = new BenchResult("names")
                .parameter("names", names)
                .parameter("block", hasBlock)
                .parameter("maxHeapMiB", Math.round(Runtime.getRuntime().maxMemory() / MIB));
        long withoutNames;
        try (ScratchDirectory data = new ScratchDirectory(null)) {
            withoutNames = poolHeapBytes(data, false);
        }
        try (ScratchDirectory data = new ScratchDirectory(null)) {
            try (ShareJournal journal = data.journal()) {
                fill(journal);
                measureLedger(journal, result);
                result.number("projectionBytesPerName", projectionBytes(journal) / names);
            }
            long replayed = poolHeapBytes(data, true);
            long restored = poolHeapBytes(data, false);
            return result.number("poolBytesPerName", (replayed - withoutNames) / names)
                    .number("restartedPoolBytesPerName", (restored - withoutNames) / names)
                    .number("heapWithoutNamesMiB", Math.round(withoutNames / MIB))
                    .number("heapMiB", Math.round(Math.max(replayed, restored) / MIB));
        }
    }

    private PayoutTerms terms() {
        return PayoutTerms.parse(hasBlock ? "pplns:underfull=scale,fee=100" : "pplns:fee=100");
    }

    private void fill(ShareJournal journal) {
        PayoutTerms terms = terms();
        ByteBuffer bytes = LittleEndian.bytes(RECORD_BYTES);
        long now = System.currentTimeMillis() - TimeUnit.HOURS.toMillis(2);
        journal.append(new BootRecord()
                .encode(bytes, now, 1, NETWORK.genesis(), "otedama")
                .withNewestRules());
        journal.append(new ConfigRecord()
                .encode(bytes, now, terms.scheme(), terms.parameterText(), terms.feeBasisPoints(), 0, ""));
        SplittableRandom random = new SplittableRandom(1);
        byte[] hash = new byte[Hash256.BYTES];
        byte[] script = new byte[2 + KEY_HASH_BYTES];
        script[1] = KEY_HASH_BYTES;
        for (int worker = 1; worker <= names; worker++) {
            random.nextBytes(hash);
            System.arraycopy(hash, 0, script, 2, KEY_HASH_BYTES);
            String account = Address.ofScript(script, NETWORK).orElseThrow().canonical();
            journal.append(new WorkerRecord().encode(bytes, now, worker, account + ".rig", account));
            journal.append(new ShareRecord().encode(bytes, now, 0, worker, 0, hash, TARGET, BITS));
            journal.append(new BestShareRecord().encode(bytes, now, worker, Difficulty.ONE));
            if (worker % NAMES_PER_FLUSH == 0) {
                journal.flush();
            }
        }
        if (hasBlock) {
            Hash256 block = Hash256.ofInternal(hash);
            for (BlockRecord.Status status :
                    List.of(BlockRecord.Status.FOUND, BlockRecord.Status.IN_CHAIN, BlockRecord.Status.MATURE)) {
                journal.append(new BlockRecord().encode(bytes, now, status, 1, block, 0, names, 0, REWARD, 0));
            }
        }
        journal.flush();
    }

    private void measureLedger(ShareJournal journal, BenchResult result) {
        long before = Machine.liveHeapBytes();
        try (LedgerReplay replay = LedgerReplay.from(journal, null)) {
            replay.advanceToEnd();
            Accounting ledger = replay.accounting();
            result.number("ledgerBytesPerName", (Machine.liveHeapBytes() - before) / names)
                    .number("stateBytesPerName", ledger.state().length / names);
        }
    }

    /** Returns the size of the query store's own ledger and uptime counters. */
    private static long projectionBytes(ShareJournal journal) {
        long before = Machine.liveHeapBytes();
        StoreProjection projection = new StoreProjection(journal);
        try (JournalCursor records = journal.readFrom(1)) {
            while (records.next()) {
                projection.skip(records.record());
            }
            return Machine.liveHeapBytes() - before;
        } finally {
            Reference.reachabilityFence(projection);
            projection.accounting().close();
        }
    }

    /** Runs a pool until its query store has caught up, and returns the live heap at that point. */
    private long poolHeapBytes(ScratchDirectory data, boolean isSnapshotDue) throws IOException {
        ShareJournal journal = data.journal();
        QueryStore store = SqliteStore.open(data.path().resolve("store.db"));
        try (MeasuredPool pool = new MeasuredPool(
                MockNodeConfig.of(NETWORK, 0, BITS, 0),
                new StratumServer(MeasuredPool.server().build()),
                MeasuredPool.EVERY_HASH,
                builder -> builder.journal(journal)
                        .dataDirectory(data.path())
                        .ledgerStore(FileLedgerStore.open(data.path().resolve("snapshots")))
                        .snapshots(new SnapshotPolicy(
                                isSnapshotDue ? RECORDS_PER_NAME * names : Integer.MAX_VALUE, Duration.ofHours(1)))
                        .store(store)
                        .payout(terms()))) {
            long end = journal.durableSequence();
            Waits.require(
                    () -> store.position().sequence() >= end && (!isSnapshotDue || hasSnapshot(pool)),
                    TIMEOUT_SECONDS,
                    "the query store or the snapshots have not caught up");
            return Machine.liveHeapBytes();
        }
    }

    private static boolean hasSnapshot(MeasuredPool pool) {
        return pool.pool.health().components().stream()
                .anyMatch(component -> component.detail().startsWith("the latest snapshot"));
    }
}
