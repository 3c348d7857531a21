package io.otedama.payment.repair;

import io.otedama.chain.Hash256;
import io.otedama.ledger.BlockBook;
import io.otedama.payment.context.Obstacle;
import io.otedama.payment.context.ObstacleException.PaymentsHeldException;
import io.otedama.payment.context.PaymentContext;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.spi.WalletReceipt;
import io.otedama.spi.WalletSend;
import java.util.List;
import java.util.Optional;

/**
 * Compares the journal with the wallet and the chain, and holds payouts unless
 *
 * <ul>
 *   <li>the wallet is synced and on the same branch as the pool;
 *   <li>no block or upstream payment that miners were credited for has been lost;
 *   <li>the wallet has every confirmed payment of the journal, and the journal every payment of the wallet.
 * </ul>
 *
 * <p>It owns the classes that find each kind of difference, which {@link OperatorDecisions} resolves. Confined to the
 * payment thread.
 */
public final class WalletComparison {
    private final PaymentContext context;
    private final FeePayer feePayer;
    private final SendsNotInJournal sends;
    private final PaymentsNotInWallet paymentsNotInWallet;
    private final BlocksNotInChain blocksNotInChain;
    private final ReceiptsNotInChain receiptsNotInChain;
    private final CancelledPaymentGuard cancelledPayments;
    private final ConfirmedPaymentCheck confirmedPayments;

    /** The amounts are those of the payout policy, in base units. */
    public WalletComparison(PaymentContext context, FeePayer feePayer, long maxFee, long coldStorage) {
        this.context = context;
        this.feePayer = feePayer;
        this.cancelledPayments = new CancelledPaymentGuard(context);
        this.sends = new SendsNotInJournal(context, cancelledPayments, maxFee, coldStorage);
        this.paymentsNotInWallet = new PaymentsNotInWallet(context);
        this.blocksNotInChain = new BlocksNotInChain(context);
        this.receiptsNotInChain = new ReceiptsNotInChain(context);
        this.confirmedPayments = new ConfirmedPaymentCheck(context);
    }

    FeePayer feePayer() {
        return feePayer;
    }

    public SendsNotInJournal sends() {
        return sends;
    }

    PaymentsNotInWallet paymentsNotInWallet() {
        return paymentsNotInWallet;
    }

    BlocksNotInChain blocksNotInChain() {
        return blocksNotInChain;
    }

    ReceiptsNotInChain receiptsNotInChain() {
        return receiptsNotInChain;
    }

    public CancelledPaymentGuard cancelledPayments() {
        return cancelledPayments;
    }

    public ConfirmedPaymentCheck confirmedPayments() {
        return confirmedPayments;
    }

    /**
     * Runs the comparison. Makes no wallet call for a new ledger without miners.
     *
     * @throws PaymentsHeldException if the operator must decide something first
     * @throws io.otedama.payment.context.ObstacleException.PaymentsWaitException if the wallet is behind its chain
     */
    public void check() {
        check(true);
    }

    /** Like {@link #check()}, at startup and before a run selects its UTXOs. */
    public void checkBeforeRun() {
        check();
        if (context.ledger().hasMiners()) {
            sends.classifyUnlisted();
        }
    }

    /**
     * Like {@link #check()}, for a payment that is in the journal already. Lost blocks do not hold it, because they cannot
     * be reversed until it is final.
     */
    public void checkForPending() {
        check(false);
    }

    private void check(boolean isForNewPayment) {
        if (!context.ledger().hasMiners() && !context.ledger().restore().isUnreconciled()) {
            sends.skipComparison();

            return;
        }
        context.otherBranch().ifPresent(block -> {
            throw new PaymentsHeldException(
                    Obstacle.OTHER_BRANCH, "payouts are on hold: " + PaymentContext.explainOtherBranch(block));
        });
        context.requireWalletSynced();
        List<BlockBook.Entry> blocks = isForNewPayment ? blocksNotInChain.find() : List.of();
        if (!blocks.isEmpty()) {
            throw new PaymentsHeldException(Obstacle.LOST_BLOCKS, blocksNotInChain.explain(blocks));
        }
        List<WalletReceipt> receipts = receiptsNotInChain.find();
        if (!receipts.isEmpty()) {
            throw new PaymentsHeldException(Obstacle.LOST_RECEIPTS, receiptsNotInChain.explain(receipts));
        }
        List<WalletSend> unknown = sends.review();
        List<Hash256> missing = paymentsNotInWallet.find(sends.listed());
        if (!missing.isEmpty()) {
            throw new PaymentsHeldException(Obstacle.MISSING_PAYMENTS, paymentsNotInWallet.explain(missing));
        }
        if (!unknown.isEmpty()) {
            throw sends.explain(unknown, feePayer);
        }
        Optional<String> sheet = context.ledger()
                .query(accounting -> accounting.reconciliations().whyBalancesWait())
                .map(hold -> hold.apply(context.ledger().network()));
        if (isForNewPayment && sheet.isPresent()) {
            throw new PaymentsHeldException(Obstacle.SHEET_OPEN, "payouts are " + sheet.get());
        }
        context.ledger().markReconciled();
    }
}
