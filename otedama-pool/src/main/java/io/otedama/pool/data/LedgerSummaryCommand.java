package io.otedama.pool.data;

import io.otedama.Finances;
import io.otedama.OfflineCoin;
import io.otedama.OfflineTreasury;
import io.otedama.chain.Amount;
import io.otedama.chain.Network;
import io.otedama.error.PoolException;
import io.otedama.gateway.view.FinancesView;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.wallet.CoreWallet;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.ReadingCommand;
import io.otedama.pool.console.TextTable;
import io.otedama.pool.settings.PayingWallet;
import io.otedama.storage.journal.JournalReader;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The {@code ledger summary} command: the operator's view of one coin. */
@Command(
        name = "summary",
        description = "Prints fees earned, the reserve, what is owed to miners, and whether the wallet covers it.",
        footer = {
            "",
            "The wallet is the one in the settings (--config). The table is in coins; --json is in base units."
        })
public final class LedgerSummaryCommand extends DataCommand implements ReadingCommand {
    @Mixin
    private final CoinOption option = new CoinOption();

    @Override
    protected int read(JournalReader journal) {
        OfflineCoin coin = option.find(journal, snapshots());
        Network chain = coin.requireNetwork(journal, snapshots());
        Long wallet = spendable(coin, chain);
        Finances finances = new OfflineTreasury(chain, snapshots(), progress(journal)).finances(journal);
        FinancesView view = FinancesView.of(chain.rules().ticker(), finances.withWallet(wallet));
        if (isJson()) {
            output().json(view);
            return ExitCode.OK;
        }
        TextTable table = new TextTable("item", ">" + view.ticker());
        table.row("fees earned", coins(view.feesEarned()));
        table.row("withdrawn", coins(view.withdrawn()));
        table.row("fee balance", coins(view.fees()));
        table.row("reserve", coins(view.reserve()));
        table.row("rounding", coins(view.rounding()));
        table.row("miners' immature credits", coins(view.immature()));
        table.row("owed to miners", coins(view.owed()));
        table.row("  in unconfirmed payments", coins(view.paying()));
        table.row("wallet funds", coins(view.wallet()));
        table.row("wallet after paying miners", coins(view.surplus()));
        output().table(table);
        return ExitCode.OK;
    }

    /** The ledger's figures are useful without the wallet's, so a wallet that cannot be asked is only reported. */
    private @Nullable Long spendable(OfflineCoin coin, Network chain) {
        try {
            NodeEndpoint endpoint = location().wallet(coin).orElse(null);
            if (endpoint == null) {
                output().note("wallet funds are unknown: name the pool's settings, with its wallet, in --config");
                return null;
            }
            try (CoreWallet wallet = new PayingWallet(endpoint, coin.defaultPayments(chain)).open(null, chain)) {
                return wallet.spendable();
            }
        } catch (PoolException e) {
            output().note("wallet funds are unknown: " + e.getMessage());
            return null;
        }
    }

    private static String coins(@Nullable Long units) {
        return units == null ? "unknown" : Amount.toCoins(units);
    }
}
