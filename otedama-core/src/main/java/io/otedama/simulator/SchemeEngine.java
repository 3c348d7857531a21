package io.otedama.simulator;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.SchemeJournal;
import io.otedama.annotation.Internal;
import io.otedama.chain.Work;
import io.otedama.ledger.Bucket;
import io.otedama.payout.CreditedShare;
import io.otedama.payout.PayoutBook;
import io.otedama.payout.PayoutTerms;
import io.otedama.payout.ShareTail;
import io.otedama.payout.SlidingWindow.Worker;
import io.otedama.spi.ConfigRecord.Handover;
import io.otedama.spi.JournalSource;
import io.otedama.spi.RecordView;
import java.util.Objects;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * The engine's accounting, as the fixtures of {@code otedama-contracts} and {@code otedama-jmh} drive it. When Maven
 * tests a modular plug-in, the core is a module and those fixtures are on the class path, where no qualified export
 * reaches them. Not thread-safe.
 */
@Internal
public final class SchemeEngine implements AutoCloseable {
    private final Accounting accounting;

    public SchemeEngine(JournalSource journal) {
        accounting = new Accounting(journal);
    }

    /** Applies the journal's next record. */
    public void apply(RecordView record) {
        accounting.apply(record);
    }

    /** Returns the handover that a start would record with these terms, which are null for no scheme. */
    public Handover handover(@Nullable PayoutTerms next) {
        return accounting.schemes().forecast(next).handover();
    }

    /** Throws if the ledger does not balance. This is a pass over all accounts. */
    public void checkInvariant() {
        accounting.ledger().checkInvariant();
    }

    /** Returns a balance in base units, which is 0 for an unknown account. */
    public long balance(String account, Bucket bucket) {
        int number = accounting.accounts().find(account);
        return number < 0 ? 0 : accounting.ledger().balance(number, bucket);
    }

    public PayoutBook book() {
        return Objects.requireNonNull(accounting.book(), "no payout scheme is in effect");
    }

    /** Returns the oldest record that the scheme may still read. */
    public long retainFrom() {
        return accounting.retainFrom();
    }

    /** Reads the tails of windows on another thread, as a running pool does. */
    public void startReadingAhead(ThreadFactory threads) {
        accounting.startReadingAhead(threads);
    }

    @Override
    public void close() {
        accounting.stopReadingAhead();
        accounting.close();
    }

    /** The shares of one payout book, without a ledger. {@code SchemeJournal} describes the methods. */
    @Internal
    public static final class Shares {
        private final SchemeJournal journal;

        public Shares() {
            journal = new SchemeJournal();
        }

        /** Copies the shares, but not the open tails. */
        public Shares(Shares original) {
            journal = original.journal.copy();
        }

        public void introduce(Worker worker, long millis) {
            journal.introduce(worker, millis);
        }

        public CreditedShare share(Worker worker, Work work, int bits, long subsidy, long millis) {
            return journal.share(worker, work, bits, subsidy, millis);
        }

        public void replaceScheme() {
            journal.replaceScheme();
        }

        public ShareTail openTail() {
            return journal.openTail();
        }
    }
}
