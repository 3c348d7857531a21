package io.otedama.snapshot;

import io.otedama.accounting.MergedBooks;
import io.otedama.annotation.Internal;
import io.otedama.error.ErrorHandler;
import io.otedama.error.LedgerStoreException;
import io.otedama.error.PoolException;
import io.otedama.internal.BackgroundPause;
import io.otedama.internal.JournalEndedException;
import io.otedama.internal.Threads;
import io.otedama.pipeline.SharePipeline;
import io.otedama.snapshot.SnapshotProof.Claim;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.PoolClock;
import io.otedama.spi.ShareJournal;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes snapshots of the books as the policy says, on a thread of its own, and lets the journal drop what no start will need.
 * See the package's drawing.
 *
 * <p>A snapshot is kept when two ways lead to its bytes: the live books, and a recomputation from the snapshot before it over the
 * journal. It is relied on, by a record in the journal and by deleting, when it has also been read back from the store and
 * restored. What the journal may drop is what neither the new snapshot nor the one before it needs, so one file that
 * is damaged later costs nothing.
 *
 * <p>A store that fails costs longer starts only. Books that differ from their journal are an error that no retry mends: it is told
 * once, the component stays DOWN, and nothing is kept or deleted until the next start, which goes by the journal.
 */
@Internal
public final class SnapshotKeeper implements AutoCloseable {
    /** Snapshots that a start may need: the newest, and the one that it was proved from. */
    public static final int KEPT = 2;

    private static final long LOOK_MS = 1_000;

    /** After a failure. */
    static final long RETRY_MS = 60_000;

