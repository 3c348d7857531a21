package io.otedama.pool.check;

import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.error.PoolException;
import io.otedama.internal.SafeClose;
import io.otedama.operation.Operation;
import io.otedama.payout.PayoutTerms;
import io.otedama.pool.input.Problems;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.pool.settings.WalletSettings;
import io.otedama.spi.Wallet;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Warns of coins that the pool cannot spend, and of a declared reserve that the wallet lacks. Blocks. */
final class BalanceCheck {
    private final Problems hints;

    BalanceCheck(Problems hints) {
        this.hints = hints;
    }

    void check(PoolSettings settings, Network chain) {
        PayoutTerms terms = settings.payout();
        checkWallet("wallet", settings.coin().wallet(), chain, terms == null ? 0 : terms.deposit());
        settings.merged().forEach(coin -> checkWallet(coin.key() + ".wallet", coin.wallet(), coin.chain(), 0));
    }

    private void checkWallet(String key, @Nullable WalletSettings settings, Network chain, long reserve) {
        if (settings == null) {
            return;
        }
        LongFunction<String> coins =
                amount -> CoinUnit.of(chain).format(amount, chain.rules().ticker());
        Wallet wallet = settings.open(null, chain);
        try {
            wallet.unspendable()
                    .forEach((reason, amount) -> hints.add(
                            key, coins.apply(amount) + " is " + reason, "The pool cannot pay miners with those coins"));
            long lacking = reserve == 0
                    ? 0
                    : reserve - wallet.funds() - settings.policy().coldStorage();
            if (lacking > 0) {
                hints.add(
                        key,
                        "lacks " + coins.apply(lacking) + " of the " + coins.apply(reserve) + " that reserve= declares",
                        "Unless shares have used up that part, send it to the wallet, declare it in payments.coldStorage, or lower reserve=");
            }
        } catch (PoolException e) {
            hints.add(
                    key,
                    "its balance cannot be read: " + e.getMessage(),
                    "Run " + Operation.CHECK.command() + " again when the wallet is ready");
        } finally {
            SafeClose.close(wallet instanceof AutoCloseable closeable ? closeable : null);
        }
    }
}
