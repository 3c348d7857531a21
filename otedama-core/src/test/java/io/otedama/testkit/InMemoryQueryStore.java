package io.otedama.testkit;

import io.otedama.chain.Hash256;
import io.otedama.error.StoreException;
import io.otedama.spi.EntryKind;
import io.otedama.spi.PaidDays;
import io.otedama.spi.PoolQuery;
import io.otedama.spi.QueryStore;
import io.otedama.spi.Statement;
import io.otedama.spi.StatementLine;
import io.otedama.spi.StoreBatch;
import io.otedama.spi.StorePosition;
import io.otedama.spi.StoredAccount;
import io.otedama.spi.StoredBlock;
import io.otedama.spi.StoredBlockCredit;
import io.otedama.spi.StoredCredits;
import io.otedama.spi.StoredPayment;
import io.otedama.spi.StoredRound;
import io.otedama.spi.StoredUptime;
import io.otedama.spi.StoredWork;
import io.otedama.spi.StoredWorker;
import io.otedama.spi.TransferLinks;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An in-memory query store for small pools. Thread-safe. */
public final class InMemoryQueryStore implements QueryStore, PoolQuery {
    private volatile StoreRows rows = new StoreRows();
    private final Map<String, InMemoryQueryStore> coinStores = new ConcurrentHashMap<>();
    private volatile boolean unavailable;

    public InMemoryQueryStore() {}

    /** Sets whether every call fails. */
    public void setUnavailable(boolean unavailable) {
        this.unavailable = unavailable;
    }

    private StoreRows rows() {
        if (unavailable) {
            throw new StoreException("the store is gone");
        }
        return rows;
    }

    @Override
    public StorePosition position() {
        return rows().position;
    }

    @Override
    public synchronized void apply(StoreBatch batch) {
        if (!rows().position.equals(batch.after())) {
            throw new StoreException("the store is not at " + batch.after());
        }
        StoreRows next = new StoreRows(rows);
        next.apply(batch);
        rows = next;
    }

    @Override
    public synchronized void clear() {
        rows = new StoreRows();
    }

    @Override
    public PoolQuery query() {
        return this;
    }

    /** Returns the same store for the same chain. */
    @Override
    public Optional<QueryStore> ofCoin(String chain) {
        return Optional.of(coinStores.computeIfAbsent(chain, name -> new InMemoryQueryStore()));
    }

    @Override
    public void close() {}

    @Override
    public Optional<StoredAccount> account(String name) {
        return Optional.ofNullable(rows().accounts.get(name));
    }

    @Override
    public Optional<StoredAccount> accountWithTransfers(String name) {
        return account(name).map(links(name)::addUnpaidTo);
    }

    @Override
    public List<StoredAccount> accounts(String after, int limit) {
        return page(rows().accounts.tailMap(after, false).values().stream(), limit);
    }

    @Override
    public List<StoredWorker> workers(String account, int afterId, int limit) {
        return page(
                rows().workers.tailMap(afterId, false).values().stream()
                        .filter(worker -> worker.account().equals(account)),
                limit);
    }

    @Override
    public List<StoredBlock> blocks(long before, int limit) {
        return page(rows().blocks.descendingMap().tailMap(before, false).values().stream(), limit);
    }

    @Override
    public List<StoredRound> rounds(long before, int limit) {
        return page(rows().rounds.descendingMap().tailMap(before, false).values().stream(), limit);
    }

    @Override
    public StoredCredits credits(Hash256 block) {
        return rows().credits.getOrDefault(block, new StoredCredits(block, List.of()));
    }

    @Override
    public List<StoredBlockCredit> credits(String account, long before, int limit) {
        StoreRows current = rows();
        return page(
                current.blocks.descendingMap().tailMap(before, false).values().stream()
                        .flatMap(block -> current
                                .credits
                                .getOrDefault(block.hash(), new StoredCredits(block.hash(), List.of()))
                                .credits()
                                .stream()
                                .filter(credit -> credit.account().equals(account))
                                .map(credit -> new StoredBlockCredit(block, credit.owed(), credit.direct()))),
                limit);
    }

    @Override
    public List<StoredPayment> payments(long before, int limit) {
        return page(rows().payments.descendingMap().tailMap(before, false).values().stream(), limit);
    }

