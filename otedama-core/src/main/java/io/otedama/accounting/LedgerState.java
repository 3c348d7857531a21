package io.otedama.accounting;

import static io.otedama.accounting.LedgerRules.ACCESS;
import static io.otedama.accounting.LedgerRules.ACCOUNTS;
import static io.otedama.accounting.LedgerRules.BLOCK_VALUES;
import static io.otedama.accounting.LedgerRules.FUNDS;
import static io.otedama.accounting.LedgerRules.HOSTING;
import static io.otedama.accounting.LedgerRules.KEEP_HISTORY;
import static io.otedama.accounting.LedgerRules.KEEP_WORK;
import static io.otedama.accounting.LedgerRules.OLDEST;
import static io.otedama.accounting.LedgerRules.RECONCILIATION;
import static io.otedama.accounting.LedgerRules.REGIONS;
import static io.otedama.accounting.LedgerRules.RESTORES;
import static io.otedama.accounting.LedgerRules.REVERSALS;
import static io.otedama.accounting.LedgerRules.ROUTINE;

import io.otedama.chain.Hash256;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.BlockBook;
import io.otedama.ledger.CreditBook;
import io.otedama.ledger.Ledger;
import io.otedama.ledger.PaymentBook;
import io.otedama.ledger.PostingListener;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.registry.Registry;
import io.otedama.spi.JournalSource;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The parts that make up one coin's ledger, and their stored form. {@link Accounting} applies records to them. Not
 * thread-safe.
 */
final class LedgerState {
    final CreditBook credits = new CreditBook();
    final AccountTable accounts = new AccountTable();
    final WorkerAccounts workers = new WorkerAccounts(accounts);
    final Customers customers = new Customers(accounts);
    final CoinbaseSplits splits = new CoinbaseSplits();
    final PayoutScripts scripts = new PayoutScripts();
    final Registry registry = new Registry();
    final LedgerOrigin origin = new LedgerOrigin();
    final RestoreHistory restores = new RestoreHistory();
    final RecoveredRewards recovered = new RecoveredRewards(this);
    final Reconciliations reconciliations = new Reconciliations(this);
    final ImportedBalances importedBalances = new ImportedBalances(this);
    final OutsideSendBook outsideSends = new OutsideSendBook(this);
    final LedgerRules rules = new LedgerRules();
    final RegionBook regions = new RegionBook(rules);
    final BlockBook blocks = new BlockBook(rules::keepsHistory, rules::tracksFunds);

    final Ledger ledger;
    final PaymentBook payments;
    final OwnFees ownFees;
    final ActiveSchemes schemes;

    final CarriedDebts carriedDebts;
    final BlockWeigher weigher;
    final BlockLifecycle lifecycle;
    final Decisions decisions;
    final Reversals reversals;
    final Earnings earnings;
    final RestoreOffsets restoreOffsets;
    final RestoreStatus restoreStatus;
    final Transfers transfers;

    long lastSequence;

    // These three fields identify the journal, according to its latest BOOT record.
    long bootNumber;
    String poolName = "";
    Hash256 genesis = Hash256.ZERO;

    LedgerState(JournalSource journal, PostingListener postings) {
        ledger = new Ledger(accounts, reconciliations.countingFor(postings));
        payments = new PaymentBook(ledger, rules::keepsHistory, rules::tracksFunds);
        ownFees = new OwnFees(accounts, ledger, customers);
        schemes = new ActiveSchemes(rules, accounts, ledger, journal, workers, ownFees, this::hasOpenRounds);
        carriedDebts = new CarriedDebts(ledger);
        reversals = new Reversals(ledger, carriedDebts);
        transfers = new Transfers(accounts, ledger, customers);
        restoreOffsets = new RestoreOffsets(rules, accounts, ledger, regions, transfers);
        restoreStatus = new RestoreStatus(journal);
        earnings = new Earnings(rules, accounts, ledger, schemes, ownFees, restoreOffsets, recovered);
        decisions = new Decisions(rules, accounts, ledger, schemes, payments, carriedDebts, restoreOffsets, transfers);
        weigher = new BlockWeigher(rules, schemes, accounts, ledger, ownFees, journal.isPoolPaid());
        lifecycle = new BlockLifecycle(rules, accounts, ledger, splits, carriedDebts, weigher);
    }

    static boolean isKnownFormat(int format) {
        return LedgerRules.isKnown(format);
    }

    /** @param since the first format that stores it */
    private record Section(int since, Consumer<StateWriter> writer, Consumer<StateReader> reader) {}

