package io.otedama.coin;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.SafetyHold;
import io.otedama.funds.FundsAudit;
import io.otedama.internal.Log;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.payment.PayoutHolds;
import io.otedama.spi.FundsRecord;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Holds the payouts of a restored ledger that is older than its pool's wallet. Coinbases paid balances until the wallet was added,
 * and only shares afterwards. The chain does not show which an output was, so a search could only guess.
 */
final class AddedWallet {
    private static final Log LOG = Log.of(AddedWallet.class);

    private AddedWallet() {}

    /** Call it for a pool that pays in its coinbases, before the first funds check notes the wallet. Blocks on the ledger. */
    static void holdIfNew(CoinContext context, PayoutHolds holds) {
        List<String> owed = context.gate()
                .ask(accounting -> FundsAudit.hasSeenWallet(accounting) ? List.of() : owedAccounts(accounting));
        if (!owed.isEmpty()) {
            context.coin()
                    .warn(
                            LOG,
                            "The restored ledger is from a time when the pool had no wallet, so later coinbases may have paid the"
                                    + " balances of these accounts. Look at their addresses on the chain: "
                                    + String.join(", ", owed));
            holds.place(SafetyHold.COINBASES_UNCHECKED);
        }
    }

    /** Call it for a pool that pays in its coinbases and has no wallet, so that one which returns counts as new. */
    static void forgetRemoved(CoinContext context) {
        if (context.gate().ask(FundsAudit::hasSeenWallet)) {
            context.gate().write(FundsRecord.rewardsChecked(context.clock().epochMillis(), 0));
        }
    }

    private static List<String> owedAccounts(Accounting accounting) {
        return IntStream.range(AccountTable.FIRST_MINER, accounting.accounts().size())
                .filter(accounting.accounts()::isMiner)
                .filter(account -> accounting.ledger().balance(account, Bucket.PAYABLE) > 0
                        || accounting.ledger().balance(account, Bucket.IMMATURE) > 0)
                .mapToObj(accounting.accounts()::name)
                .toList();
    }
}
