package io.otedama.offline;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.MergedJournal;
import io.otedama.chain.Network;
import io.otedama.coin.OfflineLedgerWriter;
import io.otedama.coin.OfflineReplay;
import io.otedama.funds.Surplus;
import io.otedama.funds.SurplusSource;
import io.otedama.host.LoggedErrors;
import io.otedama.operator.AccountScope;
import io.otedama.operator.CoinLedger;
import io.otedama.operator.OperatorAction;
import io.otedama.operator.OperatorLedger;
import io.otedama.operator.OwnerLimits;
import io.otedama.pipeline.BooksGate;
import io.otedama.snapshot.CoinSnapshots;
import io.otedama.spi.ChainView;
import io.otedama.spi.JournalSource;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.PoolClock;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareJournal;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * One coin's ledger in a pool's stored data. Methods that take a {@link JournalSource} only read, so the pool may be
 * running; those that take a {@link ShareJournal} need it stopped. Closes neither the journal nor the snapshots. Not
 * thread-safe.
 */
public final class StoredLedger {
    private final Network chain;
    private final @Nullable LedgerStore snapshots;
    private final LongConsumer progress;
    private final Consumer<String> notes;
    private SurplusSource surplus = SurplusSource.UNKNOWN;
    private @Nullable ChainView node;

    /**
     * @param chain the chain of the primary or a merge-mined coin
     * @param snapshots the pool's ledger snapshots, or null
     * @param progress periodically receives the current journal sequence
     * @param notes receives notices from a replay, such as unreadable snapshots
     */
    public StoredLedger(Network chain, @Nullable LedgerStore snapshots, LongConsumer progress, Consumer<String> notes) {
        this.chain = chain;
        this.snapshots = snapshots;
        this.progress = progress;
        this.notes = notes;
    }

    /** Lets actions read the pool's wallet, and returns this ledger. */
    public StoredLedger comparedWith(SurplusSource wallet) {
        surplus = wallet;
        return this;
    }

    /** Lets actions ask the pool's nodes, if there are any, and returns this ledger. */
    public StoredLedger confirmedBy(@Nullable ChainView nodes) {
        node = nodes;
        return this;
    }

    /** Compares the ledger with its wallet. See {@link SurplusSource#read}. */
    public Optional<Surplus> surplus(JournalSource journal) {
        return surplus.read(readOnlyGate(chain, journal));
    }

    /** Recomputes the current ledger and runs a query on it. */
    public <T> T read(JournalSource journal, Function<Accounting, T> query) {
        try (Accounting accounting = replay(journal).latest()) {
            return query.apply(accounting);
        }
    }

    /** See {@link OperatorLedger#preview}. */
    public <R> R preview(JournalSource journal, OperatorAction<R> action) {
        return preview(journal, action, AccountSetup.unconfigured(chain));
    }

    /** Like {@link #preview(JournalSource, OperatorAction)}, for an action that spans coins. */
    public <R> R preview(JournalSource journal, OperatorAction<R> action, AccountSetup setup) {
        CoinRecords records = records(journal);
        try (Accounting accounting = replay(records).latest()) {
            BooksGate gate = new ReadOnlyGate(accounting, records.journal());
            return ledger(gate, records, setup, other -> readOnlyGate(other, journal))
                    .preview(action);
        }
    }

    private BooksGate readOnlyGate(Network other, JournalSource journal) {
        StoredLedger ledger = new StoredLedger(other, snapshots, progress, notes);
        CoinRecords records = ledger.records(journal);
        try (Accounting accounting = ledger.replay(records).latest()) { // A closed ledger can still be queried.
            return new ReadOnlyGate(accounting, records.journal());
        }
    }

    /** See {@link OperatorLedger#apply}. */
    public <R> R apply(ShareJournal journal, OperatorAction<R> action) {
        return apply(journal, action, AccountSetup.unconfigured(chain));
    }

    /** Like {@link #apply(ShareJournal, OperatorAction)}, for an action that spans coins. That of a merged coin can only read the primary one. */
    public <R> R apply(ShareJournal journal, OperatorAction<R> action, AccountSetup setup) {
        try (OfflineLedgerWriter writer = openWriter(journal)) {
            OperatorLedger ledger = ledger(
                    writer.gate(),
                    records(journal),
                    setup,
                    other -> isPrimary(other, journal)
                            ? readOnlyGate(other, journal)
                            : writer.merged(other, journal, snapshots).gate());
            writer.start();
            return ledger.apply(action);
        }
    }

    /** @param otherGates opens the ledger of another coin of the pool */
    private OperatorLedger ledger(
            BooksGate gate, CoinRecords records, AccountSetup setup, Function<Network, BooksGate> otherGates) {
        List<AccountScope.Coin> coins = setup.coins().stream()
                .map(coin -> new AccountScope.Coin(
                        coin.chain(),
                        coin.chain().name().equals(chain.name()) ? gate : otherGates.apply(coin.chain()),
                        coin.hasWallet(),
                        coin.poolAddresses()))
                .toList();
        AccountScope scope = new AccountScope(
                coins,
                setup.addressDelay(),
                event -> {},
                setup.rejectsNames(),
                OwnerLimits.ofStoppedPool(setup.selfService()),
                null,
                List.of());
        return new OperatorLedger(new CoinLedger(
                chain, gate, replay(records), PoolClock.system(), null, () -> scope, null, null, surplus, node, null));
    }

    /** Returns a replay of this coin's records in the pool's journal. */
    public OfflineReplay replay(JournalSource journal) {
        return replay(records(journal));
    }

    private OfflineReplay replay(CoinRecords records) {
        return new OfflineReplay(records.journal(), records.snapshots(), progress, notes);
    }

    /** Opens the ledger for writing. The caller starts its pipeline. */
    OfflineLedgerWriter openWriter(ShareJournal journal) {
        OfflineLedgerWriter primary = OfflineLedgerWriter.open(journal, snapshots, progress, new LoggedErrors());
        return chain.name().equals(primary.chain().name()) ? primary : primary.merged(chain, journal, snapshots);
    }

    /** The records and snapshots of a merge-mined coin are nested in those of the primary coin. */
    CoinRecords records(JournalSource journal) {
        if (isPrimary(chain, journal)) {
            return new CoinRecords(journal, snapshots);
        }
        return new CoinRecords(
                new MergedJournal(journal, chain.name(), chain.rules().ticker()),
                snapshots == null ? null : new CoinSnapshots(snapshots, chain.name()));
    }

    private boolean isPrimary(Network coin, JournalSource journal) {
        return coin.name()
                .equals(OfflineLedgerWriter.primaryChain(journal, snapshots).name());
    }

    /** One coin's view of the pool's journal and snapshots. */
    record CoinRecords(JournalSource journal, @Nullable LedgerStore snapshots) {}

    /** Runs queries on a replayed ledger, on the caller's thread. */
    private record ReadOnlyGate(Accounting accounting, JournalSource journal) implements BooksGate {
        @Override
        public CompletableFuture<Long> publish(RecordView record) {
            throw new IllegalStateException("a preview must not write to the journal");
        }

        @Override
        public <T extends @Nullable Object> CompletableFuture<T> query(Function<Accounting, T> query) {
            return CompletableFuture.completedFuture(query.apply(accounting));
        }
    }
}
