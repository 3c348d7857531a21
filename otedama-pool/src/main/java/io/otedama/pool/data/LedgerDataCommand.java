package io.otedama.pool.data;

import io.otedama.OfflineCoin;
import io.otedama.OfflineLedger;
import io.otedama.chain.CoinUnit;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.ReadingCommand;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.security.WorkerNames;
import io.otedama.storage.journal.JournalReader;
import io.otedama.traits.FamilyTraits;
import picocli.CommandLine.Mixin;

/** The base of read-only commands that recompute one coin's ledger from the journal. */
public abstract class LedgerDataCommand extends DataCommand implements ReadingCommand {
    @Mixin
    private final CoinOption coinOption = new CoinOption();

    private OfflineCoin coin = OfflineCoin.OWN;

    @Override
    protected boolean needsBalances() {
        return true;
    }

    @Override
    protected final int read(JournalReader journal) {
        try {
            coin = coinOption.find(journal, snapshots());
            return execute(journal);
        } catch (IllegalStateException | ArithmeticException e) {
            return reportMismatch(String.valueOf(e.getMessage()));
        } catch (IllegalArgumentException e) {
            return fail(
                    ExitCode.UNREADABLE,
                    "journal " + DataDirectory.JOURNAL.in(data())
                            + " contains data that this version cannot read: " + e.getMessage()
                            + ". Use the version that wrote it, or a newer one");
        }
    }

    /** Returns the current ledger of the selected coin. */
    protected final OfflineLedger loadLedger(JournalReader journal) {
        return OfflineLedger.latest(
                coin.journal(journal), coin.snapshots(snapshots()), progress(journal), output()::note);
    }

    /** Runs the command for {@link #coin} and returns the exit code. */
    protected abstract int execute(JournalReader journal);

    /**
     * Reports that the journal is inconsistent, and returns the exit code.
     *
     * @param difference the first difference found
     */
    protected int reportMismatch(String difference) {
        return fail(ExitCode.LEDGER_MISMATCH, "the ledger differs: " + difference);
    }

    /** Rejects {@code --coin}, for a command that covers all coins. */
    protected final void requireNoCoin() {
        coinOption.requireUnset();
    }

    /** Returns the selected coin. */
    protected final OfflineCoin coin() {
        return coin;
    }

    /** Returns the canonical account name for any spelling that a login accepts. */
    protected final String canonicalAccount(OfflineLedger ledger, String name) {
        return ledger.balance(name).isPresent()
                ? name
                : coin.network(ledger)
                        .map(network -> WorkerNames.canonical(name, network))
                        .orElse(name);
    }

    /** Returns the unit in which tables show this coin's amounts, and names it if wallets use another. */
    protected final CoinUnit coinUnit(OfflineLedger ledger) {
        coin.network(ledger)
                .ifPresent(chain -> CoinUnit.legendOf(chain.rules().ticker())
                        .ifPresent(
                                legend -> output().note("tables are in " + CoinUnit.symbolOf(chain) + ": " + legend)));
        return CoinUnit.of(coin.network(ledger));
    }

    /** Returns the name of the base unit. Scripts rely on this exact wording. */
    protected final String unitName(OfflineLedger ledger) {
        // For compatibility, the "unit" field of --json has one form for the primary coin and another with --coin.
        if (!coin.isOwn()) {

            return "base unit of " + coin.chain();
        }
        return FamilyTraits.of(ledger.network()).baseUnitName();
    }
}
