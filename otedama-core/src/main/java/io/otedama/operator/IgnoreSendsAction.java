package io.otedama.operator;

import io.otedama.accounting.SafetyHold;
import io.otedama.activity.Details;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.ledger.BlockBook;
import io.otedama.operation.Operation;
import io.otedama.payment.PayoutHolds;
import io.otedama.payment.PayoutRun;
import io.otedama.payment.PayoutStatus;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Declares that wallet transactions were not payouts of this pool; see {@link PayoutRun#ignoreSends}. */
public record IgnoreSendsAction(List<Hash256> transactions, String reason) implements PayoutAction {

    @Override
    public Operation operation() {
        return Operation.PAYOUT_IGNORE;
    }

    @Override
    public CompletableFuture<PayoutStatus> submit(PayoutRun payouts) {
        return payouts.ignoreSends(transactions, reason);
    }

    @Override
    public String describeArguments(Network chain) {
        return new Details()
                .add("transactions", Details.list(transactions, Hash256::toString))
                .add("reason", reason)
                .toString();
    }

    /** Lost blocks also hold the payouts of a pool without a wallet, and accepting them needs none. */
    @Override
    public PayoutStatus apply(CoinLedger ledger) {
        List<BlockBook.Entry> lost = ledger.payouts() != null
                ? List.of()
                : ledger.gate().ask(SafetyHold::undecidedLosses).stream()
                        .filter(block -> transactions.contains(block.hash()))
                        .toList();
        if (lost.isEmpty() || lost.size() < transactions.size()) {
            return PayoutAction.super.apply(ledger);
        }
        lost.forEach(block -> PayoutHolds.acceptLoss(
                ledger.gate(), ledger.replay()::oldestState, ledger.chain(), ledger.clock(), block, reason));
        return ledger.gate().ask(accounting -> PayoutHolds.status(accounting, ledger.chain(), lost.size()));
    }
}
