package io.otedama.region;

import io.otedama.accounting.BookedServer;
import io.otedama.accounting.RegionBook;
import io.otedama.block.BlockListener.TrackedBlock;
import io.otedama.coin.CoinAccounting;
import io.otedama.internal.FutureResults;
import io.otedama.internal.LittleEndian;
import io.otedama.internal.Log;
import io.otedama.ledger.BlockBook;
import io.otedama.pipeline.RemoteBatch;
import io.otedama.session.Worker;
import io.otedama.session.WorkerTable;
import io.otedama.spi.BestShareRecord;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.CoinbaseSplitSource;
import io.otedama.spi.MergedRecord;
import io.otedama.spi.RegionBatchRecord;
import io.otedama.spi.RegionBatchRecord.Origin;
import io.otedama.spi.RegionBatchRecord.Reward;
import io.otedama.spi.RegionNoteRecord;
import io.otedama.spi.RegionNoteRecord.Kind;
import io.otedama.spi.RegionNoteRecord.Span;
import io.otedama.spi.ShareRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Books one batch of a regional server. It starts from the ledger's position and skips blocks that the ledger has, so it
 * can be repeated after any failure.
 */
final class BatchBooking {
    private static final Log LOG = Log.of(BatchBooking.class);
    private static final int UNKNOWN_WORKER = -1;

    /** Servers mine on while the main pool restarts with another scheme, so this much earlier work is expected. */
    private static final long SCHEME_CHANGE_MS = TimeUnit.MINUTES.toMillis(15);

    private final MainLedger ledger;
    private final JournalRange range;
    private final Origin origin;
    private final boolean isBacklog;
    private final long nowMillis;
    private final List<Worker> acquired = new ArrayList<>();

    // The shares and best shares that are not journaled yet.
    private final List<Item> pending = new ArrayList<>();
    private final List<Reward> rewards = new ArrayList<>();
    private int backlogHeight;

    private long position;

    /** @param known the entry's worker, if the journal had it when the batch arrived */
    record Item(BatchEntry entry, @Nullable Worker known) {
        /** Changes nothing, so it may run while an earlier batch is being written. */
        static Item lookUp(BatchEntry entry, WorkerTable workers) {
            BatchEntry.Login login = entry.login();
            return new Item(
                    entry,
                    login == null ? null : workers.findJournaled(login.name(), login.owner(), login.isRegistered()));
        }
    }

    private record Start(boolean continues, long position, List<RegionNoteRecord> notes) {}

    /** @param isBacklog see {@link RegionBatchRecord#backlogHeight} */
    BatchBooking(MainLedger ledger, String server, JournalRange range, long sentMillis, boolean isBacklog) {
        this.ledger = ledger;
        this.range = range;
        this.origin = new Origin(server, range.run().id(), range.untilMillis(), sentMillis);
        this.isBacklog = isBacklog;
        this.nowMillis = ledger.clock().epochMillis();
    }

    /**
     * Returns true once the whole range is durable, or false if earlier records are missing.
     *
     * @param meanwhile runs while the pipeline writes the last records, if there are any
     * @throws io.otedama.error.PoolException if the journal or the ledger fails
     */
    boolean book(List<Item> items, Runnable meanwhile) {
        Start start = ledger.pipeline().ask(accounting -> startFrom(accounting.regions(), !items.isEmpty()));
        start.notes.forEach(this::journal);
        position = Math.max(start.position, range.first() - 1);
        if (start.continues && position < range.last()) {
            try {
                items.stream()
                        .filter(item -> item.entry.sequence() > start.position)
                        .forEachOrdered(this::add);
                journalUpTo(range.last(), meanwhile);
            } finally {
                acquired.forEach(Worker::release);
            }
        }
        return start.continues;
    }

    private Start startFrom(RegionBook regions, boolean hasWork) {
        BookedServer booked = regions.server(origin.server());
        boolean continues = range.continues(booked);
        boolean advances = continues && range.last() > Math.max(booked.position(origin.run()), range.first() - 1);
        Span missing = periodUntil(range.untilMillis(), booked);
        List<RegionNoteRecord> notes = new ArrayList<>();
        if (advances && range.replacesJournalOf(booked)) {
            notes.add(note(Kind.REPLACED, missing));
        }
        if (!continues && range.followsGap() && !booked.gap().equals(Optional.of(missing))) {
            notes.add(note(Kind.GAP, missing));
        }
        boolean predatesScheme =
                booked.untilMillis() > 0 && regions.schemeChangedMillis() - booked.untilMillis() > SCHEME_CHANGE_MS;
        if (advances && hasWork && predatesScheme && booked.repriced().isEmpty()) {
            notes.add(note(Kind.REPRICED, periodUntil(regions.schemeChangedMillis(), booked)));
        }
        return new Start(continues, booked.position(origin.run()), notes);
    }

    private void journal(RegionNoteRecord note) {
        ledger.pipeline().write(note);
        LOG.warn(
                "The work of regional server {} {} may not be credited in full ({}); health gives the remedy",
                origin.server(),
                ServerMonitor.period(note.span()),
                note.kind());
    }

    private Span periodUntil(long untilMillis, BookedServer booked) {
        return new Span(origin.run(), range.first() - 1, booked.untilMillis(), untilMillis);
    }

    private RegionNoteRecord note(Kind kind, Span span) {
        return RegionNoteRecord.of(nowMillis, kind, origin.server(), span);
    }

