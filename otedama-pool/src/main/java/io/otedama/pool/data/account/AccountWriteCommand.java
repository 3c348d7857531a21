package io.otedama.pool.data.account;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.otedama.chain.Network;
import io.otedama.operator.AccountOutcome;
import io.otedama.operator.PutAccountsAction;
import io.otedama.spi.PoolClock;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The base of the commands that store an account's settings, and print the account as it is afterwards. */
abstract class AccountWriteCommand extends AccountActionCommand<PutAccountsAction.Report> {
    @Parameters(paramLabel = "NAME", description = "The account's name, or an address.")
    protected String name = "";

    @Mixin
    protected final AccountOptions options = new AccountOptions();

    AccountWriteCommand() {
        super(PutAccountsAction.Report.class);
    }

    @Override
    protected final void print(PutAccountsAction.Report report, Network chain) {
        AccountOutcome result = report.accounts().get(0);
        long now = PoolClock.system().epochMillis();
        if (isJson()) {
            output().json(new Stored(AccountJson.of(result.account(), now), result.isChanged()));
            return;
        }
        output().table(AccountText.table(result.account(), now));
        if (!result.isChanged()) {
            output().note("the account already has these settings");
        } else if (isDryRun()) {
            output().note("dry run: nothing was changed");
        }
    }

    private record Stored(@JsonUnwrapped AccountJson account, boolean changed) {}
}
