package io.otedama;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.BlockExplanation;
import io.otedama.accounting.BlockShares;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.coin.OfflineReplay;
import io.otedama.coin.OfflineReplay.Begin;
import io.otedama.coin.TermsChange;
import io.otedama.error.JournalException;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.BlockBook;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.PaymentBook;
import io.otedama.payment.PaymentPlanner.Owed;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.JournalSource;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.LedgerStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The books of a pool, recomputed from its journal: for commands, audits and tests. Needs no pool and changes nothing. One
 * thread.
 */
public final class OfflineLedger {
    private final Accounting books;

    OfflineLedger(Accounting books) {
        this.books = books;
        books.close();
    }

    /**
     * Reads the whole journal. Snapshots in it are compared on the way.
     *
     * @param progress told the sequence from time to time
     * @throws JournalException when it cannot be read, or does not begin at its first record
     * @throws IllegalStateException when a record contradicts the books: says which record and what differs
     */
    public static OfflineLedger replay(JournalSource journal, LongConsumer progress) {
        return new OfflineLedger(
                new OfflineReplay(journal, null, progress, note -> {}).run(Begin.NEWEST, books -> false));
    }

    /**
     * Reads the whole journal; where its beginning was deleted, from the newest good snapshot on.
     *
     * @param notes told where the books begin, unless at the first record, and which snapshots cannot be used
     * @throws JournalException when the journal cannot be read, or begins too late for every snapshot
     * @throws IllegalStateException when a record contradicts the books: says which record and what differs
     */
    public static OfflineLedger replay(
            JournalSource journal, LedgerStore snapshots, LongConsumer progress, Consumer<String> notes) {
        return new OfflineLedger(
                new OfflineReplay(journal, snapshots, progress, notes).run(Begin.NEWEST, books -> false));
    }

    /**
     * The books as they are now, from the newest good snapshot on: soon, however long the journal is.
     *
     * @param notes as of {@link #replay(JournalSource, LedgerStore, LongConsumer, Consumer)}
     * @throws JournalException as there
     * @throws IllegalStateException as there
     */
    public static OfflineLedger latest(
            JournalSource journal, LedgerStore snapshots, LongConsumer progress, Consumer<String> notes) {
        return new OfflineLedger(new OfflineReplay(journal, snapshots, progress, notes).latest());
    }

    /**
     * What a start with these terms would do to work that is not paid for yet. Reads from the newest good snapshot on.
     *
     * @param terms null: the pool keeps everything
     * @return a sentence for the operator, without its full stop; empty when nothing changes
     * @throws io.otedama.error.ConfigurationException when a pool would not start with them
     * @throws JournalException when the journal cannot be read
     */
    public static Optional<String> changeOfTerms(
            JournalSource journal, LedgerStore snapshots, @Nullable PayoutTerms terms) {
        try (Accounting books = new OfflineReplay(journal, snapshots).latest()) {
            return Network.ofGenesis(books.genesis()).flatMap(chain -> TermsChange.describe(books, terms, chain));
        }
    }

    /** As {@link #explain(JournalSource, LedgerStore, Hash256, LongConsumer)}. */
    public static Optional<BlockStatement> explain(
            JournalSource journal, @Nullable LedgerStore snapshots, Hash256 block) {
        return explain(journal, snapshots, block, sequence -> {});
    }

    /**
     * Why a block is shared as it is, as of the record that first saw it in the chain. Reads from the newest good snapshot on that does
     * not know the block; where the journal's beginning was deleted and all know it, as of the oldest.
     *
     * @param snapshots null: there are none
     * @param progress told the sequence from time to time
     * @return empty when that block was never in the chain, or was mature before the journal begins
     */
    public static Optional<BlockStatement> explain(
            JournalSource journal, @Nullable LedgerStore snapshots, Hash256 block, LongConsumer progress) {
        try (Accounting books = new OfflineReplay(journal, snapshots, progress, note -> {})
                .runFromBefore(block, now -> shared(now, block).isPresent())) {
            return shared(books, block).map(e -> BlockStatement.of(block, e, books, journal));
        }
    }

    private static Optional<BlockExplanation> shared(Accounting books, Hash256 block) {
        return books.explain(block).filter(e -> !e.shares().equals(BlockShares.NONE));
    }

    /** Sequence of the last record. */
    public long sequence() {
        return books.lastSequence();
    }

    /** SHA-256 of the serialised books: equal for equal books. */
    public Hash256 digest() {
        return LedgerSnapshot.digest(books.state());
    }

    public String poolName() {
        return books.poolName();
    }

    /** The chain, empty before the first start or when it is none of those built in. */
    public Optional<Network> network() {
        return Network.ofGenesis(books.genesis());
    }

    /** The terms in force; empty when the pool keeps everything. */
    public Optional<PayoutTerms> terms() {
        return books.terms();
    }

    /** Every account, the pool's own first, then in the order of their first appearance. */
    public List<Balance> balances() {
        List<Balance> all = new ArrayList<>();
        for (int account = 0; account < books.accounts().size(); account++) {
            all.add(balance(account));
        }
        return all;
    }

    /** One account by its name, which is an address for miners; by another spelling of it, too, that the books know. */
    public Optional<Balance> balance(String account) {
        int id = books.accounts().find(account);
        return id < 0 ? Optional.empty() : Optional.of(balance(books.ledger().owner(id)));
    }

    private Balance balance(int account) {
        return new Balance(
                books.accounts().name(account),
                account >= AccountTable.FIRST_MINER,
                books.ledger().balance(account, Bucket.IMMATURE),
                books.ledger().balance(account, Bucket.PAYABLE),
                books.ledger().balance(account, Bucket.PAYING),
                books.ledger().balance(account, Bucket.PAID));
    }

    /** What coinbases have paid an account beyond what it was owed, and its further earnings have not repaid; base units. */
    public long advance(String account) {
        int id = books.accounts().find(account);
        return id < 0 ? 0 : books.carries().advance(books.ledger().owner(id));
    }

    /** Blocks in the order they were found. */
    public List<BlockBook.Entry> blocks() {
        return books.blocks().list();
    }

    /** Miners who are owed something, for a {@link io.otedama.payment.PaymentPlanner}; in the order of {@link #balances}. */
    public List<Owed> owed() {
        return Owed.all(books);
    }

    /** Numbers of accounts that a node refused to pay since then, milliseconds since 1970: a run leaves them out for a while. */
    public Set<Integer> refusedPayees(long epochMillis) {
        return books.payments().refused().since(epochMillis).keySet();
    }

    /** Payments under way. */
    public List<PaymentBook.Payment> payments() {
        return books.payments().open();
    }

    /** Payments that the chain has confirmed. */
    public long confirmedPayments() {
        return books.payments().confirmed();
    }

    /** Shares credited. */
    public long creditedShares() {
        return books.credits().totalShares();
    }

    /**
     * What an account has, base units.
     *
     * @param miner false for the pool's own accounts
     * @param immature from blocks that are not deep enough yet
     * @param payable owed
     * @param paying in payments that are not confirmed yet, or carried by the coinbase of a block that is not deep enough yet
     * @param paid received
     */
    public record Balance(String account, boolean miner, long immature, long payable, long paying, long paid) {}
}
