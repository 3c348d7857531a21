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
    private final CoinOption option = new CoinOption();

    private OfflineCoin coin = OfflineCoin.OWN;

    @Override
    protected final int read(JournalReader journal) {
        try {
            coin = option.find(journal, snapshots());
            return ask(journal);
        } catch (IllegalStateException | ArithmeticException e) {
            return differs(String.valueOf(e.getMessage()));
        } catch (IllegalArgumentException e) {
            return fail(
                    ExitCode.UNREADABLE,
                    "journal " + DataDirectory.JOURNAL.in(data())
                            + " contains data that this version cannot read: " + e.getMessage()
                            + ". Use the version that wrote it, or a newer one");
        }
    }

    /** The current ledger. */
    protected final OfflineLedger books(JournalReader journal) {
        return OfflineLedger.latest(
                coin.journal(journal), coin.snapshots(snapshots()), progress(journal), output()::note);
    }

    /** Answers about {@link #coin}; returns the exit code. */
    protected abstract int ask(JournalReader journal);

    /**
     * The journal contradicts itself; returns the exit code.
     *
     * @param difference the first one
     */
    protected int differs(String difference) {
        return fail(ExitCode.DIFFERS, "the ledger differs: " + difference);
    }

    /** Whose books they are. */
    protected final OfflineCoin coin() {
        return coin;
    }

    /** The account that somebody means, in any spelling that a login takes. */
    protected final String account(OfflineLedger ledger, String typed) {
        return ledger.balance(typed).isPresent()
                ? typed
                : coin.network(ledger)
                        .map(network -> WorkerNames.canonical(typed, network))
                        .orElse(typed);
    }

    /** Returns the unit in which tables show this coin's amounts. */
    protected final CoinUnit coinUnit(OfflineLedger ledger) {
        return CoinUnit.of(coin.network(ledger));
    }

    /** What amounts are counted in, in the words that scripts were promised. */
    protected final String unit(OfflineLedger ledger) {
        if (!coin.isOwn()) { // promised: "unit" of --json has one form for the own coin, another with --coin

            return "base unit of " + coin.chain();
        }
        return FamilyTraits.of(ledger.network()).baseUnitName();
    }
}
