package io.otedama.payment;

import io.otedama.payment.context.PaymentContext;
import io.otedama.payment.repair.OperatorDecisions;
import io.otedama.payment.repair.SendsNotInJournal;
import io.otedama.payment.repair.WalletComparison;
import io.otedama.recovery.frozen.payment.Charges;
import io.otedama.spi.WalletSend;
import java.util.function.BiConsumer;

/** Connects the classes that pay with those that compare and repair, for a {@link PayoutRun} or a {@link DryRun}. */
record PayoutParts(BroadcastCheck broadcastCheck, PaymentSettlement settlement, OperatorDecisions decisions) {
    /** @param rehearse see {@link OperatorDecisions.PayoutSteps} */
    static PayoutParts of(PaymentContext context, PaymentPolicy policy, BiConsumer<WalletSend, Charges> rehearse) {
        WalletComparison comparison =
                new WalletComparison(context, policy.feePayer(), policy.maxFee(), policy.coldStorage());
        BroadcastCheck broadcastCheck = new BroadcastCheck(context, comparison);
        PaymentSettlement settlement = new PaymentSettlement(context, policy, broadcastCheck);
        OperatorDecisions.PayoutSteps steps = new OperatorDecisions.PayoutSteps(
                settlement::settle, new TransferWriter(context.ledger())::charge, rehearse);
        return new PayoutParts(broadcastCheck, settlement, new OperatorDecisions(context, comparison, steps));
    }

    SendsNotInJournal sends() {
        return broadcastCheck.comparison().sends();
    }
}
