package io.otedama.pool.data.account;

import io.otedama.OfflineCoin;
import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.offline.AccountSetup;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.data.ActionCommand;
import io.otedama.pool.demo.DemoDaemon;
import io.otedama.pool.input.Problems;
import io.otedama.spi.JournalSource;
import io.otedama.spi.LedgerStore;
import picocli.CommandLine.Option;

/** The base of the commands that change accounts. An account spans all coins, so the primary coin's ledger runs them. */
abstract class AccountActionCommand<R> extends ActionCommand<R> {
    @Option(names = "--dry-run", description = "Shows the effect and changes nothing.")
    private boolean dryRun;

    AccountActionCommand(Class<R> reportType) {
        super(reportType);
    }

    @Override
    protected final int run() {
        try {
            warn();
            if (!dryRun) {
                return super.run();
            }
            // A running pool knows its settings, which this command may not have been given.
            return isInUse() && askPool(true) ? ExitCode.OK : preview();
        } catch (ConfigurationException e) {
            // Without settings the pool seems to have no wallet, so every list of payout addresses is rejected.
            boolean needsWallet =
                    e.problems().stream().anyMatch(problem -> problem.key().endsWith(".payTo"));
            if (needsWallet
                    && !isInUse()
                    && !location().hasFile()
                    && !DemoDaemon.isDemoDirectory(location().data())) {
                output().printMessage(
                                "no settings file was read. If the pool has a wallet, name its file with --config");
            }
            throw inUsersTerms(e);
        }
    }

    /** Prints what the operator must know before the action takes effect. */
    protected void warn() {}

    /** Restates the rejection of an account's fields in terms of this command's input. */
    protected ConfigurationException inUsersTerms(ConfigurationException rejection) {
        return Problems.renamed(rejection, AccountActionCommand::optionOf);
    }

    /** Translates the key of an invalid account field, such as {@code payouts.BTC.payTo[0].address}. */
    private static String optionOf(String key) {
        if (key.startsWith("payouts.") && key.endsWith(".threshold")) {
            return "--threshold";
        }
        if (key.startsWith("payouts.")) {
            return key.contains(".payTo") ? "--pay-to" : "--coin";
        }
        return switch (key) {
            case "name" -> "NAME";
            case "payTo" -> "--pay-to";
            case "fee", "schedule", "closed", "total", "url" -> "--" + key;
            default -> key;
        };
    }

    protected final boolean isDryRun() {
        return dryRun;
    }

    @Override
    protected Network ledgerChain(JournalSource journal, LedgerStore snapshots) {
        return OfflineCoin.OWN.requireNetwork(journal, snapshots);
    }

    @Override
    protected AccountSetup accountSetup(JournalSource journal, LedgerStore snapshots) {
        AccountSetup configured = location()
                .accounts(OfflineCoin.ofPool(journal, snapshots, undefinedChain -> {}).stream()
                        .flatMap(mined -> mined.network(journal, snapshots).stream())
                        .toList());
        return DemoDaemon.isDemoDirectory(location().data()) ? withDemoWallets(configured) : configured;
    }

    /** A demo has a built-in wallet for each coin, which no settings file names. */
    private static AccountSetup withDemoWallets(AccountSetup setup) {
        return new AccountSetup(
                setup.coins().stream()
                        .map(coin -> new AccountSetup.Coin(coin.chain(), true, coin.poolAddresses()))
                        .toList(),
                setup.addressDelay(),
                false,
                setup.selfService());
    }
}
