package io.otedama.pool.status;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonValue;
import io.otedama.Pool;
import io.otedama.PoolCoin;
import io.otedama.PoolHealth;
import io.otedama.PoolSnapshot;
import io.otedama.PoolState;
import io.otedama.Trouble;
import io.otedama.WorkerSnapshot;
import io.otedama.chain.CoinUnit;
import io.otedama.error.PoolException;
import io.otedama.internal.PoolClosedException;
import io.otedama.ledger.BlockBook;
import io.otedama.ledger.Bucket;
import io.otedama.metrics.HashrateSnapshot;
import io.otedama.payment.PayoutRun;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.MiningJob;
import io.otedama.upstream.WorkSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the {@code status} command reports of a pool's process. Its components are the fields of {@code --json}.
 *
 * @param healthy whether it has no health issue, and either serves miners or follows a cluster's leader
 * @param reasons why it does not serve miners
 * @param mining null unless the pool is running here
 * @param coins the primary coin first; null unless the pool is running here and its ledger responds
 */
public record PoolStatus(
        State state,
        boolean healthy,
        List<String> reasons,
        List<Issue> issues,
        List<Source> nodes,
        @Nullable Mining mining,
        @Nullable List<Coin> coins) {

    public enum State {
        STARTING,
        RUNNING,
        FOLLOWER,
        STOPPING;

        @JsonValue
        String word() {
            return lowerCase(this);
        }
    }

    record Issue(String code, String status, String cause, String detail, String remedy) {
        static Issue of(Trouble issue) {
            return new Issue(issue.code(), lowerCase(issue.status()), issue.cause(), issue.detail(), issue.remedy());
        }
    }

    /** A node or an upstream pool. */
    record Source(String name, String status, String detail) {}

    /**
     * The work of a running pool.
     *
     * @param height of the block that is being mined; null without a job
     * @param workers the number of worker names that are connected
     */
    record Mining(
            String chain,
            @Nullable Integer height,
            List<Source> upstreams,
            int connections,
            long workers,
            HashrateSnapshot hashrate,
            @Nullable Block lastBlock) {}

    record Block(int height, String hash, String status, long epochMillis) {
        static Block of(BlockBook.Entry block) {
            return new Block(block.height(), block.hash().toString(), lowerCase(block.status()), block.foundMillis());
        }
    }

    /**
     * The miners' balances in one coin, in base units.
     *
     * @param owed mature and unpaid, including unconfirmed payments
     * @param due what a payout run would pay now; null without a wallet
     */
    record Coin(
            String ticker,
            @JsonIgnore CoinUnit unit,
            long immature,
            long owed,
            @Nullable Long due) {
        static Coin of(PoolCoin coin) {
            Map<Bucket, Long> balances = coin.balances();
            return new Coin(
                    coin.ticker(),
                    CoinUnit.of(coin.chain()),
                    balances.getOrDefault(Bucket.IMMATURE, 0L),
                    balances.getOrDefault(Bucket.PAYABLE, 0L) + balances.getOrDefault(Bucket.PAYING, 0L),
                    coin.payouts()
                            .map(PayoutRun::plan)
                            .map(plan -> plan.total())
                            .orElse(null));
        }
    }

    /** Blocks until the pool's ledgers respond. */
    public static PoolStatus of(Pool pool) {
        PoolHealth health = pool.health();
        if (health.state() != PoolState.RUNNING) {
            boolean isStarting = health.state() == PoolState.NEW || health.state() == PoolState.STARTING;
            return of(isStarting ? State.STARTING : State.STOPPING, health);
        }
        List<Issue> issues = issuesOf(health);
        return new PoolStatus(
                State.RUNNING,
                health.ready() && issues.isEmpty(),
                health.reasons(),
                issues,
                nodesOf(health),
                miningOf(pool),
                health.isJournalDown() ? null : coinsOf(pool));
    }

    /** Describes a process that runs no pool at the moment. */
    public static PoolStatus of(State state, PoolHealth health) {
        List<Issue> issues = issuesOf(health);
        return new PoolStatus(
                state,
                state == State.FOLLOWER && issues.isEmpty(),
                health.reasons(),
                issues,
                nodesOf(health),
                null,
                null);
    }

    private static List<Issue> issuesOf(PoolHealth health) {
        return health.troubles().stream().map(Issue::of).toList();
    }

    private static List<Source> nodesOf(PoolHealth health) {
        return health.components().stream()
                .filter(component -> component.component().equals("node"))
                .flatMap(node -> node.parts().isEmpty() ? Stream.<ComponentHealth>of(node) : node.parts().stream())
                .map(node -> new Source(node.component(), lowerCase(node.status()), node.detail()))
                .toList();
    }

    private static Mining miningOf(Pool pool) {
        PoolSnapshot snapshot = pool.unsortedSnapshot();
        List<BlockBook.Entry> blocks = snapshot.blocks();
        return new Mining(
                snapshot.network(),
                Optional.ofNullable(snapshot.job()).map(MiningJob::height).orElse(null),
                pool.sources().stream()
                        .filter(source -> !source.name().equals(WorkSource.OWN))
                        .map(source -> new Source(source.name(), lowerCase(source.state()), source.problem()))
                        .toList(),
                snapshot.connections(),
                snapshot.workers().stream().filter(WorkerSnapshot::connected).count(),
                snapshot.hashrate(),
                blocks.isEmpty() ? null : Block.of(blocks.get(blocks.size() - 1)));
    }

    private static @Nullable List<Coin> coinsOf(Pool pool) {
        try {
            return pool.coins().stream().map(Coin::of).toList();
        } catch (PoolException | PoolClosedException e) {
            return null; // The health issues say why.
        }
    }

    private static String lowerCase(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
