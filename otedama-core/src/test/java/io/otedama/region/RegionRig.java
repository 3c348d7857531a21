package io.otedama.region;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.Pool;
import io.otedama.PoolBuilder;
import io.otedama.PoolHealth;
import io.otedama.accounting.Accounting;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.chain.Target;
import io.otedama.internal.SafeClose;
import io.otedama.ledger.Bucket;
import io.otedama.operator.AcceptRegionLossAction;
import io.otedama.payout.PayoutTerms;
import io.otedama.pipeline.PipelineConfig;
import io.otedama.session.ShareSubmission;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.ChainView;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.InMemoryRegionTransport;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.MiningJob;
import io.otedama.spi.PoolClock;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.spi.RegionTransport;
import io.otedama.spi.ShareRecord;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.FaultyJournal;
import io.otedama.testkit.PlainPool;
import io.otedama.testkit.VirtualClock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** A main pool and its regional servers on fake nodes. Their clock advances only while a test waits. */
final class RegionRig implements AutoCloseable {
    static final String ALICE = FakeAddresses.of(1);
    static final String BOB = FakeAddresses.of(2);
    static final long REWARD = 5_000_000_000L;

    /** One hash in 256 is a block. */
    static final int BITS = 0x2000ffff;

    final VirtualClock clock = new VirtualClock(1_700_000_100);
    final InMemoryRegionTransport broker = new InMemoryRegionTransport(clock);
    SigningKey mainKey = SigningKey.generate();
    final SigningKey serverKey = SigningKey.generate();
    final Host main = new Host("");
    final Host secondMain = new Host("");
    final Host eu = new Host("eu");
    final Host us = new Host("us");
    final Host copyOfEu = new Host("eu");
    final List<Hash256> acknowledged = new ArrayList<>();
    RegionTransport transport = broker;
    String payout = "pplns";
    Duration keepBooked = Duration.ZERO;
    private final Path directory;
    private long extranonce;

    RegionRig(Path directory) {
        this.directory = directory;
    }

