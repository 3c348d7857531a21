package io.otedama.coin;

import io.otedama.accounting.Accounting;
import io.otedama.chain.Address;
import io.otedama.chain.CoinUnit;
import io.otedama.health.HealthCode;
import io.otedama.internal.Plurals;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.payment.context.Remedies;
import io.otedama.payout.PayoutBook.DirectPayment;
import io.otedama.spi.ComponentHealth;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the mature balances in a pool whose application names the accounts. It leaves out registered names; of the
 * others, a wallet pays only those that are addresses. Immutable.
 *
 * @param due the balances that have reached the minimum payout, whatever their names
 * @param isPaidByCoinbase whether the payout scheme pays miners in the coinbase
 */
record NamedBalances(List<Balance> due, boolean isPaidByCoinbase) {
    static final String COMPONENT = "accounts";

    record Balance(String account, long amount) {}

    /**
     * Reads the balances. Runs on the ledger's thread, and therefore leaves the parsing of names to {@link #health}.
     */
    static NamedBalances read(Accounting accounting, long threshold) {
        List<Balance> due = new ArrayList<>();
        for (int account = AccountTable.FIRST_MINER;
                account < accounting.accounts().size();
                account++) {
            long payable = accounting.ledger().balance(account, Bucket.PAYABLE);
            if (payable >= threshold
                    && accounting.accounts().isMiner(account)
                    && !accounting
                            .customers()
                            .isRegisteredName(accounting.accounts().name(account))) {
                due.add(new Balance(accounting.accounts().name(account), payable));
            }
        }
        return new NamedBalances(due, accounting.schemes().direct() != DirectPayment.NONE);
    }

    /**
     * Returns null if every account is an address. Under a scheme that pays from balances, named accounts are always the
     * application's to settle. Under a coinbase scheme, such a balance is what a coinbase failed to pay.
     */
    @Nullable
    ComponentHealth health(MinedCoin coin) {
        List<Balance> named = due.stream()
                .filter(balance -> !Address.isValid(balance.account(), coin.chain()))
                .toList();
        if (named.isEmpty()) {
            return null;
        }
        String detail = Plurals.count(named.size(), "account has", "accounts have")
                + " a mature balance that no wallet can pay, because the name"
                + " is not an address: "
                + named.stream()
                        .limit(LedgerWarnings.MAX_SHOWN)
                        .map(balance -> balance.account() + " ("
                                + CoinUnit.of(coin.chain()).format(balance.amount()) + ")")
                        .collect(Collectors.joining(", "))
                + (named.size() > LedgerWarnings.MAX_SHOWN ? ", …" : "");
        ComponentHealth health = isPaidByCoinbase && !coin.manualPayments()
                ? ComponentHealth.degraded(COMPONENT, detail)
                        .dueTo(HealthCode.NAMED_BALANCES_UNPAID, Remedies.registerOwner(coin.chain()))
                : ComponentHealth.up(COMPONENT, detail);
        return health.with("unpayable", named.size());
    }
}