    @Override
    public List<StoredPayment> payments(String account, long before, int limit) {
        if (isRegisteredName(account)) {
            return page(links(account).payments(before, MAX_PAGE).stream(), limit);
        }
        return page(
                rows().payments.descendingMap().tailMap(before, false).values().stream()
                        .map(payment -> ofAccount(payment, account))
                        .filter(payment -> !payment.outputs().isEmpty()),
                limit);
    }

    private static StoredPayment ofAccount(StoredPayment p, String account) {
        List<StoredPayment.Output> own =
                p.outputs().stream().filter(o -> o.account().equals(account)).toList();
        return new StoredPayment(p.id(), p.decidedMillis(), p.status(), p.txid(), p.fee(), own);
    }

    private TransferLinks links(String name) {
        StoreRows current = rows();
        TransferLinks links = new TransferLinks();
        current.transfers.stream()
                .filter(transfer -> transfer.account().equals(name))
                .forEach(links::add);
        current.payments.values().forEach(links::put);
        current.cancellations.forEach(links::cancel);
        return links;
    }

    private static <T> List<T> page(Stream<T> rows, int limit) {
        if (limit < 1 || limit > MAX_PAGE) {
            throw new IllegalArgumentException("a page has 1 to " + MAX_PAGE + " rows");
        }
        return rows.limit(limit).toList();
    }

    @Override
    public List<StoredWork> work(String account, long fromMillis, long toMillis) {
        return between(fromMillis, toMillis)
                .filter(work -> work.account().equals(account))
                .toList();
    }

    @Override
    public List<StoredWork> work(long fromMillis, long toMillis) {
        Map<Long, StoredWork> sums = new TreeMap<>();
        between(fromMillis, toMillis)
                .map(w -> new StoredWork("", w.bucketMillis(), w.lengthMillis(), w.work(), w.shares()))
                .forEach(w -> sums.merge(w.bucketMillis(), w, StoreRows::sum));
        return List.copyOf(sums.values());
    }

    private Stream<StoredWork> between(long fromMillis, long toMillis) {
        long from = StoredWork.bucketOf(fromMillis);
        if (toMillis < fromMillis || toMillis - from > MAX_BUCKETS * StoredWork.BUCKET_MILLIS) {
            throw new IllegalArgumentException("a series has at most " + MAX_BUCKETS + " buckets");
        }
        return rows().work.values().stream()
                .filter(work -> work.bucketMillis() >= from && work.bucketMillis() < toMillis);
    }

    /** Sums forwards from the first line, unlike the SQL stores. */
    @Override
    public Optional<Statement> statement(String account, long fromMillis, long toMillis) {
        return statementWithPaidDays(account, fromMillis, toMillis).map(PaidDays::removedFrom);
    }

    @Override
    public boolean keepsPaidDays() {
        return true;
    }

    @Override
    public Optional<Statement> statementWithPaidDays(String account, long fromMillis, long toMillis) {
        List<StatementLine> lines = links(account).addPartsTo(lines(account).toList()).stream()
                .filter(line -> line.event().epochMillis() < toMillis)
                .toList();
        Map<Boolean, List<StatementLine>> isEarlier = lines.stream()
                .collect(Collectors.partitioningBy(line -> line.event().epochMillis() < fromMillis));
        long opening = isEarlier.getOrDefault(true, List.of()).stream()
                .mapToLong(StatementLine::change)
                .sum();
        return account(account)
                .map(existing -> new Statement(
                        account, fromMillis, toMillis, true, opening, isEarlier.getOrDefault(false, List.of())));
    }

    @Override
    public List<StatementLine> shareCredits(String account, long before, int limit) {
        return page(
                lines(account)
                        .filter(line -> line.event().kind() == EntryKind.SHARES
                                && line.event().number() < before)
                        .sorted(Comparator.comparingLong(line -> -line.event().number())),
                limit);
    }

    @Override
    public List<StoredUptime> uptime(String account, long fromDay, long toDay) {
        return rows().uptime.values().stream()
                .filter(row -> row.account().equals(account) && row.day() >= fromDay && row.day() < toDay)
                .sorted(Comparator.comparingLong(StoredUptime::day))
                .toList();
    }

    private Stream<StatementLine> lines(String account) {
        return rows().entries.values().stream().flatMap(entry -> entry.lineOf(account).stream());
    }
}
