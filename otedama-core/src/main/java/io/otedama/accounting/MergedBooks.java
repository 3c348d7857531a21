package io.otedama.accounting;

import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.MergedName;
import io.otedama.spi.MergedRecord;
import io.otedama.spi.RecordView;
import io.otedama.spi.WorkerRecord;
import java.util.ArrayList;
import java.util.List;

/**
 * The ledger of a merge-mined coin: a separate {@link Accounting} that is fed from the pool's journal. Used on the
 * thread of the pool's ledger, or by the replay before that thread starts.
 *
 * @param journal this coin's view of the pool's journal
 */
public record MergedBooks(MergedJournal journal, Accounting books) implements AutoCloseable {
    /**
     * @param pool the pool's journal
     * @param chain name of the chain in {@link io.otedama.spi.MergedRecord}s
     * @param ticker of the chain in the names of workers
     */
    public MergedBooks(JournalSource pool, String chain, String ticker) {
        this(new MergedJournal(pool, chain, ticker));
    }

    private MergedBooks(MergedJournal journal) {
        this(journal, new Accounting(journal));
    }

    /** Name of the chain. */
    public String chain() {
        return journal.chain();
    }

    /** By which miners name their addresses there. */
    public String ticker() {
        return journal.ticker();
    }

    /** Takes what the journal has so far. */
    public void replay(JournalSource pool) {
        try (JournalCursor cursor = pool.readFrom(Math.max(pool.firstSequence(), books.lastSequence() + 1))) {
            while (cursor.next()) {
                apply(cursor.record());
            }
        }
    }

    /** Takes a record of the pool's journal; one that it has already is passed over. */
    public void apply(RecordView record) {
        if (record.sequence() > books.lastSequence()) {
            books.apply(journal.translate(record));
        }
    }

    /**
     * Introduces workers again that the pool's books know and these do not, because the journal's beginning was deleted before this coin was
     * merge-mined. Books that have shares to count already stay as they are.
     */
    public List<RecordView> introductions(Accounting pool, long nowMillis) {
        List<RecordView> missing = new ArrayList<>();
        if (!books.schemes().hasModernTerms()) {
            pool.workers().names().forEach((id, name) -> {
                String account = MergedName.account(name, ticker());
                if (!account.isEmpty() && books.workers().name(id).isEmpty()) {
                    missing.add(MergedRecord.of(chain(), WorkerRecord.of(nowMillis, id, name, account)));
                }
            });
        }
        return missing;
    }

    /** Closes what it reads the journal with. */
    @Override
    public void close() {
        books.close();
    }
}