    private void add(Item item) {
        BatchEntry entry = item.entry;
        if (entry instanceof BatchEntry.Block block) {
            journalUpTo(block.sequence() - 1);
            bookBlock(block);
            return;
        }
        if (entry instanceof BatchEntry.Share share) {
            int tipHeight = Math.max(1, share.price().height() - 1);
            if (isBacklog && tipHeight > backlogHeight) {
                journalUpTo(share.sequence() - 1);
                backlogHeight = tipHeight;
            }
            if (!rewards.contains(share.price().reward())) {
                rewards.add(share.price().reward());
            }
        }
        pending.add(item);
    }

    private void journalUpTo(long sequence) {
        journalUpTo(sequence, () -> {});
    }

    private void journalUpTo(long sequence, Runnable meanwhile) {
        if (sequence == position) {
            return;
        }
        RemoteBatch batch = new RemoteBatch(origin.server());
        if (!rewards.isEmpty()) {
            batch.add(RegionBatchRecord.of(nowMillis, origin, position, backlogHeight, rewards));
        }
        for (Item item : pending) {
            if (item.entry instanceof BatchEntry.Share share) {
                addShare(batch, share, workerOf(share.login(), item.known));
            } else if (item.entry instanceof BatchEntry.BestShare best) {
                addBestShare(batch, best, workerOf(best.login(), item.known));
            }
        }
        if (position < sequence || backlogHeight > 0) {
            batch.add(RegionBatchRecord.of(nowMillis, origin, sequence, 0, List.of()));
        }
        CompletableFuture<Long> written = ledger.pipeline().publishRemote(batch);
        try {
            meanwhile.run();
        } finally {
            FutureResults.await(written, "could not write remote shares to the journal");
        }
        position = sequence;
        pending.clear();
        rewards.clear();
        backlogHeight = 0;
    }

    private void addShare(RemoteBatch batch, BatchEntry.Share share, Worker worker) {
        int flags = ShareRecord.remoteFlags(rewards.indexOf(share.price().reward()), share.isBlock());
        ByteBuffer bytes = LittleEndian.bytes(ShareRecord.BYTES);
        batch.add(
                new ShareRecord()
                        .encode(
                                bytes,
                                nowMillis,
                                share.sequence(),
                                worker.id(),
                                flags,
                                share.hash(),
                                share.target(),
                                share.bits()),
                worker);
        position = share.sequence();
    }

    private void addBestShare(RemoteBatch batch, BatchEntry.BestShare best, Worker worker) {
        if (best.difficulty().toBigDecimal().doubleValue()
                > worker.statistics().bestShares().today(nowMillis)) {
            ByteBuffer bytes = LittleEndian.bytes(BestShareRecord.BYTES);
            batch.add(new BestShareRecord().encode(bytes, nowMillis, worker.id(), best.difficulty()), worker);
        }
    }

    private void bookBlock(BatchEntry.Block found) {
        int finder = found.login() == null
                ? UNKNOWN_WORKER
                : acquireFinder(found.login()).id();
        long splitId = found.paysFinder() ? CoinbaseSplitSource.OWNER_SPLIT : CoinbaseSplitSource.POOL_SPLIT;
        TrackedBlock block = new TrackedBlock(
                found.hash(), found.height(), BlockRecord.REMOTE_JOB, finder, found.coinbaseValue(), splitId);
        CoinAccounting coin = ledger.coinOf(found).orElse(null);
        if (coin == null) {
            bookRemovedCoin(found.chain(), block);
            return;
        }
        if (coin.gate().ask(accounting -> accounting.blocks().find(found.hash()) == null)) {
            LOG.info(
                    "Regional server {} has found block {} at height {}",
                    origin.server(),
                    found.hash(),
                    found.height());
            FutureResults.await(coin.onFound(block), "could not write a remote block to the journal");
        }
        if (coin.gate()
                .ask(accounting -> accounting.tracksFunds()
                        && lacksRegion(accounting.blocks().find(found.hash())))) {
            coin.gate().write(RegionNoteRecord.blockFound(nowMillis, origin.server(), found.hash()));
        }
    }

    private Worker acquireFinder(BatchEntry.Login login) {
        Worker finder = acquire(login);
        ledger.pipeline().addFinder(finder);
        return finder;
    }

    private static boolean lacksRegion(BlockBook.@Nullable Entry block) {
        return block != null && block.origin().region().isEmpty();
    }

    /** Like the pool's own immature blocks of such a coin, the block is tracked once the coin is mined again. */
    private void bookRemovedCoin(String chain, TrackedBlock block) {
        LOG.warn(
                "Regional server {} has found block {} of {}, which is not in merged. Add that coin again to credit it",
                origin.server(),
                block.hash(),
                chain);

        ledger.pipeline()
                .write(MergedRecord.of(chain, CoinAccounting.recordOf(nowMillis, block, BlockRecord.Status.FOUND, 0)));
    }

    /** A failed flush may have rolled back the record of a worker that was known. */
    private Worker workerOf(BatchEntry.Login login, @Nullable Worker known) {
        return known != null && known.isJournaled() ? known : acquire(login);
    }

    private Worker acquire(BatchEntry.Login login) {
        Worker worker = ledger.workers().acquireRemote(login.name(), login.owner(), login.isRegistered());
        acquired.add(worker);
        return worker;
    }
}
