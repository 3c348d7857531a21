package io.otedama.pool.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.Pool;
import io.otedama.accounting.PlainBooks;
import io.otedama.chain.Address;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.chain.SeededRandom;
import io.otedama.chain.ShareTarget;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payment.PayoutRun;
import io.otedama.payment.PayoutStatus;
import io.otedama.payout.NetworkBits;
import io.otedama.payout.PayoutTerms;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.testkit.DataCommands;
import io.otedama.session.ShareSubmission;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.ChainView.BlockPosition;
import io.otedama.spi.MiningJob;
import io.otedama.storage.journal.FullDisk;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.storage.snapshot.FileLedgerStore;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.FakeWallet;
import io.otedama.testkit.PlainPool;
import io.otedama.testkit.VirtualClock;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Virtual days of a pool, five in every build and thirty with the profile {@code long-runs}. It is started anew, its disk is full, its
 * daemon is replaced, its directory is lost and comes out of the backup. In the end the books are those of {@link PlainBooks}, and every
 * miner was paid once.
 */
@Timeout(600)
class PoolMonthIT {
    private static final int DAYS = SeededRandom.rounds(5, 30);
    private static final int SHARES_PER_DAY = 24;
    private static final int MINERS = 5;
    private static final int FEE = 100;
    private static final int MATURITY = 3;
    private static final int BLOCK_WORK = 1_000;
    private static final long REWARD = 5_000_000_000L; // of a FakeNode
    private static final long FUNDED_PER_DAY = 100 * REWARD;
    private static final Duration WAIT = Duration.ofMinutes(5);
    private static final Difficulty EASY = Difficulty.of("0.00000001");
    private static final ShareTarget SHARE = ShareTarget.of(EASY, 1);
    private static final PaymentPolicy ON_REQUEST = PaymentPolicy.defaults()
            .withThreshold(10_000)
            .withConfirmations(3)
            .withSchedule(PaymentPolicy.ON_REQUEST, Duration.ofMillis(10));

    /** What happens on a day, one after the other. */
    private enum Event {
        NOTHING,
        RESTART,
        FULL_DISK,
        ANOTHER_DAEMON,
        LOST_DIRECTORY
    }

    private record Block(Hash256 hash, Map<String, Long> parts) {}

    /**
     * What the pool should know.
     *
     * @param shares all are worth the same: who brought each
     */
    private record Known(List<String> shares, List<Block> blocks) {
        Known copy() {
            return new Known(new ArrayList<>(shares), new ArrayList<>(blocks));
        }
    }

    @TempDir
    Path directory;

    private final SeededRandom random = SeededRandom.forTest(getClass());
    private final VirtualClock clock = new VirtualClock(1_700_000_000);
    private final FakeWallet wallet = new FakeWallet();
    private final List<Hash256> chain = new ArrayList<>(List.of(Network.BITCOIN_REGTEST.genesis()));
    private final Map<String, FakeMiner> rigs = new HashMap<>();

    /** Paid for what the books have lost, by miner: the pool bears it. */
    private final Map<String, Long> borne = new TreeMap<>();

    private Known known = new Known(new ArrayList<>(), new ArrayList<>());
    private Known backedUp = known;
    private FakeNode node = daemon();
    private FakeFrontEnd frontEnd = new FakeFrontEnd();
    private volatile boolean diskIsFull;
    private Path data = Path.of("");
    private Pool pool;
    private int directories;
    private long extranonce2;
    private long funded;

    private static FakeNode daemon() {
        return new FakeNode(NetworkBits.ofWork(BLOCK_WORK));
    }

