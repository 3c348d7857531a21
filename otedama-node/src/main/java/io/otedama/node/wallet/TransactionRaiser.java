package io.otedama.node.wallet;

import io.otedama.error.PaymentRefusedException;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.PreparedTransaction;
import io.otedama.spi.TransactionPlan;
import io.otedama.spi.TxOutPoint;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes dearer versions of transactions. The daemon's own {@code bumpfee} is not used: it sends at once, before anybody could
 * write down what.
 *
 * <pre>
 *   the same coins, the same payments | less change | no change | one coin more, new change
 * </pre>
 */
final class TransactionRaiser {
    /** More than an output takes, whatever the usual kind of address. */
    private static final int OUTPUT_BYTES = 43;

    private final WalletRpc rpc;
    private final FeeRules fees;
    private final TransactionMaker maker;

    TransactionRaiser(WalletRpc rpc, TransactionMaker maker) {
        this.rpc = rpc;
        this.fees = new FeeRules(rpc);
        this.maker = maker;
    }

    PreparedTransaction raise(TransactionPlan plan, byte[] raw, long fee) {
        PaymentTransaction last = PaymentTransaction.parse(raw);
        List<PaymentOutput> change = new ArrayList<>(last.outputs());
        boolean same = plan.outputs().stream().allMatch(change::remove);
        if (!same || change.size() > 1) {
            throw new PaymentRefusedException("transaction " + last.txid() + " does not pay what is planned");
        }
        long rate = Math.max(maker.rate(plan.feeRate()), fees.relayRate());
        long step = fees.replacementStep();
        long leastChange = fees.leastOutput();
        int lastBytes = last.bytes();
        int bytes = lastBytes + (change.isEmpty() ? OUTPUT_BYTES : 0);
        long value = last.outputValue() + fee;
        CoinSelection more = null;
        List<TxOutPoint> added = List.of();
        while (true) {
            long least = Math.max(fee, fee * bytes / lastBytes) + step * bytes / 1_000 + 1;
            long wanted = Math.max(Math.max(least, fee + fee / 4), rate * bytes / 1_000);
            long dearest = Math.min(wanted, plan.maxFee());
            if (dearest < least) {
                throw new PaymentRefusedException("a dearer version would cost a fee of " + least + ", more than the "
                        + plan.maxFee() + " allowed");
            }
            long left = value - plan.total() - dearest;
            if (left >= leastChange || (left >= 0 && dearest + left <= plan.maxFee())) {
                List<PaymentOutput> rest = left < leastChange ? List.of() : List.of(change(change, left));
                List<TxOutPoint> inputs = new ArrayList<>(last.inputs());
                inputs.addAll(added);
                long paid = rest.isEmpty() ? dearest + left : dearest;
                return maker.lockAndSign(new FundedPlan(inputs, plan.outputs(), rest, paid), added);
            }
            more = more == null ? new CoinSelection(rpc.unspent()) : more;
            more.takeOne();
            added = more.inputs();
            value = last.outputValue() + fee + more.value();
            bytes += CoinSelection.INPUT_BYTES;
        }
    }

    private PaymentOutput change(List<PaymentOutput> before, long amount) {
        byte[] script = before.isEmpty() ? rpc.changeScript() : before.get(0).script();
        return new PaymentOutput(script, amount);
    }
}
