package io.otedama.spi;

import java.util.List;

/**
 * What a run of journal records changes in a store. Rows replace what is stored under their key, except where it says
 * otherwise; every account that a row names is in this batch or in an earlier one.
 *
 * @param after the position that the store must have before
 * @param position the position it has afterwards
 * @param accounts by name
 * @param workers by id
 * @param blocks by hash; the sequence that a block was stored with first stays
 * @param credits by block; replaces all credits of that block
 * @param payments by id, with all outputs
 * @param rounds in their order, by first record: replace every round that begins with the first of these or later; none: all stay
 * @param work by account and bucket; is <em>added</em> to what is there, in new buckets; old ones become hours and are removed as {@link StoredWork}
 *     says
 * @param entries by time, sequence and kind; amounts are <em>added</em> to those stored, and a stored event is kept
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
        List<StoredEntry> entries) {
    public StoreBatch {
        accounts = List.copyOf(accounts);
        workers = List.copyOf(workers);
        blocks = List.copyOf(blocks);
        credits = List.copyOf(credits);
        payments = List.copyOf(payments);
        rounds = List.copyOf(rounds);
        work = List.copyOf(work);
        entries = List.copyOf(entries);
    }

    /** A batch without statement entries. */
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