    private void start() {
        frontEnd = new FakeFrontEnd();
        rigs.clear();
        JournalConfig small = JournalConfig.defaults().withSegmentBytes(1 << 14).withPreallocationBytes(1 << 12);
        pool = PlainPool.builder(node, frontEnd)
                .clock(clock)
                .workTimeout(Duration.ofDays(30))
                .fixedDifficulty(EASY)
                .maturity(MATURITY)
                .dataDirectory(data)
                .journal(FullDisk.openJournal(DataDirectory.JOURNAL.in(data), small, clock, () -> diskIsFull))
                .ledgerStore(FileLedgerStore.open(DataDirectory.SNAPSHOTS.in(data)))
                .payout(PayoutTerms.parse("pplns:window=2,fee=" + FEE))
                .payments(wallet, ON_REQUEST)
                .build();
        pool.start();
        tell();
    }

    /** The daemon says where each block is, and gives work on the last one. */
    private void tell() {
        for (int height = 1; height < chain.size(); height++) {
            node.place(chain.get(height), BlockPosition.inChain(chain.size() - height));
        }
        known.blocks.stream()
                .filter(block -> !chain.contains(block.hash))
                .forEach(block -> node.place(block.hash, BlockPosition.STALE));
        Hash256 last = chain.get(chain.size() - 1);
        node.push(node.template(chain.size(), last), false);
        await().atMost(WAIT)
                .pollInterval(Duration.ofMillis(2))
                .until(() -> frontEnd.ingress().currentJob().previousBlock().equals(last));
    }

    private void othersFind(int blocks) {
        for (int i = 0; i < blocks; i++) {
            chain.add(Hash256.ofInternal(random.bytes(Hash256.BYTES)));
            tell();
        }
    }

    private void mine(int shares) throws Exception {
        for (int i = 0; i < shares; i++) {
            clock.advance(Duration.ofHours(24).dividedBy(SHARES_PER_DAY));
            share(FakeAddresses.of(1 + random.nextInt(MINERS)), !diskIsFull && random.nextInt(8) == 0);
        }
    }

    private void share(String miner, boolean isBlock) throws Exception {
        MiningJob job = frontEnd.ingress().currentJob();
        FakeMiner rig = rigs.computeIfAbsent(miner, name -> new FakeMiner(frontEnd, name + ".rig", "x"));
        rig.session.assign(job);
        ShareSubmission share = isBlock
                ? rig.solve(job, ++extranonce2, job.networkTarget(), null)
                : rig.solve(job, ++extranonce2, SHARE.target(), job.networkTarget());
        ShareVerdict verdict = rig.submit(share);
        assertThat(verdict).isEqualTo(diskIsFull ? ShareVerdict.JOURNAL_UNAVAILABLE : ShareVerdict.ACCEPTED);
        if (verdict == ShareVerdict.ACCEPTED) {
            known.shares.add(miner);
        }
        if (isBlock) {
            Hash256 hash = rig.header(job, share).hash();
            known.blocks.add(new Block(hash, parts()));
            boolean isOrphaned = random.nextInt(5) == 0;
            chain.add(isOrphaned ? Hash256.ofInternal(random.bytes(Hash256.BYTES)) : hash);
            tell();
            await().atMost(WAIT)
                    .pollInterval(Duration.ofMillis(2))
                    .until(() -> statuses().containsKey(hash));
        }
    }

    private Map<String, Long> parts() {
        PlainBooks books = new PlainBooks(FEE);
        BigInteger work = SHARE.work().toBigInteger();
        known.shares.forEach(miner -> books.share(miner, work, BigInteger.valueOf(BLOCK_WORK), REWARD));
        return books.pplns(REWARD, 2, 1);
    }

    private Status expected(Block block) {
        return chain.contains(block.hash) ? Status.MATURE : Status.ORPHANED;
    }

    /** Every block is known, as what it is in the end. */
    private void settle() {
        othersFind(MATURITY);
        for (Block block : known.blocks) {
            await().atMost(WAIT)
                    .pollInterval(Duration.ofMillis(5))
                    .untilAsserted(() -> assertThat(statuses()).containsEntry(block.hash, expected(block)));
        }
    }

