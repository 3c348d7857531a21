package io.otedama.spi;

import java.util.List;
import java.util.Map;

/**
 * The changes that a range of journal records makes to a {@link QueryStore}. Rows replace those with the same key
 * unless stated otherwise. Every account that a row refers to is in this batch or an earlier one.
 *
 * @param after the position that the store must have before
 * @param position the position it has afterwards
 * @param accounts the changed accounts, keyed by name
 * @param workers the changed workers, keyed by id
 * @param blocks the changed blocks, keyed by hash; a block that is already stored keeps its original sequence
 * @param credits the credits, keyed by block; each entry replaces all credits of that block
 * @param payments the changed payments, keyed by id, with all outputs
 * @param rounds in order, keyed by first record; they replace all stored rounds from the first of them on, and an empty
 *     list changes nothing
 * @param work keyed by account and bucket, and <em>added</em> to the stored values; old buckets are merged and deleted
 *     as {@link StoredWork} describes
 * @param entries the statement entries, keyed by time, sequence and kind; amounts are <em>added</em> to those stored,
 *     and a stored event is kept
 * @param transfers the new transfers of named accounts
 * @param cancellations for each newly cancelled payment, the id of the newest payment at that time
 * @param uptime keyed by account and day, and <em>added</em> to the stored values
 */
public record StoreBatch(
        StorePosition after,
        StorePosition position,
        List<StoredAccount> accounts,
        List<StoredWorker> workers,
        List<StoredBlock> blocks,
        List<StoredCredits> credits,
        List<StoredPayment> payments,
        List<StoredRound> rounds,
        List<StoredWork> work,
        List<StoredEntry> entries,
        List<StoredTransfer> transfers,
        Map<Long, Long> cancellations,
        List<StoredUptime> uptime) {
    public StoreBatch {
        accounts = List.copyOf(accounts);
        workers = List.copyOf(workers);
        blocks = List.copyOf(blocks);
        credits = List.copyOf(credits);
        payments = List.copyOf(payments);
        rounds = List.copyOf(rounds);
        work = List.copyOf(work);
        entries = List.copyOf(entries);
        transfers = List.copyOf(transfers);
        cancellations = Map.copyOf(cancellations);
        uptime = List.copyOf(uptime);
    }

    /** Creates a batch without uptime. */
    public StoreBatch(
            StorePosition after,
            StorePosition position,
            List<StoredAccount> accounts,
            List<StoredWorker> workers,
            List<StoredBlock> blocks,
            List<StoredCredits> credits,
            List<StoredPayment> payments,
            List<StoredRound> rounds,
            List<StoredWork> work,
            List<StoredEntry> entries,
            List<StoredTransfer> transfers,
            Map<Long, Long> cancellations) {
        this(
                after,
                position,
                accounts,
                workers,
                blocks,
                credits,
                payments,
                rounds,
                work,
                entries,
                transfers,
                cancellations,
                List.of());
    }

    /** Creates a batch without the rows of named accounts. */
    public StoreBatch(
            StorePosition after,
            StorePosition position,
            List<StoredAccount> accounts,
            List<StoredWorker> workers,
            List<StoredBlock> blocks,
            List<StoredCredits> credits,
            List<StoredPayment> payments,
            List<StoredRound> rounds,
            List<StoredWork> work,
            List<StoredEntry> entries) {
        this(after, position, accounts, workers, blocks, credits, payments, rounds, work, entries, List.of(), Map.of());
    }

    /** Creates a batch without statement entries. */
    public StoreBatch(
            StorePosition after,
            StorePosition position,
            List<StoredAccount> accounts,
            List<StoredWorker> workers,
            List<StoredBlock> blocks,
            List<StoredCredits> credits,
            List<StoredPayment> payments,
            List<StoredRound> rounds,
            List<StoredWork> work) {
        this(after, position, accounts, workers, blocks, credits, payments, rounds, work, List.of());
    }
}
