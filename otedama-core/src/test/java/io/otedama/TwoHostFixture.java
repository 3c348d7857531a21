package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.LedgerAudit.LateBlock.Fault;
import io.otedama.block.BlockClaim;
import io.otedama.block.BlockListener.TrackedBlock;
import io.otedama.chain.Address;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.chain.Target;
import io.otedama.event.PoolEvent;
import io.otedama.internal.Directories;
import io.otedama.internal.LittleEndian;
import io.otedama.ledger.BlockBook;
import io.otedama.payout.PayoutTerms;
import io.otedama.pipeline.PipelineConfig;
import io.otedama.session.ShareSubmission;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.ChainView.BlockPosition;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.JobVariant;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.MiningJob;
import io.otedama.spi.SplitRecord;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeMergedNode;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.FaultyJournal;
import io.otedama.testkit.InMemoryLedgerStore;
import io.otedama.testkit.PlainPool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * A two-host fixture. Host a finds a block that never reaches the journal. Host b takes over the same journal, and
 * learns of the block later.
 */
abstract class TwoHostFixture {
    static final long BLOCK = 5_000_000_000L;
    static final int BITS = 0x2000ffff;
    static final int OLDER_RULES = 3;
    static final int MATURE = 200;
    static final int SPLITS_KEPT = 7_168;
    static final String ALICE = FakeAddresses.of(1);
    static final String BOB = FakeAddresses.of(2);
    static final String CAROL = FakeAddresses.of(3);
    static final String UNDISTRIBUTED = "pool:rounding";
    static final Network NAMECOIN = Network.named("namecoin-regtest").orElseThrow();

    final FaultyJournal journal = new FaultyJournal();
    final Map<Long, LedgerSnapshot> snapshots = new ConcurrentHashMap<>();
    final Set<Hash256> mergedChain = ConcurrentHashMap.newKeySet();
    final List<PoolEvent> events = new CopyOnWriteArrayList<>();
    boolean isMerged;
    FakeFrontEnd frontEnd;
    FakeNode node;
    Pool pool;
    int height = 10;
    long extranonce;

    @TempDir
    Path hostDirectories;

    @AfterEach
    void close() {
        pool.close();
    }

    void start(String host, String terms, Hash256... inChain) {
        if (pool != null) {
            pool.close();
        }
        journal.failAppend = n -> false;
        frontEnd = new FakeFrontEnd();
        node = new FakeNode(isMerged ? FakeNode.HARD_BITS : BITS);
        Stream.of(inChain).forEach(block -> node.setPosition(block, BlockPosition.inChain(1)));
        PoolBuilder builder = PlainPool.builder(node, frontEnd)
                .fixedDifficulty(Difficulty.of("0.000000002"))
                .pipeline(PipelineConfig.forCores(1).withRingSize(64).withDuplicates(64, 64))
                .payout(PayoutTerms.parse(terms))
                .dataDirectory(hostDirectories.resolve(host))
                .ledgerStore(new InMemoryLedgerStore(snapshots))
                .errorHandler((where, error, fatal) -> {})
                .listener(events::add)
                .journal(journal);
        if (isMerged) {
            FakeMergedNode child = new FakeMergedNode(1, BITS);
            child.chain = block -> mergedChain.contains(block) ? BlockPosition.inChain(MATURE) : BlockPosition.UNKNOWN;
            builder.merge(MergedCoin.of(NAMECOIN, child, FakeAddresses.of(9)));
        }
        pool = builder.build();
        pool.start();
        waitUntil(() -> pool.merged().stream().allMatch(chain -> chain.height() > 0));
        nextJob();
    }

    MiningJob nextJob() {
        Hash256 previous = node.pushBlock(++height, 1).previousBlock();
        waitUntil(() -> frontEnd.ingress().currentJob().previousBlock().equals(previous));
        return frontEnd.ingress().currentJob();
    }

    FakeMiner miner(String address) {
        return new FakeMiner(frontEnd, address + ".rig" + (isMerged ? ".NMC=" + address : ""), "x");
    }

    void shares(String address, int count) throws InterruptedException {
        FakeMiner miner = miner(address);
        MiningJob job = frontEnd.ingress().currentJob();
        miner.session.assign(job);
        for (int i = 0; i < count; i++) {
            ShareSubmission share =
                    miner.solve(job, ++extranonce, Target.ofCompact(0x2010ffff), Target.ofCompact(BITS));
            assertThat(miner.submit(share)).isEqualTo(ShareVerdict.ACCEPTED);
        }
    }

    Hash256 block(String address) throws InterruptedException {
        FakeMiner miner = miner(address);
        MiningJob job = frontEnd.ingress().currentJob();
        miner.session.assign(job);
        ShareSubmission share = miner.solve(job, ++extranonce, Target.ofCompact(BITS), null);
        miner.submit(share);
        return miner.header(job, share).hash();
    }

    /** Finds a block after making all journal appends fail, and returns the claim saved for it. */
    BlockClaim findUnjournaledBlock(String finder) throws Exception {
        assertThat(pool.snapshot().blocks()).as("the ring has passed the job").isNotNull();
        journal.failAppend = n -> true;
        Hash256 hash = block(finder);
        waitUntil(() -> !listFiles("blocks", hash + ".block.claim").isEmpty());
        return BlockClaim.parse(
                Files.readString(listFiles("blocks", hash + ".block.claim").get(0)));
    }

