package io.otedama.accounting;

import io.otedama.chain.Hash256;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.BlockBook;
import io.otedama.ledger.CreditBook;
import io.otedama.ledger.Ledger;
import io.otedama.ledger.PaymentBook;
import io.otedama.ledger.PostingListener;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.registry.BackupStatus;
import io.otedama.registry.BanDecisions;
import io.otedama.registry.BestShareBook;
import io.otedama.registry.CredentialBook;
import io.otedama.registry.DifficultyPins;
import io.otedama.registry.WorkerMarks;
import io.otedama.spi.JournalSource;

/**
 * The parts that make up one coin's ledger, and their stored form. {@link Accounting} applies records to them. Not
 * thread-safe.
 */
final class LedgerState {
    final CreditBook credits = new CreditBook();
    final BestShareBook bestShares = new BestShareBook();
    final AccountTable accounts = new AccountTable();
    final WorkerAccounts workers = new WorkerAccounts(accounts);
    final Customers customers = new Customers(accounts);
    final CoinbaseSplits splits = new CoinbaseSplits();
    final PayoutScripts scripts = new PayoutScripts();
    final DifficultyPins difficultyPins = new DifficultyPins();
    final WorkerMarks workerMarks = new WorkerMarks();
    final BanDecisions banDecisions = new BanDecisions();
    final CredentialBook credentials = new CredentialBook();
    final LedgerOrigin origin = new LedgerOrigin();
    final BackupStatus backupStatus = new BackupStatus();
    final RestoreHistory restores = new RestoreHistory();
    final RecoveredRewards recovered = new RecoveredRewards(this);
    final Reconciliations reconciliations = new Reconciliations(this);
    final ImportedBalances importedBalances = new ImportedBalances(this);
    final LedgerRules rules = new LedgerRules();
    final RegionBook regions = new RegionBook(rules::tracksFunds);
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

    /** See {@link Accounting#state()}. */
    byte[] write() {
        int format = rules.version();
        StateWriter out = new StateWriter().putInt(format).putLong(lastSequence);
        out.putLong(bootNumber).putText(poolName).putHash(genesis);
        accounts.write(out);
        workers.write(out);
        credits.write(out);
        if (format >= LedgerRules.KEEP_HISTORY) {
            bestShares.write(out);
        }
        blocks.write(out);
        ledger.write(out);
        if (format >= LedgerRules.KEEP_WORK) {
            ledger.writeJoined(out);
        }
        splits.write(out);
        carriedDebts.write(out);
        payments.write(out);
        schemes.write(out, format >= LedgerRules.KEEP_WORK);
        lifecycle.write(out, format);
        if (format >= LedgerRules.REVERSALS) {
            reversals.write(out, format);
        }
        if (format >= LedgerRules.RESTORES) {
            restoreStatus.write(out);
            restoreOffsets.writeOverpayments(out);
            scripts.write(out);
        }
        if (format >= LedgerRules.ACCOUNTS) {
            customers.write(out);
            transfers.write(out);
            decisions.write(out);
        }
        if (format >= LedgerRules.REGIONS) {
            regions.write(out);
        }
        if (format >= LedgerRules.FUNDS) {
            origin.write(out);
            backupStatus.write(out);
            restores.write(out);
            recovered.write(out);
            restoreOffsets.writeReports(out);
            difficultyPins.write(out);
            banDecisions.write(out);
        }
        if (format >= LedgerRules.ACCESS) {
            credentials.write(out);
        }
        if (format >= LedgerRules.RECONCILIATION) {
            reconciliations.write(out);
        }
        if (format >= LedgerRules.HOSTING) {
            customers.writeLastRecords(out);
            workerMarks.write(out);
            importedBalances.write(out);
        }
        if (!earnings.isEmpty()) {
            earnings.write(out);
        }
        return out.toBytes();
    }

    /** See {@link Accounting#restore}. */
    void read(byte[] bytes) {
        StateReader in = readWorkers(bytes);
        int format = rules.version();
        credits.read(in);
        if (format >= LedgerRules.KEEP_HISTORY) {
            bestShares.read(in);
        }
        blocks.read(in);
        ledger.read(in);
        if (format >= LedgerRules.KEEP_WORK) {
            ledger.readJoined(in);
        }
        splits.read(in);
        carriedDebts.read(in);
        payments.read(in);
        schemes.read(in, format >= LedgerRules.KEEP_WORK);
        lifecycle.read(in, format);
        if (format >= LedgerRules.REVERSALS) {
            reversals.read(in, format);
        }
        if (format >= LedgerRules.RESTORES) {
            restoreStatus.read(in);
            restoreOffsets.readOverpayments(in);
            scripts.read(in);
        }
        if (format >= LedgerRules.ACCOUNTS) {
            customers.read(in);
            ownFees.onRestored();
            transfers.read(in);
            decisions.read(in);
        }
        if (format >= LedgerRules.REGIONS) {
            regions.read(in);
        }
        if (format >= LedgerRules.FUNDS) {
            origin.read(in);
            backupStatus.read(in);
            restores.read(in);
            recovered.read(in);
            restoreOffsets.readReports(in);
            difficultyPins.read(in);
            banDecisions.read(in);
        }
        if (format >= LedgerRules.ACCESS) {
            credentials.read(in);
        }
        if (format >= LedgerRules.RECONCILIATION) {
            reconciliations.read(in);
        }
        if (format >= LedgerRules.HOSTING) {
            customers.readLastRecords(in);
            workerMarks.read(in);
            importedBalances.read(in);
        }
        if (format >= LedgerRules.REVERSALS && in.hasMore()) {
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

    private boolean hasOpenRounds() {
        return lifecycle.hasOpenRounds();
    }
}
