package io.otedama.pool.data;

import io.otedama.chain.Network;
import io.otedama.error.JournalException;
import io.otedama.offline.StoredLedger;
import io.otedama.operator.OperatorAction;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.request.RequestSender;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.spi.LedgerStore;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalReader;
import java.nio.file.Path;
import java.util.function.LongConsumer;

/**
 * The base of the commands that apply an {@link OperatorAction}. If a pool is running in the data directory, it applies
 * the action; otherwise the command writes to the journal itself.
 *
 * @param <R> the action's report
 */
public abstract class ActionCommand<R> extends StoppedPoolCommand {
    private final Class<R> reportType;

    protected ActionCommand(Class<R> reportType) {
        this.reportType = reportType;
    }

    /** Builds the action from the command line, for the coin of this chain. */
    protected abstract OperatorAction<R> action(Network chain);

    /** Prints the effect of the action. */
    protected abstract void print(R report, Network chain);

    /** Returns the path of the equivalent HTTP route, below {@code /api/v1/admin/}. */
    protected abstract String route();

    @Override
    protected int run() {
        Path journal = DataDirectory.existingJournal(data());
        return isInUse() ? sendToPool(journal) : super.run();
    }

    private int sendToPool(Path directory) {
        Network chain;
        try (LedgerStore snapshots = snapshots();
                JournalReader journal = JournalReader.open(directory)) {
            chain = coin.chain(journal, snapshots);
        }
        R report = new RequestSender(data())
                .send(chain, action(chain), reportType)
                .orElseThrow(() -> new JournalException("journal " + directory + " is in use: " + runningPoolRemedy()));
        print(report, chain);
        return ExitCode.OK;
    }

    @Override
    protected final String runningPoolRemedy() {
        return "no pool took the request, and nothing was written. If the pool is starting or busy, repeat the command."
                + " In a cluster, run it on the leader's host. Or use POST /api/v1/admin/" + route();
    }

    @Override
    protected final int write(FileJournal journal, LedgerStore snapshots, LongConsumer progress) {
        Network chain = coin.chain(journal, snapshots);
        print(new StoredLedger(chain, snapshots, progress, output()::note).apply(journal, action(chain)), chain);
        return ExitCode.OK;
    }

    /** Prints what the action would do, and returns the exit code. */
    protected final int preview() {
        try (LedgerStore snapshots = snapshots();
                JournalReader journal = JournalReader.open(DataDirectory.existingJournal(data()))) {
            Network chain = coin.chain(journal, snapshots);
            StoredLedger ledger = new StoredLedger(chain, snapshots, progress(journal), output()::note);
            print(ledger.preview(journal, action(chain)), chain);
            return ExitCode.OK;
        }
    }
}