    /**
     * Lists host a's files with this suffix. The folder may not exist yet, because another thread creates it after
     * startup.
     */
    List<Path> listFiles(String folder, String suffix) throws IOException {
        return Directories.list(hostDirectories.resolve("a").resolve(folder), "*" + suffix);
    }

    void reportBlock(BlockClaim claim) {
        pool.coins().get(0).recover(claim).join();
    }

    /** Stops the pool, and journals the block's chain status. */
    void recordStatus(Hash256 block, Status status) {
        pool.close();
        BlockBook.Entry found = audit().ledger().blocks().stream()
                .filter(entry -> entry.hash().equals(block))
                .findFirst()
                .orElseThrow();
        append(
                new TrackedBlock(block, found.height(), found.jobNumber(), found.workerId(), BLOCK, found.splitId()),
                status);
    }

    void append(TrackedBlock block, Status status) {
        journal.append(new BlockRecord()
                .encode(
                        LittleEndian.bytes(BlockRecord.BYTES),
                        1,
                        status,
                        block.height(),
                        block.hash(),
                        block.jobNumber(),
                        block.workerId(),
                        MATURE,
                        BLOCK,
                        block.splitId()));
        journal.flush();
    }

    void mature(Hash256... blocks) {
        for (Hash256 block : blocks) {
            recordStatus(block, Status.MATURE);
        }
    }

    static void waitUntil(Callable<Boolean> condition) {
        await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(2)).until(condition);
    }

    /** Stops the pool, and returns the ledger recomputed from the journal and compared with every snapshot. */
    OfflineLedger auditedLedger() {
        pool.close();
        LedgerAudit audit = audit();
        assertThat(audit.late()).noneMatch(block -> block.fault() != Fault.NOT_SHARED);
        return audit.ledger();
    }

    LedgerAudit audit() {
        return LedgerAudit.run(journal, new InMemoryLedgerStore(snapshots), at -> {}, note -> {});
    }

    static List<Long> owed(OfflineLedger ledger, String... accounts) {
        return Stream.of(accounts)
                .map(account -> ledger.balance(account)
                        .map(OfflineLedger.Balance::payable)
                        .orElse(0L))
                .toList();
    }

    static long paid(OfflineLedger ledger, String account) {
        return ledger.balance(account).orElseThrow().paid();
    }

    BlockClaim roundOfAliceAndBob(String terms) throws Exception {
        start("a", terms);
        shares(ALICE, 3);
        shares(BOB, 1);
        return findUnjournaledBlock(ALICE);
    }

    /**
     * Waits for a job that pays the address. A job pays only the pool when the ledger or the node is slow, so later
     * ones are tried.
     */
    void awaitJobThatPays(String address, String finder) {
        FakeMiner miner = miner(finder);
        String script =
                Hex.encode(Address.parse(address, Network.BITCOIN_REGTEST).script());
        waitUntil(() -> {
            JobVariant variant = nextJob().variant(miner.session.clientClass(), miner.session.owner());
            return Hex.encode(variant.coinbaseSuffix()).contains(script);
        });
    }

    void evictSplits() {
        start("b", "tides:fee=100");
        pool.close();
        for (int i = 0; i < SPLITS_KEPT; i++) {
            journal.append(new SplitRecord()
                    .encode(LittleEndian.bytes(64), 1, 1_000 + i, 1, BLOCK, 0, new int[0], new long[0], new long[0]));
        }
        journal.flush();
    }

    BlockClaim coinbaseThatPaysAlice() throws Exception {
        start("a", "tides:fee=100");
        shares(ALICE, 3);
        awaitJobThatPays(ALICE, ALICE);
        return findUnjournaledBlock(ALICE);
    }

    /** Returns the claim as written by older versions, which did not record the journal position of the find. */
    static BlockClaim legacyClaim(BlockClaim claim) {
        return BlockClaim.parse(String.join(
                "\n",
                claim.toText()
                        .lines()
                        .filter(line ->
                                line.matches("#.*|(hash|height|job|workerId|worker|account|coinbaseValue|split)=.*"))
                        .toList()));
    }

    /**
     * Prunes the start of the journal, keeping only snapshots that are newer than the block and need no records from
     * its time.
     */
    void pruneJournal(String terms) {
        start("b", terms);
        long firstKept = journal.durableSequence();
        for (int i = 0; i < 8; i++) {
            nextJob();
        }
        pool.close();
        snapshots.keySet().removeIf(sequence -> sequence < firstKept);
        journal.first = 2;
        journal.dropsOldRecords = true;
        start("b", terms);
    }

    /** Journals the block as older versions did, without its weights. */
    void recordWithoutWeights(BlockClaim claim) {
        pool.close();
        append(claim.block(), Status.FOUND);
        append(claim.block(), Status.MATURE);
    }

    List<String> healthIssues() {
        return pool.health().components().stream()
                .filter(part -> part.status() != ComponentHealth.Status.UP)
                .map(ComponentHealth::detail)
                .toList();
    }
}
