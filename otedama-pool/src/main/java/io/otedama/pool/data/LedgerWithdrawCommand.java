package io.otedama.pool.data;

import io.otedama.OfflineTreasury;
import io.otedama.Withdrawal;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.input.BaseUnits;
import io.otedama.spi.LedgerStore;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalReader;
import java.util.Objects;
import java.util.function.LongConsumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code ledger withdraw} command: books money that the operator took out of the pool's wallet. */
@Command(
        name = "withdraw",
        description = "Records in the ledger that you took money out of the pool's wallet. It does not send a"
                + " transaction. The pool must be stopped.",
        footer = {
            "",
            "For a running pool use POST /api/v1/admin/ledger/withdraw. Exit code 1 if the account's"
                    + " balance is less than the amount."
        })
public final class LedgerWithdrawCommand extends BookingCommand {
    @Option(
            names = "--from",
            paramLabel = "ACCOUNT",
            description = "pool:fee (default), pool:reserve or pool:rounding.")
    private String from = Withdrawal.FEE_ACCOUNT;

    @Option(
            names = "--amount",
            converter = BaseUnits.class,
            paramLabel = "N",
            required = true,
            description = "Base units, including the transaction fee.")
    private long amount;

    @Override
    protected int preview(JournalReader journal, LedgerStore snapshots, LongConsumer progress) {
        OfflineTreasury treasury = new OfflineTreasury(coin.chain(journal, snapshots), snapshots, progress);
        return print(treasury.preview(journal, new Withdrawal(from, amount, reason())));
    }

    @Override
    protected int write(FileJournal journal, LedgerStore snapshots, LongConsumer progress) {
        OfflineTreasury treasury = new OfflineTreasury(coin.chain(journal, snapshots), snapshots, progress);
        return print(treasury.withdraw(journal, new Withdrawal(from, amount, reason())));
    }

    private int print(Withdrawal.Report done) {
        if (isJson()) {
            output().json(done);
        } else {
            output().contract("withdrawal: account=" + done.account() + " amount=" + done.amount() + " balance="
                    + done.after() + " record=" + Objects.toString(done.record(), "none"));
        }
        return ExitCode.OK;
    }
}