    private static final long WAIT_MS = 30_000;
    private static final String NAME = "ledger snapshots";
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotKeeper.class);

    private final LedgerStore store;
    private final SnapshotPolicy policy;
    private final ShareJournal journal;
    private final LongConsumer retain;
    private final SharePipeline ring;
    private final PoolClock clock;
    private final ErrorHandler errors;

    private final StoredSnapshots stored;
    private final ScheduledExecutorService thread = Threads.scheduler("otedama-snapshots");

    private List<MergedBooks> coins = List.of();
    private volatile boolean holdsOff;
    private volatile ComponentHealth health = ComponentHealth.up(NAME, "none taken yet");
    private volatile boolean differs;
    private volatile boolean closing;
    private volatile long lastSequence;
    private volatile long lastMillis;
    private volatile long tryFromMillis;

    /**
     * @param store used and not closed
     * @param retain told from which record on the journal is still needed, whenever that changes
     */
    public SnapshotKeeper(
            LedgerStore store,
            SnapshotPolicy policy,
            ShareJournal journal,
            LongConsumer retain,
            SharePipeline ring,
            PoolClock clock,
            ErrorHandler errors) {
        this.store = store;
        this.policy = policy;
        this.journal = journal;
        this.retain = retain;
        this.ring = ring;
        this.clock = clock;
        this.errors = errors;
        this.lastMillis = clock.epochMillis();

        this.stored = new StoredSnapshots(store, journal, LOG::warn);
    }

    /**
     * Begins to take snapshots. Once the ring runs.
     *
     * @param startedFrom the record whose snapshot the books began with, 0 without one
     */
    public void start(long startedFrom) {
        lastSequence = startedFrom;
        var unused = thread.scheduleWithFixedDelay(this::round, LOOK_MS, LOOK_MS, TimeUnit.MILLISECONDS);
    }

    /**
     * Snapshots have these books too. Before {@link #start}.
     *
     * @param others of every coin that was ever mined along; the ring keeps them up
     * @param unknown chains whose books nobody can keep up: a snapshot without them would forget them, so none is taken
     */
    public void keep(List<MergedBooks> others, Set<String> unknown) {
        coins = others;
        if (!unknown.isEmpty()) {
            holdsOff = true;
            health = ComponentHealth.degraded(
                            NAME,
                            "none is taken: the journal has books of " + String.join(", ", unknown)
                                    + ", whose definition is missing; put it back")
                    .because(
                            "the definition of a chain in the books is missing",
                            "Put the chain's file back, and restart.");
            LOG.warn("{}: {}", NAME, health.detail());
        }
    }

    /** Takes a snapshot when one is due. The keeper's thread. */
    void round() {
        long now = clock.epochMillis();
        long records = journal.durableSequence() - lastSequence;
        boolean due = records >= policy.records()
                || (records > 0 && now - lastMillis >= TimeUnit.MILLISECONDS.convert(policy.interval()));
        if (due && !holdsOff && now >= tryFromMillis) {
            attempt();
        }
    }

    /** False when it failed and nothing says that the books are wrong. */
    private boolean attempt() {
        if (differs) {
            return true;
        }
        try {
            take();
            return true;
        } catch (IllegalStateException | ArithmeticException e) { // also what the books say to a record that cannot be
            differs = true;
            health = ComponentHealth.down(
                            NAME,
                            "the books differ from the journal, nothing is kept or deleted any more; stop the pool and run"
                                    + " 'ledger verify': " + e.getMessage())
                    .because(
                            "the books differ from the journal",
                            "Stop the pool, run 'ledger verify', and make no payment before you know the difference.");
            errors.onError(NAME, e, false);
            return true;
        } catch (RuntimeException | Error e) {
            if (JournalEndedException.isCauseOf(e)) {
                return false;
            }
            LOG.warn(
                    "no snapshot of the books was taken, tried again in {} s: {}",
                    RETRY_MS / 1_000,
                    e.getMessage(),
                    e instanceof PoolException ? null : e);
            health = ComponentHealth.degraded(
                            NAME,
                            "the newest is of record " + lastSequence + ", the next one failed: " + e.getMessage())
                    .because(
                            "no snapshot of the books can be taken",
                            "See whether the data directory has room, and may be written.");
            tryFromMillis = clock.epochMillis() + RETRY_MS;
            return false;
        }
    }

    private void take() {
        List<Claim> claims = ask();
        if (claims.get(0).sequence() <= lastSequence) {
            return;
        }
        Optional<LedgerSnapshot> base = stored.newest();
        LedgerSnapshot snapshot = prove(claims, base);
        journal.force(); // a snapshot that outlives its records would keep the pool from starting
        store.save(snapshot);
        LedgerSnapshot read = readBack(snapshot);
        BooksMarker.write(ring, clock.epochMillis(), snapshot.sequence(), snapshot.digest());
        lastSequence = snapshot.sequence();
        lastMillis = clock.epochMillis();
        health = ComponentHealth.up(NAME, "the newest is of record " + lastSequence + ", verified");
        LOG.info("snapshot of record {} taken and verified, {} bytes", lastSequence, snapshot.state().length);
        base.ifPresent(before -> dropOlder(read, before));
    }

    /**
     * The only thing that the ring waits for: the books are written into memory, nothing is hashed. Measured with 100,000
     * miners in a PPLNS window on two cores: 33 ms, the first time 73 ms; {@code SnapshotStallMeasurement} prints it.
     */
    private List<Claim> ask() {
        return ring.ask(own -> Stream.concat(Stream.of(own), coins.stream().map(MergedBooks::books))
                .map(Claim::of)
                .toList());
    }

    /**
     * Proves the pool's own books, then those of each merged coin. A coin that the older snapshot lacks is recomputed from the journal's
     * first record: nothing of its time was deleted yet.
     */
    private LedgerSnapshot prove(List<Claim> claims, Optional<LedgerSnapshot> base) {
        Iterator<Claim> claim = claims.iterator();
        LedgerSnapshot all = new SnapshotProof(journal, this::pause).prove(claim.next(), base);
        for (MergedBooks coin : coins) {
            LedgerSnapshot its = new SnapshotProof(coin.journal(), this::pause)
                    .recompute(claim.next(), base.flatMap(older -> older.of(coin.chain())));
            all = SnapshotProof.withCoin(all, coin.chain(), coin.ticker(), its);
        }
        return all;
    }

    private LedgerSnapshot readBack(LedgerSnapshot snapshot) {
        try {
            LedgerSnapshot read = store.load(snapshot.sequence());
            StoredSnapshots.checkRestores(read, journal);
            if (!read.digest().equals(snapshot.digest())) {
                throw new LedgerStoreException(
                        "the snapshot of record " + snapshot.sequence() + " reads back as another");
            }
            return read;
        } catch (LedgerStoreException e) {
            store.delete(snapshot.sequence());
            throw e;
        }
    }

    private void dropOlder(LedgerSnapshot newest, LedgerSnapshot before) {
        stored.dropOlder(newest, before, policy.records(), journal.dropsOldRecords());
        if (hasCoins(newest) && hasCoins(before)) {
            retain.accept(Math.min(newest.retainFrom(), before.retainFrom()));
        }
        journal.archiveBefore(Math.min(newest.replayFrom(), before.replayFrom()));
    }

    /** The books of a coin that a snapshot lacks are recomputed from the journal's first record. */
    private boolean hasCoins(LedgerSnapshot snapshot) {
        return coins.stream().allMatch(coin -> snapshot.of(coin.chain()).isPresent());
    }

    /**
     * Takes the last one of a clean close. The ring must have run dry and still answer; takes as long as the proof of all
     * records since the last snapshot.
     *
     * @return false when the books could not be marked in the journal; the caller may try without a snapshot
     */
    public boolean finish() {
        return end() && !holdsOff && attempt();
    }

    /** UP with the newest snapshot; DEGRADED while none can be taken; DOWN for good when the books are wrong. Any thread. */
    public ComponentHealth health() {
        return health;
    }

    /** Ends the keeper's thread, after what it is doing. */
    @Override
    public void close() {
        end();
    }

    /** At the end nobody mines here any more, and miners wait for the next start. */
    private void pause() {
        if (!closing) {
            BackgroundPause.rest();
        }
    }

    private boolean end() {
        closing = true;
        boolean ended = Threads.end(thread, WAIT_MS); // waits for a round under way, not for those to come
        if (!ended) {
            LOG.warn("a snapshot under way was broken off");
        }
        return ended;
    }

    @Override
    public String toString() {
        return NAME;
    }
}
