package io.otedama.pool.data.account;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.otedama.chain.Network;
import io.otedama.error.PoolException;
import io.otedama.operator.AccountOutcome;
import io.otedama.operator.FeeChangeQuery;
import io.otedama.operator.PutAccountsAction;
import io.otedama.spi.PoolClock;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The base of the commands that store an account's settings, and print the account as it is afterwards. */
abstract class AccountWriteCommand extends AccountActionCommand<PutAccountsAction.Report> {
    @Parameters(paramLabel = "NAME", description = "The account's name, or an address.")
    protected String name = "";

    @Mixin
    protected final AccountOptions options = new AccountOptions();

    private List<String> warnings = List.of();
    private boolean isFeeEffectUnknown;

    AccountWriteCommand() {
        super(PutAccountsAction.Report.class);
    }

    @Override
    protected final void warn() {
        try {
            warnings = options.feeQuery(name)
                    .flatMap(fee -> query(fee, FeeChangeQuery.Report.class))
                    .map(FeeChangeQuery.Report::warnings)
                    .orElse(List.of());
            warnings.forEach(output()::printWarning);
        } catch (PoolException e) { // The pool runs an older version, or the action is about to report the same error.
            isFeeEffectUnknown = true;
        }
    }

    @Override
    protected final void print(PutAccountsAction.Report report, Network chain) {
        AccountOutcome result = report.accounts().get(0);
        long now = PoolClock.system().epochMillis();
        if (isFeeEffectUnknown && result.isChanged()) {
            output().printWarning(
                            "A new fee also applies to the account's unsettled work, which the pool did not report");
        }
        if (isJson()) {
            output().json(new Stored(AccountJson.of(result.account(), now), result.isChanged(), warnings));
            return;
        }
        output().table(AccountText.table(result.account(), now));
        if (!result.isChanged()) {
            output().note("the account already has these settings");
        } else if (isDryRun()) {
            output().note("dry run: nothing was changed");
        }
    }

    private record Stored(
            @JsonUnwrapped AccountJson account,
            boolean changed,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> warnings) {}
}
