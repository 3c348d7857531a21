package io.otedama.operator;

import io.otedama.accounting.BookedServer;
import io.otedama.chain.Network;
import io.otedama.error.PoolException;
import io.otedama.operation.Operation;
import io.otedama.spi.RegionNoteRecord;
import io.otedama.spi.RegionNoteRecord.Span;
import java.util.List;
import java.util.Locale;

/**
 * Gives up the shares that a regional server has lost, so that its later ones are booked and health stops reporting the
 * loss. It also ends the reports of a restore and of blocks that are not credited, and credits the blocks that no node
 * can verify. Rewards that were recovered before it no longer wait for that server. Run it on the primary coin's ledger.
 */
public record AcceptRegionLossAction(String server) implements OperatorAction<AcceptRegionLossAction.Report> {

    public AcceptRegionLossAction {
        server = server.strip().toLowerCase(Locale.ROOT);
    }

    /**
     * The period whose shares are given up, in epoch milliseconds. Both ends are 0 if none are known to be missing, and
     * the start is 0 if nothing of the server was booked before.
     */
    public record Report(String server, long fromMillis, long untilMillis) {}

    @Override
    public Operation operation() {
        return Operation.REGIONS_ACCEPT_LOSS;
    }

    @Override
    public String describeArguments(Network chain) {
        return "server=" + server;
    }

    @Override
    public Report preview(CoinLedger ledger) {
        return ledger.gate().ask(accounting -> {
            List<String> known = accounting.regions().serverNames();
            if (!known.contains(server)) {
                throw new PoolException("the ledger has no regional server '" + server + "'. "
                        + (known.isEmpty() ? "Run this on the main pool" : "Use one of " + String.join(", ", known)));
            }
            BookedServer booked = accounting.regions().server(server);
            Span missing =
                    booked.gap().or(booked::replaced).or(booked::repriced).orElse(Span.NONE);
            return new Report(server, missing.fromMillis(), missing.untilMillis());
        });
    }

    @Override
    public Report apply(CoinLedger ledger) {
        Report report = preview(ledger);
        for (AccountScope.Coin coin : ledger.accountScope().coins()) {
            coin.gate()
                    .write(RegionNoteRecord.of(
                            ledger.clock().epochMillis(), RegionNoteRecord.Kind.LOSS_ACCEPTED, server, Span.NONE));
        }
        return report;
    }
}
