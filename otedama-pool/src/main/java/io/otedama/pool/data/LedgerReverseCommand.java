package io.otedama.pool.data;

import io.otedama.OfflineCoin;
import io.otedama.Reversal;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.Calls;
import io.otedama.operator.OperatorAction;
import io.otedama.operator.ReversalAction;
import io.otedama.spi.ChainView;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code ledger reverse} command: takes back the unpaid credits of a lost block. */
@Command(
        name = "reverse",
        description = "Takes back the unpaid credits of a mature block that was lost to a reorganisation.",
        footer = {
            "",
            "The pool bears the credits that were already paid. If the block returns to the chain, the credits are restored."
                    + " Exit code 1 if the block is not LOST, or the pool's node does not confirm that.",
            "",
            "Example:",
            "  ledger reverse BLOCK --reason reorganisation --dry-run",
            "",
            "Manual: docs/runbooks/payments.md#a-lost-block"
        })
public final class LedgerReverseCommand extends BookingCommand<Reversal.Report> {
    @Parameters(index = "0", paramLabel = "BLOCK", description = "The hash of the lost block.")
    private String block = "";

    public LedgerReverseCommand() {
        super(Reversal.Report.class);
    }

    @Override
    protected OperatorAction<Reversal.Report> action(Network chain) {
        return new ReversalAction(reversal());
    }

    @Override
    @Nullable
    ChainView nodes(OfflineCoin selected, Network chain) {
        if (location().namesNodes(selected)) {
            return new ConfiguredNodes(location(), selected, chain);
        }
        output().note(
                        "no node is asked whether the block is still lost: name the pool's settings, with its nodes, in --config");
        return null;
    }

    private Reversal reversal() {
        Hash256 hash = Calls.parsed(() -> Hash256.ofDisplay(block))
                .orElseThrow(() -> new ConfigurationException(
                        "BLOCK", "'" + block + "' is not a block hash", "Use 64 hexadecimal digits"));
        return new Reversal(hash, reason());
    }

    @Override
    protected void print(Reversal.Report report, Network chain) {
        if (isJson()) {
            output().json(report);
        } else {
            output().printResult("reversal: reversed=" + report.reversed() + " alreadyPaid=" + report.alreadyPaid()
                    + " miners=" + report.miners() + " record=" + Objects.toString(report.record(), "none"));
        }
    }
}
