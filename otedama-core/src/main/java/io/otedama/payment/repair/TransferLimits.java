package io.otedama.payment.repair;

import io.otedama.accounting.OutsideSend;
import io.otedama.chain.Hash256;
import io.otedama.internal.TransferFees;
import io.otedama.internal.TransferFees.Transfer;
import io.otedama.payment.context.PaymentContext;
import io.otedama.payment.context.PaymentLedger;
import io.otedama.spi.Wallet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Applies the {@link TransferFees} to a wallet's transactions and the ledger's earlier transfers. Confined to the payment thread. */
final class TransferLimits {
    private final Wallet wallet;
    private final PaymentLedger ledger;
    private final TransferFees fees;

    /** The recent transfers, each of which takes wallet calls. */
    private final Map<Hash256, Transfer> transfers = new HashMap<>();

    /** @param maxFee that of the payout policy, in base units */
    TransferLimits(PaymentContext context, long maxFee) {
        this.wallet = context.wallet();
        this.ledger = context.ledger();
        this.fees = new TransferFees(ledger.network().rules().fees().maxFee(), maxFee);
    }

    /** No fee is ordinary while a flood of transactions may have pushed earlier ones out of the ledger. */
    boolean hasOrdinaryFee(OutsideSend send) {
        long sinceMillis = ledger.clock().epochMillis() - TransferFees.PERIOD.toMillis();
        return ledger.query(accounting -> accounting.outsideSends().keepsAllSince(sinceMillis))
                && fees.isOrdinary(
                        read(send),
                        wallet.feeRate(TransferFees.TARGET_BLOCKS),
                        readAll(chargedSince(sinceMillis)),
                        () -> wallet.funds() + send.sent());
    }

    /** Whether the budget still has room for a removed transfer, whose part of it any later one may have used. */
    boolean mayReturn(OutsideSend removed) {
        long others = chargedSince(removed.seenMillis() - TransferFees.PERIOD.toMillis()).stream()
                .mapToLong(OutsideSend::unbooked)
                .sum();
        return fees.isWithinBudget(removed.fee() + others, wallet::funds);
    }

    /** A transfer whose fee the operator has booked is no theft, and does not count. */
    private List<OutsideSend> chargedSince(long epochMillis) {
        return ledger.query(accounting -> accounting.outsideSends().sends()).stream()
                .filter(send -> send.isTransfer() && send.unbooked() > 0 && send.seenMillis() > epochMillis)
                .toList();
    }

    private List<Transfer> readAll(List<OutsideSend> recent) {
        transfers.keySet().retainAll(recent.stream().map(OutsideSend::txid).collect(Collectors.toSet()));
        return recent.stream()
                .map(send -> transfers
                        .computeIfAbsent(send.txid(), txid -> read(send))
                        .withFee(send.unbooked()))
                .toList();
    }

    /** Another wallet's transaction may be unknown, and then has the limits of the smallest one. */
    private Transfer read(OutsideSend send) {
        return wallet.find(send.txid())
                .map(found -> new Transfer(
                        send.fee(), found.inputs().size(), found.outputs().size(), found.raw().length))
                .orElse(new Transfer(send.fee(), 0, 0, 0));
    }
}
