package io.otedama.pool.data;

import io.otedama.Assignment;
import io.otedama.OfflineTreasury;
import io.otedama.ReceiptStatement;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.Calls;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.data.text.ReceiptText;
import io.otedama.spi.LedgerStore;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalReader;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * The {@code ledger assign} command: divides a payment from an upstream pool among the miners of the days that the
 * operator names. It is needed when the pool could not match the payment to any mining work automatically.
 */
@Command(
        name = "assign",
        description = "Divides a payment from an upstream pool that could not be matched to any work among the"
                + " miners of the given days, and marks those days as settled (paid for). The pool must be"
                + " stopped.",
        footer = {
            "",
            "'ledger earnings' lists the payments and the unsettled days. For a running pool use"
                    + " POST /api/v1/admin/ledger/assign."
        })
public final class LedgerAssignCommand extends BookingCommand {
    @Parameters(index = "0", paramLabel = "TXID", description = "The payment's transaction id.")
    private String txid = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "ADDRESS",
            description = "The earnings account that received the payment. Needed only if the transaction pays several"
                    + " of them.")
    private @Nullable String address;

    @Mixin
    private final DayRangeOptions days = new DayRangeOptions();

    @Mixin
    private final AdditionalOption additional = new AdditionalOption();

    @Override
    protected int preview(JournalReader journal, LedgerStore snapshots, LongConsumer progress) {
        Network chain = coin.chain(journal, snapshots);
        return print(new OfflineTreasury(chain, snapshots, progress).preview(journal, assignment()), chain);
    }

    @Override
    protected int write(FileJournal journal, LedgerStore snapshots, LongConsumer progress) {
        Network chain = coin.chain(journal, snapshots);
        return print(new OfflineTreasury(chain, snapshots, progress).assign(journal, assignment()), chain);
    }

    private Assignment assignment() {
        Hash256 id = Calls.parsed(() -> Hash256.ofDisplay(txid))
                .orElseThrow(() -> new ConfigurationException(
                        "TXID", "is not a transaction id", "Give the 64 hexadecimal digits from 'ledger earnings'"));
        return Assignment.parse(id, address, days.from(), days.to(), reason()).withAdditional(additional.isSet());
    }

    private int print(ReceiptStatement done, Network chain) {
        if (isJson()) {
            output().json(done);
        } else {
            ReceiptText.print(output(), done, CoinUnit.of(chain), account -> true);
        }
        return ExitCode.OK;
    }
}
