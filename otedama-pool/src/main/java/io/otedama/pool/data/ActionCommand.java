package io.otedama.pool.data;

import io.otedama.OfflineCoin;
import io.otedama.chain.Network;
import io.otedama.error.JournalException;
import io.otedama.offline.AccountSetup;
import io.otedama.offline.StoredLedger;
import io.otedama.operation.Operation;
import io.otedama.operator.OperatorAction;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.request.RequestSender;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.spi.ChainView;
import io.otedama.spi.JournalSource;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.ShareJournal;
import io.otedama.storage.journal.JournalReader;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The base of the commands that apply an {@link OperatorAction}. If a pool is running in the data directory, it applies
 * the action; otherwise the command writes to the journal itself.
 *
 * @param <R> the action's report
 */
public abstract class ActionCommand<R> extends StoppedPoolCommand {
    private final Class<R> reportType;

    /** The operation that a running pool was asked for. */
    private @Nullable Operation requested;

    protected ActionCommand(Class<R> reportType) {
        this.reportType = reportType;
    }

    /** Builds the action from the command line, for the coin of this chain. */
    protected abstract OperatorAction<R> action(Network chain);

    /** Prints the effect of the action. */
    protected abstract void print(R report, Network chain);

    /** Returns the chain of the ledger that runs the action. By default it is the selected coin's. */
    protected Network ledgerChain(JournalSource journal, LedgerStore snapshots) {
        return coin.chain(journal, snapshots);
    }

    /** Returns the settings that a stopped pool's accounts are checked against. Most actions need none. */
    protected AccountSetup accountSetup(JournalSource journal, LedgerStore snapshots) {
        return AccountSetup.unconfigured(ledgerChain(journal, snapshots));
    }

    /** Returns the nodes that the action asks while the pool is stopped. Most actions need none. */
    @Nullable
    ChainView nodes(OfflineCoin selected, Network chain) {
        return null;
    }

    @Override
    protected int run() {
        return isInUse() ? runOnPool(false) : super.run();
    }

    /** Like {@link #preview}, but by the running pool if there is one. */
    protected final int previewOnPool() {
        return isInUse() ? runOnPool(true) : preview();
    }

    private int runOnPool(boolean isPreview) {
        Path journal = DataDirectory.existingJournal(data());
        if (!askPool(isPreview)) {
            throw new JournalException("journal " + journal + " is in use: " + runningPoolRemedy());
        }
        return ExitCode.OK;
    }

    /** Has the running pool apply or preview the action, and prints its report. Returns false if no pool took it. */
    protected final boolean askPool(boolean isPreview) {
        Network chain;
        Network ledger;
        try (LedgerStore snapshots = snapshots();
                JournalReader journal = JournalReader.open(DataDirectory.existingJournal(data()))) {
            chain = coin.chain(journal, snapshots);
            ledger = ledgerChain(journal, snapshots);
        }
        RequestSender pool = new RequestSender(data());
        OperatorAction<R> action = action(chain);
        requested = action.operation();
        Optional<R> report =
                isPreview ? pool.preview(ledger, action, reportType) : pool.send(ledger, action, reportType);
        report.ifPresent(received -> print(received, chain));
        return report.isPresent();
    }

    @Override
    protected final String runningPoolRemedy() {
        return "no pool took the request, and nothing was written. If the pool is starting or busy, repeat the command."
                + " In a cluster, run it on the leader's host"
                + Optional.ofNullable(requested)
                        .flatMap(Operation::route)
                        .map(route -> ". Or use " + route)
                        .orElse("");
    }

    @Override
    protected int write(ShareJournal journal, LedgerStore snapshots, LongConsumer progress) {
        Network chain = coin.chain(journal, snapshots);
        StoredLedger ledger = storedLedger(journal, snapshots, progress);
        print(ledger.apply(journal, action(chain), accountSetup(journal, snapshots)), chain);
        return ExitCode.OK;
    }

    /** Prints what the action would do, and returns the exit code. */
    protected final int preview() {
        try (LedgerStore snapshots = snapshots();
                JournalReader journal = JournalReader.open(DataDirectory.existingJournal(data()))) {
            Network chain = coin.chain(journal, snapshots);
            StoredLedger ledger = storedLedger(journal, snapshots, progress(journal));
            print(ledger.preview(journal, action(chain), accountSetup(journal, snapshots)), chain);
            return ExitCode.OK;
        }
    }

    /** Runs a query beside the action, on the running pool if there is one. Returns empty if that did not take it. */
    protected final <Q> Optional<Q> query(OperatorAction<Q> query, Class<Q> resultType) {
        try (LedgerStore snapshots = snapshots();
                JournalReader journal = JournalReader.open(DataDirectory.existingJournal(data()))) {
            return isInUse()
                    ? new RequestSender(data()).preview(ledgerChain(journal, snapshots), query, resultType)
                    : Optional.of(storedLedger(journal, snapshots, progress(journal))
                            .preview(journal, query, accountSetup(journal, snapshots)));
        }
    }

    private StoredLedger storedLedger(JournalSource journal, LedgerStore snapshots, LongConsumer progress) {
        Network chain = ledgerChain(journal, snapshots);
        OfflineCoin selected = coin.find(journal, snapshots);
        return new StoredLedger(chain, snapshots, progress, output()::note)
                .comparedWith(new ConfiguredWallet(location(), selected, chain))
                .confirmedBy(nodes(selected, chain));
    }
}
