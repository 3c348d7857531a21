package io.otedama.pool.data;

import io.otedama.OfflineTreasury;
import io.otedama.Reversal;
import io.otedama.chain.Hash256;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.Calls;
import io.otedama.pool.console.ExitCode;
import io.otedama.spi.LedgerStore;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalReader;
import java.util.Objects;
import java.util.function.LongConsumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code ledger reverse} command: takes back the unpaid credits of a lost block. */
@Command(
        name = "reverse",
        description =
                "Takes back the unpaid credits of a mature block that was lost to a reorganisation. The pool must be stopped.",
        footer = {
            "",
            "The pool bears the credits that were already paid. If the block returns to the chain, the credits are restored."
                    + " For a running pool use POST /api/v1/admin/ledger/reverse. Exit code 1 if the block is not LOST."
        })
public final class LedgerReverseCommand extends BookingCommand {
    @Parameters(index = "0", paramLabel = "BLOCK", description = "The hash of the lost block.")
    private String block = "";

    @Override
    protected int preview(JournalReader journal, LedgerStore snapshots, LongConsumer progress) {
        return print(
                new OfflineTreasury(coin.chain(journal, snapshots), snapshots, progress).preview(journal, reversal()));
    }

    @Override
    protected int write(FileJournal journal, LedgerStore snapshots, LongConsumer progress) {
        return print(
                new OfflineTreasury(coin.chain(journal, snapshots), snapshots, progress).reverse(journal, reversal()));
    }

    private Reversal reversal() {
        Hash256 hash = Calls.parsed(() -> Hash256.ofDisplay(block))
                .orElseThrow(() -> new ConfigurationException(
                        "BLOCK", "'" + block + "' is not a block hash", "Use 64 hexadecimal digits"));
        return new Reversal(hash, reason());
    }

    private int print(Reversal.Report done) {
        if (isJson()) {
            output().json(done);
        } else {
            output().contract("reversal: reversed=" + done.reversed() + " alreadyPaid=" + done.alreadyPaid()
                    + " miners=" + done.miners() + " record=" + Objects.toString(done.record(), "none"));
        }
        return ExitCode.OK;
    }
}
