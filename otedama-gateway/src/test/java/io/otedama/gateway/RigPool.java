package io.otedama.gateway;

import static org.awaitility.Awaitility.await;

import io.otedama.Pool;
import io.otedama.PoolBuilder;
import io.otedama.chain.Hash256;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payout.PayoutTerms;
import io.otedama.session.MinerConnection;
import io.otedama.session.MinerSession;
import io.otedama.session.ShareSubmission;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.ChainView.BlockPosition;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.MiningJob;
import io.otedama.spi.PoolQuery;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.FakeWallet;
import io.otedama.testkit.InMemoryQueryStore;
import io.otedama.testkit.PlainPool;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A complete pool without sockets and with a small history: two miners, a mature block, a block that is not in the
 * chain, and a payment. All tests of the module share one, because building the history takes a second or two.
 */
final class RigPool {
    static final String ALICE = FakeAddresses.of(1);
    static final String BOB = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
    static final String ALICE_RIG = ALICE + ".rig";

    /** A worker name that an attacker might choose. */
    static final String HOSTILE_RIG = BOB + ".<img src=x onerror=alert(1)>\"'&/?#%";

    private static final String POOL_ADDRESS = "bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9";

    private static final class Shared {
        private static final RigPool POOL = new RigPool(true);
    }

    final FakeNode node = new FakeNode(FakeNode.EASY_BITS);
    final FakeFrontEnd frontEnd = new FakeFrontEnd();
    final FakeWallet wallet = new FakeWallet();
    final InMemoryQueryStore store = new InMemoryQueryStore();
    final Pool pool;
    Hash256 mature = Hash256.ZERO;
    Hash256 found = Hash256.ZERO;

    /** @param withHistory whether to add a store, a wallet and the history; otherwise the pool is freshly started */
    RigPool(boolean withHistory) {
        this(withHistory, UnaryOperator.identity());
    }

    RigPool(boolean withHistory, UnaryOperator<PoolBuilder> settings) {
        this(withHistory, withHistory, PayoutTerms.of("prop"), settings);
    }

    private RigPool(
            boolean withHistory,
            boolean withWallet,
            @Nullable PayoutTerms scheme,
            UnaryOperator<PoolBuilder> settings) {
        var builder = PlainPool.builder(node, frontEnd)
                .payoutAddress(POOL_ADDRESS)
                .journal(new InMemoryJournal())
                .maturity(2);
        if (scheme != null) {
            builder.payout(scheme);
        }
        if (withWallet) {
            for (int i = 0; i < 3; i++) {
                wallet.fund(10_000_000_000L);
            }
            builder.store(store)
                    .payments(
                            wallet,
                            PaymentPolicy.defaults()
                                    .withThreshold(10_000)
                                    .withSchedule(PaymentPolicy.ON_REQUEST, Duration.ofSeconds(1)));
        }
        pool = settings.apply(builder).build();
        pool.start();
        if (withHistory) {
            createHistory();
        }
    }

    /** A new pool that has no payout scheme unless the settings give it one. */
    static RigPool withoutScheme(UnaryOperator<PoolBuilder> settings) {
        return new RigPool(false, false, null, settings);
    }

    /** A new pool with a query store and a funded wallet that pays on request, but without history. */
    static RigPool withWallet(UnaryOperator<PoolBuilder> settings) {
        return new RigPool(false, true, PayoutTerms.of("prop"), settings);
    }

    static RigPool shared() {
        return Shared.POOL;
    }

    private void createHistory() {
        FakeMiner alice = connect(ALICE_RIG);
        mature = mine(alice, 1);
        Hash256 next = node.pushBlock(2, 1).previousBlock();
        await().atMost(60, TimeUnit.SECONDS)
                .until(() -> frontEnd.ingress().currentJob().previousBlock().equals(next));
        found = mine(connect(HOSTILE_RIG), 2);
        node.setPosition(mature, BlockPosition.inChain(2));
        await().atMost(60, TimeUnit.SECONDS).until(() -> isMature() && isPayable());
        var unused = pool.payouts()
                .orElseThrow()
                .runNow()
                .orTimeout(60, TimeUnit.SECONDS)
                .join();
        await().atMost(60, TimeUnit.SECONDS)
                .until(() -> !store.payments(PoolQuery.NEWEST, 10).isEmpty());
    }

    /** Mines a block and waits until it is mature and credited to its finder. */
    void mineMature(String worker) {
        mature = mine(connect(worker), 1);
        node.pushBlock(2, 1);
        node.setPosition(mature, BlockPosition.inChain(2));
        await().until(this::isMature);
    }

    /** A reorganisation takes the mature block out of the chain. */
    void loseMature() {
        node.setPosition(mature, BlockPosition.STALE);
        node.push(node.template(2, Hash256.ofDisplay("77".repeat(Hash256.BYTES))), true);
        await().until(() -> pool.snapshot().blocks().stream().anyMatch(b -> b.status() == BlockRecord.Status.LOST));
    }

    private boolean isMature() {
        return pool.snapshot().blocks().stream()
                .anyMatch(b -> b.hash().equals(mature) && b.status() == BlockRecord.Status.MATURE);
    }

    private boolean isPayable() {
        return store.account(ALICE).filter(a -> a.payable() > 0).isPresent();
    }

    FakeMiner connect(String worker) {
        FakeMiner miner = new FakeMiner(frontEnd, worker, "x");
        miner.session.assign(frontEnd.ingress().currentJob());
        return miner;
    }

    /** Logs a worker in over a connection that reports this IP address. No socket is opened. */
    MinerSession connectFrom(String address, String worker) {
        MinerSession session = Objects.requireNonNull(frontEnd.lane().connect(new MinerConnection() {
            @Override
            public void onVerdict(long token, ShareVerdict verdict) {}

            @Override
            public void onVerdictsDelivered() {}

            @Override
            public String remoteAddress() {
                return address;
            }
        }));
        Objects.requireNonNull(session.authorize(worker, "x"), session::refusal);
        return session;
    }

    /** Submits a share that solves a block, and returns the block's hash. */
    Hash256 mine(FakeMiner miner, int extranonce2) {
        MiningJob job = frontEnd.ingress().currentJob();
        ShareSubmission share = miner.solve(job, extranonce2, job.networkTarget(), null);
        try {
            if (miner.submit(share) != ShareVerdict.ACCEPTED) {
                throw new IllegalStateException("the share was refused");
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        return miner.header(job, share).hash();
    }
}
