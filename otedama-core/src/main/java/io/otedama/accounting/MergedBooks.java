package io.otedama.accounting;

import io.otedama.spi.AccountRecord;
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
     * @param chain the chain's name in {@link io.otedama.spi.MergedRecord}s
     * @param ticker the chain's ticker in worker names
     */
    public MergedBooks(JournalSource pool, String chain, String ticker) {
        this(new MergedJournal(pool, chain, ticker));
    }

    private MergedBooks(MergedJournal journal) {
        this(journal, new Accounting(journal));
    }

    /** Returns the name of the chain. */
    public String chain() {
        return journal.chain();
    }

    /** Returns the ticker with which miners specify their addresses on this chain. */
    public String ticker() {
        return journal.ticker();
    }

    /** Applies all records that the journal currently holds. */
    public void replay(JournalSource pool) {
        new LedgerReplay(pool, books).applyingWith(this::apply).advanceToEnd();
    }

    /** Applies a record of the pool's journal, unless it has already been applied. */
    public void apply(RecordView record) {
        if (record.sequence() > books.lastSequence()) {
            books.apply(journal.translate(record));
        }
    }

    /**
     * Returns records that register the accounts and workers that the pool's ledger knows and this one lacks, because
     * the start of the journal was deleted before this coin was merge-mined. A ledger that is already counting shares
     * gets no workers.
     */
    public List<RecordView> introductions(Accounting pool, long nowMillis) {
        List<RecordView> missing = new ArrayList<>();
        pool.customers().all().stream()
                .filter(books.customers()::isNewer)
                .forEach(account -> missing.add(MergedRecord.of(chain(), AccountRecord.of(nowMillis, account))));
        if (!books.schemes().hasModernTerms()) {
            WorkerAccounts workers = pool.workers();
            workers.names().forEach((id, name) -> {
                boolean isRegistered = workers.isRegistered(id);
                String account =
                        isRegistered ? pool.accounts().name(workers.account(id)) : MergedName.account(name, ticker());
                if (!account.isEmpty() && books.workers().name(id).isEmpty()) {
                    missing.add(MergedRecord.of(chain(), WorkerRecord.of(nowMillis, id, name, account, isRegistered)));
                }
            });
        }
        return missing;
    }

    /** Closes the journal cursors. */
    @Override
    public void close() {
        books.close();
    }
}
