package io.otedama.storage.jdbc;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Ticker;
import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import io.otedama.spi.PaidDays;
import io.otedama.spi.PeriodReport;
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
import io.otedama.spi.StoredUptime;
import io.otedama.spi.StoredWork;
import io.otedama.spi.StoredWorker;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * A caching {@link PoolQuery}, so that many viewers of the same page cause one database query. Results are at most as
 * old as the expiry, and failures are not cached. Thread-safe; concurrent identical queries wait for a single load.
 */
@Internal
public final class CachedPoolQuery implements PoolQuery {
    /** How long a result is cached by default. */
    public static final Duration DEFAULT_EXPIRY = Duration.ofSeconds(2);

    /** The maximum number of cached balances. */
    public static final int MAX_ACCOUNTS = 10_000;

    /** The maximum number of cached rows for each other kind of query; an empty result counts as one row. */
    public static final int MAX_ROWS = 200_000;

    private final PoolQuery store;
    private volatile Cache<String, Optional<StoredAccount>> accounts;
    private final Duration expiry;
    private final Ticker ticker;

    /** One cache for each other kind of query, keyed by the query's arguments. */
    private final Map<String, Cache<List<?>, Object>> cachesByKind = new ConcurrentHashMap<>();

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
        this.accounts = newCacheBuilder().maximumSize(MAX_ACCOUNTS).build();
    }

    /** Replaces the caches instead of emptying them, so that a load in progress cannot bring an old result back. */
    void invalidate() {
        accounts = newCacheBuilder().maximumSize(MAX_ACCOUNTS).build();
        cachesByKind.clear();
    }

    private Caffeine<Object, Object> newCacheBuilder() {
        return Caffeine.newBuilder().expireAfterWrite(expiry).ticker(ticker);
    }

    @SuppressWarnings("unchecked") // all results of one kind have the same type
    private <T> T cached(String kind, List<?> arguments, Supplier<T> load) {
        Cache<List<?>, Object> cache = cachesByKind.computeIfAbsent(
                kind,
                newKind -> newCacheBuilder()
                        .maximumWeight(MAX_ROWS)
                        .weigher((key, found) -> 1 + rows(found))
                        .build());
        return (T) cache.get(arguments, missingKey -> load.get());
    }

    private static int rows(Object result) {
        if (result instanceof List<?> list) {
            return list.stream().mapToInt(CachedPoolQuery::rows).sum();
        }
        if (result instanceof Optional<?> found && found.orElse(null) instanceof Statement statement) {
            return statement.lines().size();
        }
        if (result instanceof StoredPayment payment) {
            return payment.outputs().size();
        }
        return result instanceof StoredCredits block ? block.credits().size() : 1;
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
    public Optional<StoredAccount> accountWithTransfers(String name) {
        return account(name)
                .flatMap(account -> account.transferred() == 0
                        ? Optional.of(account)
                        : cached("withTransfers", List.of(name), () -> store.accountWithTransfers(name)));
    }

    /** Not cached, so that a name is private as soon as any other result contains it. */
    @Override
    public Set<String> registeredNames(Collection<String> names) {
        return store.registeredNames(names);
    }

    @Override
    public List<StoredAccount> accounts(String after, int limit) {
        return cached("pages", List.of(after, limit), () -> store.accounts(after, limit));
    }

    @Override
    public List<StoredWorker> workers(String account, int afterId, int limit) {
        return cached("workers", List.of(account, afterId, limit), () -> store.workers(account, afterId, limit));
    }

    @Override
    public List<StoredBlock> blocks(long before, int limit) {
        return cached("blocks", List.of(before, limit), () -> store.blocks(before, limit));
    }

    /** Not cached. */
    @Override
    public Optional<StoredBlock> block(Hash256 hash) {
        return store.block(hash);
    }

    @Override
    public List<StoredRound> rounds(long before, int limit) {
        return cached("rounds", List.of(before, limit), () -> store.rounds(before, limit));
    }

    @Override
    public StoredCredits credits(Hash256 block) {
        return cached("credits", List.of(block), () -> store.credits(block));
    }

    @Override
    public List<StoredPayment> payments(String account, long before, int limit) {
        return cached("payments", List.of(account, before, limit), () -> store.payments(account, before, limit));
    }

    @Override
    public List<StoredWork> work(String account, long fromMillis, long toMillis) {
        long from = StoredWork.bucketOf(fromMillis);
        return cached("work", List.of(account, from, toMillis), () -> store.work(account, from, toMillis));
    }

    @Override
    public List<StoredBlockCredit> credits(String account, long before, int limit) {
        return cached("accountCredits", List.of(account, before, limit), () -> store.credits(account, before, limit));
    }

    @Override
    public List<StoredPayment> payments(long before, int limit) {
        return cached("poolPayments", List.of(before, limit), () -> store.payments(before, limit));
    }

    @Override
    public List<StoredPaymentTotal> paymentTotals(long before, int limit) {
        return cached("paymentTotals", List.of(before, limit), () -> store.paymentTotals(before, limit));
    }

    @Override
    public List<StoredWork> work(long fromMillis, long toMillis) {
        long from = StoredWork.bucketOf(fromMillis);
        return cached("poolWork", List.of(from, toMillis), () -> store.work(from, toMillis));
    }

    @Override
    public Optional<Statement> statement(String account, long fromMillis, long toMillis) {
        return statementWithPaidDays(account, fromMillis, toMillis).map(PaidDays::removedFrom);
    }

    @Override
    public Optional<Statement> statementWithPaidDays(String account, long fromMillis, long toMillis) {
        return cached(
                "statements",
                List.of(account, fromMillis, toMillis),
                () -> store.statementWithPaidDays(account, fromMillis, toMillis));
    }

    @Override
    public List<StatementLine> shareCredits(String account, long before, int limit) {
        return cached(
                "shareCredits", List.of(account, before, limit), () -> store.shareCredits(account, before, limit));
    }

    @Override
    public List<StoredUptime> uptime(String account, long fromDay, long toDay) {
        return cached("uptime", List.of(account, fromDay, toDay), () -> store.uptime(account, fromDay, toDay));
    }

    /** Not cached, because a report has a row for every account. */
    @Override
    public Optional<PeriodReport> periodReport(long fromMillis, long toMillis) {
        return store.periodReport(fromMillis, toMillis);
    }
}
