package io.otedama.operator;

import io.otedama.account.Account;
import io.otedama.account.RegisteredAccount;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the unsettled work that another fee of an account would apply to. Run it on the primary coin's ledger.
 *
 * @param feeBasisPoints null for the pool's fee
 */
public record FeeChangeQuery(String account, @Nullable Integer feeBasisPoints)
        implements OperatorAction<FeeChangeQuery.Report> {
    /** @param warnings one for each coin with such work, without a full stop */
    public record Report(List<String> warnings) {}

    @Override
    public Report preview(CoinLedger ledger) {
        Optional<String> address = new AccountValidation(ledger.accountScope()).asAddress(account);
        Account blank = Account.named(address.orElse(account));
        Account next = feeBasisPoints == null ? blank : blank.withFee(feeBasisPoints);
        return new Report(
                FeeWarnings.of(ledger, Stream.of(new RegisteredAccount(next, address.isPresent(), Map.of(), ""))));
    }

    @Override
    public Report apply(CoinLedger ledger) {
        return preview(ledger);
    }
}
