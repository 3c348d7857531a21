package io.otedama.operator;

import io.otedama.account.RegisteredAccount;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Journals that the warnings about address changes have reached all contacts, so that those changes can take effect. */
final class DeliveredWarnings {
    private DeliveredWarnings() {}

    /** @param described the versions that the warnings were about. A change that has since been replaced needs a warning of its own */
    static void record(CoinLedger ledger, List<RegisteredAccount> described) {
        AccountChanges rules = new AccountChanges(ledger, List.of());
        List<AccountOutcome> outcomes = new ArrayList<>();
        for (RegisteredAccount version : described) {
            RegisteredAccount stored = ledger.namedAccount(version.name());
            List<String> tickers = stored.unwarned().stream()
                    .filter(ticker -> isSameChange(version, stored, ticker))
                    .sorted()
                    .toList();
            if (!tickers.isEmpty()) {
                outcomes.add(rules.afterDelivery(stored, tickers));
            }
        }
        AccountChanges.write(ledger, outcomes);
    }

    private static boolean isSameChange(RegisteredAccount one, RegisteredAccount other, String ticker) {
        return Objects.equals(
                        one.addressChanges().get(ticker), other.addressChanges().get(ticker))
                && one.settings()
                        .payout(ticker)
                        .payTo()
                        .equals(other.settings().payout(ticker).payTo());
    }
}