    /**
     * Returns what a format stores between the workers and the optional earnings. Journals hold digests of these bytes, so the
     * order is fixed, and a new section needs a new format.
     */
    private Stream<Section> sections(int format) {
        boolean keepsWork = format >= KEEP_WORK;
        return Stream.of(
                        new Section(OLDEST, credits::write, credits::read),
                        new Section(KEEP_HISTORY, registry.bestShares()::write, registry.bestShares()::read),
                        new Section(OLDEST, blocks::write, blocks::read),
                        new Section(OLDEST, ledger::write, ledger::read),
                        new Section(KEEP_WORK, ledger::writeJoined, ledger::readJoined),
                        new Section(OLDEST, splits::write, splits::read),
                        new Section(OLDEST, carriedDebts::write, carriedDebts::read),
                        new Section(OLDEST, payments::write, payments::read),
                        new Section(OLDEST, out -> schemes.write(out, keepsWork), in -> schemes.read(in, keepsWork)),
                        new Section(OLDEST, out -> lifecycle.write(out, format), in -> lifecycle.read(in, format)),
                        new Section(REVERSALS, out -> reversals.write(out, format), in -> reversals.read(in, format)),
                        new Section(RESTORES, restoreStatus::write, restoreStatus::read),
                        new Section(RESTORES, restoreOffsets::writeOverpayments, restoreOffsets::readOverpayments),
                        new Section(RESTORES, scripts::write, scripts::read),
                        new Section(ACCOUNTS, customers::write, this::readCustomers),
                        new Section(ACCOUNTS, transfers::write, transfers::read),
                        new Section(ACCOUNTS, decisions::write, decisions::read),
                        new Section(REGIONS, regions::write, regions::read),
                        new Section(FUNDS, origin::write, origin::read),
                        new Section(FUNDS, registry.backupStatus()::write, registry.backupStatus()::read),
                        new Section(FUNDS, restores::write, restores::read),
                        new Section(FUNDS, recovered::write, recovered::read),
                        new Section(FUNDS, restoreOffsets::writeReports, restoreOffsets::readReports),
                        new Section(FUNDS, registry.difficultyPins()::write, registry.difficultyPins()::read),
                        new Section(FUNDS, registry.banDecisions()::write, registry.banDecisions()::read),
                        new Section(ACCESS, registry.credentials()::write, registry.credentials()::read),
                        new Section(RECONCILIATION, reconciliations::write, reconciliations::read),
                        new Section(HOSTING, customers::writeLastRecords, customers::readLastRecords),
                        new Section(HOSTING, registry.workerMarks()::write, registry.workerMarks()::read),
                        new Section(HOSTING, importedBalances::write, importedBalances::read),
                        new Section(ROUTINE, outsideSends::write, outsideSends::read),
                        new Section(ROUTINE, registry.workerGaps()::write, registry.workerGaps()::read),
                        new Section(ROUTINE, registry.accountGaps()::write, registry.accountGaps()::read),
                        new Section(ROUTINE, customers.formerAddresses()::write, customers.formerAddresses()::read),
                        new Section(BLOCK_VALUES, schemes.debts()::write, schemes.debts()::read),
                        new Section(
                                BLOCK_VALUES,
                                decisions.references()::writeUncredited,
                                decisions.references()::readUncredited))
                .filter(section -> section.since <= format);
    }

    /** See {@link Accounting#state()}. */
    void write(StateWriter out) {
        int format = rules.version();
        out.putInt(format).putLong(lastSequence);
        out.putLong(bootNumber).putText(poolName).putHash(genesis);
        accounts.write(out);
        workers.write(out);
        sections(format).forEach(section -> section.writer.accept(out));
        if (!earnings.isEmpty()) {
            earnings.write(out);
        }
    }

    /** See {@link Accounting#restore}. */
    void read(byte[] bytes) {
        StateReader in = readWorkers(bytes);
        int format = rules.version();
        sections(format).forEach(section -> section.reader.accept(in));
        if (format >= REVERSALS && in.hasMore()) {
            earnings.read(in);
        }
        in.end();
    }

    /** Reads up to and including the workers, and returns a reader of the rest. */
    StateReader readWorkers(byte[] bytes) {
        StateReader in = new StateReader(bytes);
        int format = in.getInt();
        if (!isKnownFormat(format) || lastSequence != 0) {
            throw new IllegalStateException("ledger state format " + format + " cannot be read by this version");
        }
        rules.upgradeTo(format);
        lastSequence = in.getLong();
        bootNumber = in.getLong();
        poolName = in.getText();
        genesis = in.getHash();
        accounts.read(in);
        workers.read(in);
        return in;
    }

    private void readCustomers(StateReader in) {
        customers.read(in);
        ownFees.onRestored();
    }

    private boolean hasOpenRounds() {
        return lifecycle.hasOpenRounds();
    }
}
