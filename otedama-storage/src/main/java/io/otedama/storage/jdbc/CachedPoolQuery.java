package io.otedama.storage.jdbc;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Ticker;
import io.otedama.chain.Hash256;
import io.otedama.spi.PoolQuery;
import io.otedama.spi.Statement;
import io.otedama.spi.StatementLine;
import io.otedama.spi.StorePosition;
import io.otedama.spi.StoredAccount;
import io.otedama.spi.StoredBlock;
import io.otedama.spi.StoredBlockCredit;
import io.otedama.spi.StoredCredits;
import io.otedama.spi.StoredPayment;
import io.otedama.spi.StoredPaymentTotal;
import io.otedama.spi.StoredRound;
import io.otedama.spi.StoredWork;
import io.otedama.spi.StoredWorker;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * A caching {@link PoolQuery}, so that many viewers of the same page cause one database query. Results are at most as
 * old as the expiry, and failures are not cached. Thread-safe; concurrent identical queries wait for a single load.
 */
public final class CachedPoolQuery implements PoolQuery {
    /** How long a result is cached by default. */
    public static final Duration DEFAULT_EXPIRY = Duration.ofSeconds(2);

    /** The maximum number of cached balances. */
    public static final int MAX_ACCOUNTS = 10_000;

    /** The maximum number of cached rows for each other kind of query; an empty result counts as one row. */
    public static final int MAX_ROWS = 200_000;

    private final PoolQuery store;
    private final Cache<String, Optional<StoredAccount>> accounts;
    private final Duration expiry;
    private final Ticker ticker;

    /** One cache for each other kind of query, keyed by the query's arguments. */
    private final Map<String, Cache<List<?>, Object>> kinds = new ConcurrentHashMap<>();

    public CachedPoolQuery(PoolQuery store) {
        this(store, DEFAULT_EXPIRY, Ticker.systemTicker());
    }

    /**
     * Creates a cache in front of a store.
     *
     * @param expiry age at which a result is loaded again
     * @param ticker a monotonic source of nanoseconds
     */
    public CachedPoolQuery(PoolQuery store, Duration expiry, Ticker ticker) {
        this.store = store;
        this.expiry = expiry;
        this.ticker = ticker;
        this.accounts = fresh().maximumSize(MAX_ACCOUNTS).build();
    }

    private Caffeine<Object, Object> fresh() {
        return Caffeine.newBuilder().expireAfterWrite(expiry).ticker(ticker);
    }

    @SuppressWarnings("unchecked") // all results of one kind have the same type
    private <T> T kept(String kind, List<?> asked, Supplier<T> load) {
        Cache<List<?>, Object> answers = kinds.computeIfAbsent(
                kind,
                first -> fresh().maximumWeight(MAX_ROWS)
                        .weigher((question, found) -> 1 + rows(found))
                        .build());
        return (T) answers.get(asked, missing -> load.get());
    }

    private static int rows(Object answer) {
        if (answer instanceof List<?> list) {
            return list.stream().mapToInt(CachedPoolQuery::rows).sum();
        }
        if (answer instanceof Optional<?> found && found.orElse(null) instanceof Statement statement) {
            return statement.lines().size();
        }
        if (answer instanceof StoredPayment payment) {
            return payment.outputs().size();
        }
        return answer instanceof StoredCredits block ? block.credits().size() : 1;
    }

    /** Not cached, so other results may lag this position by up to the expiry. */
    @Override
    public StorePosition position() {
        return store.position();
    }

    @Override
    public Optional<StoredAccount> account(String name) {
        return accounts.get(name, store::account);
    }

    @Override
    public List<StoredAccount> accounts(String after, int limit) {
        return kept("pages", List.of(after, limit), () -> store.accounts(after, limit));
    }

    @Override
    public List<StoredWorker> workers(String account, int afterId, int limit) {
        return kept("workers", List.of(account, afterId, limit), () -> store.workers(account, afterId, limit));
    }

    @Override
    public List<StoredBlock> blocks(long before, int limit) {
        return kept("blocks", List.of(before, limit), () -> store.blocks(before, limit));
    }

    /** Not cached. */
    @Override
    public Optional<StoredBlock> block(Hash256 hash) {
        return store.block(hash);
    }

    @Override
    public List<StoredRound> rounds(long before, int limit) {
        return kept("rounds", List.of(before, limit), () -> store.rounds(before, limit));
    }

    @Override
    public StoredCredits credits(Hash256 block) {
        return kept("credits", List.of(block), () -> store.credits(block));
    }

    @Override
    public List<StoredPayment> payments(String account, long before, int limit) {
        return kept("payments", List.of(account, before, limit), () -> store.payments(account, before, limit));
    }

    @Override
    public List<StoredWork> work(String account, long fromMillis, long toMillis) {
        long from = StoredWork.bucketOf(fromMillis);
        return kept("work", List.of(account, from, toMillis), () -> store.work(account, from, toMillis));
    }

    @Override
    public List<StoredBlockCredit> credits(String account, long before, int limit) {
        return kept("accountCredits", List.of(account, before, limit), () -> store.credits(account, before, limit));
    }

    @Override
    public List<StoredPayment> payments(long before, int limit) {
        return kept("poolPayments", List.of(before, limit), () -> store.payments(before, limit));
    }

    @Override
    public List<StoredPaymentTotal> paymentTotals(long before, int limit) {
        return kept("paymentTotals", List.of(before, limit), () -> store.paymentTotals(before, limit));
    }

    @Override
    public List<StoredWork> work(long fromMillis, long toMillis) {
        long from = StoredWork.bucketOf(fromMillis);
        return kept("poolWork", List.of(from, toMillis), () -> store.work(from, toMillis));
    }

    @Override
    public Optional<Statement> statement(String account, long fromMillis, long toMillis) {
        return kept(
                "statements",
                List.of(account, fromMillis, toMillis),
                () -> store.statement(account, fromMillis, toMillis));
    }

    @Override
    public List<StatementLine> shareCredits(String account, long before, int limit) {
        return kept("shareCredits", List.of(account, before, limit), () -> store.shareCredits(account, before, limit));
    }
}
