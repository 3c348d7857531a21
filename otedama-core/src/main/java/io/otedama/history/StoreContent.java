package io.otedama.history;

import io.otedama.chain.Hash256;
import io.otedama.chain.Work;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.PoolQuery;
import io.otedama.spi.StoreBatch;
import io.otedama.spi.StoredAccount;
import io.otedama.spi.StoredBlock;
import io.otedama.spi.StoredCredits;
import io.otedama.spi.StoredCredits.Credit;
import io.otedama.spi.StoredPayment;
import io.otedama.spi.StoredPayment.Output;
import io.otedama.spi.StoredRound;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A comparable digest of a query store's actual or expected content, with one text per row. The credits of a block and
 * the outputs of a payment are reduced to sums and a hash, because a year of them would not fit in memory. Not
 * thread-safe.
 */
public final class StoreContent {
    /** The page size for payments. It is small because each may have thousands of outputs. */
    private static final int PAYMENTS_PAGE = 10;

    /**
     * The key prefix of a round's network work. A merge-mined coin's store that an older version last opened holds the
     * primary chain's value where the journal has none.
     */
    private static final String NETWORK_WORK = "network work of the round from record ";

    private static final String CREDITS = "credits of block ";
    private static final String NO_CREDITS = text(new StoredCredits(Hash256.ZERO, List.of()));

    private final Map<String, String> accounts = new LinkedHashMap<>();
    private final Map<String, String> blocks = new LinkedHashMap<>();
    private final Map<String, String> credits = new LinkedHashMap<>();
    private final Map<String, String> payments = new LinkedHashMap<>();
    private final TreeMap<Long, StoredRound> rounds = new TreeMap<>();

    /** Creates the content of an empty store. */
    StoreContent() {}

    /** Applies a batch as a store would. */
    void add(StoreBatch batch) {
        batch.accounts().forEach(this::add);
        batch.blocks().forEach(this::add);
        batch.credits().forEach(this::add);
        batch.payments().forEach(this::add);
        if (!batch.rounds().isEmpty()) {
            rounds.tailMap(batch.rounds().get(0).firstSequence(), true).clear();
            batch.rounds().forEach(this::add);
        }
    }

    /** Reads the content of a store. All its queries must see one consistent snapshot. */
    public static StoreContent of(PoolQuery store) {
        StoreContent content = new StoreContent();
        forEachRow("", after -> store.accounts(after, PoolQuery.MAX_PAGE), StoredAccount::name, content::add);
        forEachRow(
                PoolQuery.NEWEST, before -> store.blocks(before, PoolQuery.MAX_PAGE), StoredBlock::sequence, block -> {
                    content.add(block);
                    content.add(store.credits(block.hash()));
                });
        forEachRow(PoolQuery.NEWEST, before -> store.payments(before, PAYMENTS_PAGE), StoredPayment::id, content::add);
        forEachRow(
                PoolQuery.NEWEST,
                before -> store.rounds(before, PoolQuery.MAX_PAGE),
                StoredRound::firstSequence,
                content::add);
        return content;
    }

    private static <K, T> void forEachRow(
            K first, Function<K, List<T>> query, Function<T, K> cursor, Consumer<T> target) {
        List<T> page = query.apply(first);
        while (!page.isEmpty()) {
            page.forEach(target);
            page = query.apply(cursor.apply(page.get(page.size() - 1)));
        }
    }

    private void add(StoredAccount a) {
        accounts.put(
                "account " + a.name(),
                "immature " + a.immature() + ", payable " + a.payable() + ", paying " + a.paying() + ", paid "
                        + a.paid() + (a.registered() ? ", registered, transferred " + a.transferred() : ""));
    }

    private void add(StoredBlock b) {
        blocks.put(
                "block " + b.hash(),
                b.status() + ", height " + b.height() + ", value " + b.value() + ", finder " + b.finder());
        credits.putIfAbsent(CREDITS + b.hash(), NO_CREDITS);
    }

    private void add(StoredCredits row) {
        credits.put(CREDITS + row.block(), text(row));
    }

    private void add(StoredPayment row) {
        payments.put("payment " + row.id(), text(row));
    }

    private void add(StoredRound row) {
        rounds.put(row.firstSequence(), row);
    }

    /** Returns a text that does not depend on the order of the credits. */
    private static String text(StoredCredits credits) {
        List<Credit> all = credits.credits().stream()
                .sorted(Comparator.comparing(Credit::account))
                .toList();
        return all.size() + " accounts, owed "
                + all.stream().mapToLong(Credit::owed).sum() + ", direct "
                + all.stream().mapToLong(Credit::direct).sum() + ", digest " + digest(all);
    }

    private static String text(StoredPayment p) {
        return p.status() + ", transaction " + p.txid() + ", fee " + p.fee() + ", "
                + p.outputs().size() + " accounts, debited "
                + p.outputs().stream().mapToLong(Output::debited).sum() + ", sent "
                + p.outputs().stream().mapToLong(Output::sent).sum() + ", digest " + digest(p.outputs());
    }

    private static Hash256 digest(List<? extends Record> rows) {
        return LedgerSnapshot.digest(rows.toString().getBytes(StandardCharsets.UTF_8));
    }

    private Map<String, String> texts() {
        Map<String, String> texts = new LinkedHashMap<>();
        List.of(accounts, blocks, credits, payments).forEach(texts::putAll);
        rounds.values().forEach(round -> describe(round, texts));
        return texts;
    }

    private static void describe(StoredRound r, Map<String, String> texts) {
        texts.put(
                "round from record " + r.firstSequence(),
                "to record " + r.lastSequence() + ", block " + (r.block() == null ? "none" : r.block()) + ", shares "
                        + r.shares() + ", work " + r.work());
        if (!r.networkWork().equals(Work.ZERO)) {
            texts.put(NETWORK_WORK + r.firstSequence(), r.networkWork().toString());
        }
    }

    /** Returns the first row that differs between this store and the journal, or that only one of them has. */
    Optional<String> firstDifference(StoreContent journal) {
        Map<String, String> texts = texts();
        Map<String, String> expected = journal.texts();
        for (Map.Entry<String, String> entry : expected.entrySet()) {
            String stored = texts.get(entry.getKey());
            if (!entry.getValue().equals(stored)) {
                return Optional.of(entry.getKey() + ": the store has " + (stored == null ? "nothing" : stored)
                        + "; the journal has " + entry.getValue());
            }
        }
        return texts.keySet().stream()
                .filter(key -> !expected.containsKey(key) && !key.startsWith(NETWORK_WORK))
                .findFirst()
                .map(key -> key + ": the store has " + texts.get(key) + "; the journal has no such entry");
    }
}