    private Map<Hash256, Status> statuses() {
        return pool.snapshot().blocks().stream().collect(Collectors.toMap(one -> one.hash(), one -> one.status()));
    }

    private void pay() throws Exception {
        settle();
        wallet.fund(FUNDED_PER_DAY);
        funded += FUNDED_PER_DAY;
        PayoutStatus status = round();
        assertThat(status.state()).as(status.reason()).isEqualTo(PayoutStatus.State.IDLE);
        wallet.mine(3);
    }

    private PayoutStatus round() throws Exception {
        return payouts().runNow().get(WAIT.toSeconds(), TimeUnit.SECONDS);
    }

    private PayoutRun payouts() {
        return pool.payouts().orElseThrow();
    }

    private long received(String miner) {
        return wallet.received(Address.parse(miner, Network.BITCOIN_REGTEST).script());
    }

    /** What the books should say: mature blocks, and what the pool has paid for others. */
    private Map<String, Long> earned() {
        Map<String, Long> earned = new TreeMap<>();
        for (Block block : known.blocks) {
            if (expected(block) == Status.MATURE) {
                block.parts.forEach((account, amount) -> earned.merge(account, amount, Long::sum));
            }
        }
        borne.forEach((miner, amount) -> {
            earned.merge(miner, amount, Long::sum);
            earned.merge("pool:fee", -amount, Long::sum);
        });
        return earned;
    }

    private void happen(Event event) throws Exception {
        switch (event) {
            case NOTHING -> {}
            case RESTART -> {
                pool.close();
                start();
            }
            case FULL_DISK -> {
                diskIsFull = true;
                mine(3);
                diskIsFull = false;
                clock.advance(Duration.ofSeconds(1));
            }
            case ANOTHER_DAEMON -> {
                pool.close();
                node = daemon();
                start();
            }
            case LOST_DIRECTORY -> {
                mine(SHARES_PER_DAY);
                pay();
                pool.close();
                restore();
            }
        }
    }

    /** The wallet has paid for what the backup does not know. */
    private void restore() throws Exception {
        data = directory.resolve("pool-" + ++directories);
        new DataCommands(data).copy("restore", directory);
        known = backedUp.copy();
        start();
        settle();
        Map<String, Long> owed = earned();
        PayoutStatus held = round();
        assertThat(held.reason()).contains("payout book");
        payouts().bookSends(List.of()).get(WAIT.toSeconds(), TimeUnit.SECONDS);
        for (int miner = 1; miner <= MINERS; miner++) {
            String name = FakeAddresses.of(miner);
            borne.merge(name, Math.max(0, received(name) - owed.getOrDefault(name, 0L)), Long::sum);
        }
    }

    @Test
    void whateverHappensTheBooksAreAPlainSum() throws Exception {
        wallet.now = clock::epochMillis;
        data = directory.resolve("pool-0");
        start();
        for (int day = 0; day < DAYS; day++) {
            mine(SHARES_PER_DAY);
            happen(Event.values()[day % Event.values().length]);
            pay();
            new DataCommands(data).copy("backup", directory);
            backedUp = known.copy();
        }
        pool.close();
        Map<String, Long> books = new DataCommands(data).earned();
        books.remove("chain");
        books.values().removeIf(amount -> amount == 0);
        Map<String, Long> plain = earned();
        long sent = IntStream.rangeClosed(1, MINERS)
                .mapToLong(miner -> received(FakeAddresses.of(miner)))
                .sum();
        plain.merge("pool:fee", wallet.spendable() + sent - funded, Long::sum); // what transactions cost
        plain.values().removeIf(amount -> amount == 0);
        assertThat(books).isEqualTo(plain);
        for (int miner = 1; miner <= MINERS; miner++) {
            String name = FakeAddresses.of(miner);
            assertThat(received(name)).as(name).isEqualTo(plain.get(name));
        }
    }
}