    void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(50))
                .until(() -> {
                    clock.advance(Duration.ofMillis(300));
                    return condition.call();
                });
    }

    /** Waits for the acknowledged shares, and asserts that the main pool's journal has each exactly once. */
    void assertAllBooked() {
        await("all acknowledged shares", () -> main.shares().containsAll(acknowledged));
        assertThat(main.shares()).containsExactlyInAnyOrderElementsOf(acknowledged);
        assertThat(main.pool.snapshot().creditedShares()).isEqualTo(acknowledged.size());
    }

    /** Shows a block to the main pool's node as mature. */
    Hash256 confirm(byte[] block) {
        Hash256 hash = BlockHeader.parse(block, 0).hash();
        main.node.blocks.put(hash, block);
        main.node.setPosition(hash, ChainView.BlockPosition.inChain(101));
        return hash;
    }

    void awaitStatus(Hash256 block, BlockRecord.Status status) {
        await("a block that is " + status, () -> main.ledger().blocks().hasStatus(block, status));
    }

    long balance(String account, Bucket bucket) {
        Accounting ledger = main.ledger();
        return ledger.ledger().balance(ledger.accounts().find(account), bucket);
    }

    @Override
    public void close() {
        broker.setAvailable(false);
        clock.advance(Duration.ofSeconds(10)); // The servers then do not wait for a confirmation.
        Stream.of(eu, us, copyOfEu, secondMain, main).forEach(Host::stop);
    }

    /** One pool, which can be stopped and started on its journal. */
    final class Host {
        private final String name;
        FaultyJournal journal = new FaultyJournal();
        Consumer<PoolBuilder> settings = builder -> {};
        volatile Duration clockOffset = Duration.ZERO;
        FakeNode node;
        FakeFrontEnd frontEnd;
        MainPoolLink link;
        Pool pool;

        private Host(String name) {
            this.name = name;
        }

        Host start() {
            node = new FakeNode(BITS);
            frontEnd = new FakeFrontEnd();
            PoolBuilder builder = PlainPool.builder(node, frontEnd)
                    .clock(ownClock())
                    .journal(journal)
                    .pipeline(PipelineConfig.forCores(1).withRingSize(256).withDuplicates(4_096, 1 << 16));
            if (name.isEmpty()) {
                builder.payout(PayoutTerms.parse(payout))
                        .regions(new MainConfig(
                                transport,
                                mainKey,
                                Stream.of("eu", "us")
                                        .map(server -> new MainConfig.Server(server, serverKey.publicKey(), ""))
                                        .toList()));
            } else {
                link = MainPoolLink.open(
                        new ServerConfig(
                                name,
                                transport,
                                serverKey,
                                mainKey.publicKey(),
                                null,
                                keepBooked,
                                directory.resolve(name)),
                        ownClock());
                await(
                        "the main pool's settings",
                        () -> link.awaitSettings(Duration.ZERO).isPresent());
                builder.payoutAddress(FakeAddresses.of(99)).region(link);
            }
            settings.accept(builder);
            pool = builder.build();
            pool.start();
            return this;
        }

        private PoolClock ownClock() {
            return new PoolClock() {
                @Override
                public long nanoTime() {
                    return clock.nanoTime();
                }

                @Override
                public long epochMillis() {
                    return clock.epochMillis() + clockOffset.toMillis();
                }
            };
        }

        void stop() {
            SafeClose.close(pool);
        }

        /** Stops without exporting anything more, and without the journal records of a clean shutdown. */
        void kill() {
            journal.failAppend = append -> true;
            SafeClose.close(link);
            stop();
            journal.failAppend = append -> false;
        }

        FaultyJournal copyOfJournal(long lastSequence) {
            FaultyJournal copy = new FaultyJournal();
            forEachRecord(record -> {
                if (record.sequence() <= lastSequence) {
                    copy.append(record);
                }
            });
            copy.flush();
            return copy;
        }

        void restore(long lastSequence) {
            kill();
            journal = copyOfJournal(lastSequence);
            journal.restoredSequence = lastSequence;
            start();
        }

        void restartWith(RecordView record) {
            stop();
            journal.append(record);
            journal.flush();
            start();
        }

        MiningJob job() {
            return frontEnd.ingress().currentJob();
        }

        void push(BlockTemplate template) {
            node.push(template, false);
            await("a new job", () -> job().previousBlock().equals(template.previousBlock()));
        }

        FakeMiner login(String user) {
            FakeMiner miner = new FakeMiner(frontEnd, user, "x");
            miner.session.assign(job());
            return miner;
        }

        ShareVerdict submit(FakeMiner miner, boolean isBlock) throws InterruptedException {
            MiningJob job = job();
            miner.session.assign(job);
            ShareSubmission share = isBlock
                    ? miner.solve(job, ++extranonce, job.networkTarget(), null)
                    : miner.solve(job, ++extranonce, Target.MAX, job.networkTarget());
            ShareVerdict verdict = miner.submit(share);
            if (verdict.isAccepted()) {
                acknowledged.add(miner.header(job, share).hash());
            }
            return verdict;
        }

        void mine(String user, int shares) throws InterruptedException {
            FakeMiner miner = login(user);
            for (int i = 0; i < shares; i++) {
                assertThat(submit(miner, false)).isEqualTo(ShareVerdict.ACCEPTED);
            }
        }

        byte[] findBlock(String user) throws InterruptedException {
            assertThat(submit(login(user), true)).isEqualTo(ShareVerdict.ACCEPTED);
            await("the block's submission", () -> !node.submitted.isEmpty());
            return node.submitted.remove(0);
        }

        ComponentHealth health(String component) {
            return pool.health().components().stream()
                    .filter(health -> health.component().equals(component))
                    .findFirst()
                    .orElse(ComponentHealth.up(component, "absent"));
        }

        void awaitIssue(String component, RegionIssue issue) {
            await(
                    issue.name(),
                    () -> health(component).cause().equals(issue.down("", "").cause()));
        }

        /** Returns the pool's health a moment later, for polling. */
        PoolHealth healthLater() {
            clock.advance(Duration.ofMillis(60));
            return pool.health();
        }

        void awaitCode(String component, String code) {
            await(code, () -> health(component).code().equals(code));
        }

        void awaitUp(String component) {
            await(component + " to be up", () -> health(component).status() == ComponentHealth.Status.UP);
        }

        List<Hash256> shares() {
            List<Hash256> hashes = new ArrayList<>();
            forEachRecord(record -> {
                if (record.type() == RecordType.SHARE) {
                    hashes.add(((ShareRecord) new ShareRecord().wrap(record)).headerHash());
                }
            });
            return hashes;
        }

        Accounting ledger() {
            try (Accounting ledger = new Accounting(journal)) {
                forEachRecord(ledger::apply);
                return ledger;
            }
        }

        void forEachRecord(Consumer<RecordView> action) {
            try (JournalCursor cursor = journal.readFrom(1)) {
                while (cursor.next()) {
                    action.accept(cursor.record());
                }
            }
        }

        void acceptLoss(String server) {
            pool.coins().get(0).treasury().operatorLedger().apply(new AcceptRegionLossAction(server));
        }
    }
}
