package io.otedama.operator;

import io.otedama.account.Account;
import io.otedama.account.RegisteredAccount;
import io.otedama.chain.Network;
import io.otedama.error.PoolException;
import io.otedama.operation.Operation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Changes some settings of an existing account, and keeps the others. Run it on the primary coin's ledger.
 *
 * @param version the version that the account must have; null for any
 */
public record EditAccountAction(String account, @Nullable Long version, AccountEdit edit)
        implements OperatorAction<PutAccountsAction.Report> {

    @Override
    public Operation operation() {
        return Operation.ACCOUNT_SET;
    }

    @Override
    public String describeArguments(Network chain) {
        return AccountDetails.of(account, edit);
    }

    @Override
    public PutAccountsAction.Report preview(CoinLedger ledger) {
        return replacement(ledger).preview(ledger);
    }

    @Override
    public PutAccountsAction.Report apply(CoinLedger ledger) {
        return replacement(ledger).apply(ledger);
    }

    private PutAccountsAction replacement(CoinLedger ledger) {
        String name =
                new AccountValidation(ledger.accountScope()).asAddress(account).orElse(account);
        RegisteredAccount stored = ledger.customers().find(name);
        if (stored == null) {
            throw new PoolException("there is no account '" + account + "'. Check the name, or create the account");
        }
        Account edited = edit.applyTo(stored.settings());
        return new PutAccountsAction(
                List.of(version == null ? edited : edited.withVersion(version)), false, edit.held() != null);
    }
}
