package io.otedama.operator;

import io.otedama.account.RegisteredAccount;
import io.otedama.accounting.Customers;
import io.otedama.accounting.FeeChange;
import io.otedama.internal.Log;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Reports the {@link FeeChange} of planned accounts, for each coin in which they have unsettled work. */
final class FeeWarnings {
    private static final Log LOG = Log.of(FeeWarnings.class);

    private FeeWarnings() {}

    /** Returns sentences without a full stop. Call it before the accounts are written. */
    static List<String> of(CoinLedger ledger, List<AccountOutcome> planned) {
        return of(ledger, planned.stream().filter(AccountOutcome::isChanged).map(AccountOutcome::account));
    }

    static List<String> of(CoinLedger ledger, Stream<RegisteredAccount> planned) {
        Customers customers = ledger.customers();
        List<RegisteredAccount> changed =
                planned.filter(account -> hasAnotherFee(account, customers)).toList();
        if (changed.isEmpty()) {
            return List.of();
        }
        return ledger.accountScope().coins().stream()
                .flatMap(coin -> coin
                        .gate()
                        .ask(accounting -> FeeChange.ofAccounts(accounting, changed))
                        .flatMap(change -> change.describe(coin.chain()))
                        .stream())
                .map(effect -> effect + ". " + FeeChange.REMEDY)
                .toList();
    }

    private static boolean hasAnotherFee(RegisteredAccount account, Customers customers) {
        RegisteredAccount stored = customers.find(account.name());
        return !Objects.equals(
                account.settings().feeBasisPoints(),
                stored == null ? null : stored.settings().feeBasisPoints());
    }

    /** Only the log reaches the operator if an application or a sign-up service changes the fee. */
    static void log(CoinLedger ledger, List<String> warnings) {
        if (ledger.isRunning()) {
            warnings.forEach(warning -> LOG.info("{}", warning));
        }
    }
}
