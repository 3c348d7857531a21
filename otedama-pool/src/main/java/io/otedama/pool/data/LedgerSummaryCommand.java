package io.otedama.pool.data;

import io.otedama.Finances;
import io.otedama.OfflineCoin;
import io.otedama.OfflineLedger;
import io.otedama.OfflineTreasury;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.error.PoolException;
import io.otedama.gateway.view.FinancesView;
import io.otedama.internal.SafeClose;
import io.otedama.offline.StoredLedger;
import io.otedama.payment.WalletFunds;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.ReadingCommand;
import io.otedama.pool.console.TextTable;
import io.otedama.spi.Wallet;
import io.otedama.storage.journal.JournalReader;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The {@code ledger summary} command: the operator's view of one coin. */
@Command(
        name = "summary",
        description = "Prints fees earned, the reserve, what is owed to miners, and whether the wallet covers it.",
        footer = {
            "",
            "The wallet is the one in the settings (--config). The table is in coins; --json is in base units.",
            "",
            "Manual: docs/reference/reports.md#the-pools-finances"
        })
public final class LedgerSummaryCommand extends DataCommand implements ReadingCommand {
    @Mixin
    private final CoinOption coinOption = new CoinOption();

    @Override
    protected boolean needsBalances() {
        return true;
    }

    @Override
    protected int read(JournalReader journal) {
        OfflineCoin coin = coinOption.find(journal, snapshots());
        Network chain = coin.requireNetwork(journal, snapshots());
        Long wallet = walletFunds(coin, chain, journal);
        OfflineTreasury treasury = new OfflineTreasury(chain, snapshots(), progress(journal));
        Finances finances = treasury.finances(journal).withWallet(wallet);
        FinancesView view = FinancesView.of(chain.rules().ticker(), finances, treasury.withdrawable(journal));
        if (isJson()) {
            output().json(view);
            return ExitCode.OK;
        }
        CoinUnit unit = CoinUnit.of(chain);
        TextTable table = new TextTable("item", ">" + CoinUnit.symbolOf(view.ticker()));
        table.row("fees earned", formatAmount(unit, view.feesEarned()));
        table.row("withdrawn", formatAmount(unit, view.withdrawn()));
        table.row("fee balance", formatAmount(unit, view.fees()));
        table.row("  withdrawable", formatAmount(unit, view.withdrawable()));
        table.row("reserve", formatAmount(unit, view.reserve()));
        table.row("rounding", formatAmount(unit, view.rounding()));
        table.row("miners' immature credits", formatAmount(unit, view.immature()));
        table.row("owed to miners", formatAmount(unit, view.owed()));
        table.row("  in unconfirmed payments", formatAmount(unit, view.paying()));
        table.row("wallet funds", formatAmount(unit, view.wallet()));
        table.row("wallet after paying miners", formatAmount(unit, view.surplus()));
        table.row("unbooked coins", formatAmount(unit, wallet == null ? null : unbookedCoins(coin, chain, journal)));
        output().table(table);
        return ExitCode.OK;
    }

    /**
     * Returns the wallet's funds, or null if they are unknown. An unreachable wallet only causes a message, because the
     * ledger's figures are useful without it.
     */
    private @Nullable Long walletFunds(OfflineCoin coin, Network chain, JournalReader journal) {
        Wallet wallet = null;
        try {
            wallet = location()
                    .wallet(coin, Optional.of(chain), null, null)
                    .map(settings -> settings.open(null, chain))
                    .orElse(null);
            if (wallet == null) {
                output().note("wallet funds are unknown: name the pool's settings, with its wallet, in --config");
                return null;
            }
            OfflineLedger ledger = OfflineLedger.latest(
                    coin.journal(journal), coin.snapshots(snapshots()), progress(journal), note -> {});
            return WalletFunds.ofStoppedPool(wallet, ledger.payments());
        } catch (PoolException e) {
            output().note("wallet funds are unknown: " + e.getMessage());
            return null;
        } finally {
            SafeClose.close(wallet instanceof AutoCloseable closeable ? closeable : null);
        }
    }

    /** Returns the coins that belong to no account, or null if the wallet cannot be compared with the ledger. */
    private @Nullable Long unbookedCoins(OfflineCoin coin, Network chain, JournalReader journal) {
        try {
            return new StoredLedger(chain, snapshots(), progress(journal), note -> {})
                    .comparedWith(new ConfiguredWallet(location(), coin, chain))
                    .surplus(journal)
                    .map(surplus -> Math.max(0, surplus.unexplained()))
                    .orElse(null);
        } catch (PoolException e) {
            output().note("unbooked coins are unknown: " + e.getMessage());
            return null;
        }
    }

    private static String formatAmount(CoinUnit unit, @Nullable Long units) {
        return units == null ? "unknown" : unit.format(units);
    }
}
