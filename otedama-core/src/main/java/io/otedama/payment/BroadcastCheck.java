package io.otedama.payment;

import io.otedama.chain.Hash256;
import io.otedama.ledger.BlockBook;
import io.otedama.payment.ObstacleException.PaymentsHeldException;
import io.otedama.payment.ObstacleException.PaymentsWaitException;
import io.otedama.spi.BroadcastResult;
import io.otedama.spi.WalletSend;
import java.time.Duration;
import java.util.List;

/**
 * The only way of a transaction to the network, be it new or sent again. It opens when the wallet is known to have paid nobody without
 * the books' knowledge. The run's thread.
 *
 * <pre>
 *   coins are locked ──> {@link #open} ──> intent, durable ──> {@link Pass#send}
 *                          wallet and pool are on one branch, the wallet has seen all of its chain, and sent nothing that is unknown;
 *                          no block that miners were credited for is lost
 * </pre>
 */
final class BroadcastCheck {
    /** How long a passed check stays valid. Other payers wait longer than this for locked UTXOs, so nothing can change meanwhile. */
    static final Duration VALID = Duration.ofSeconds(8);

    private final PaymentContext context;
    private final UnbookedTransactions sends;
    private final MissingPayments missingPayments;
    private final LostBlocks lostBlocks;
    private final ReservedCoins coins;
    private final CancelledInputs cancelledInputs;

    BroadcastCheck(PaymentContext context) {
        this.context = context;
        this.sends = new UnbookedTransactions(context);
        this.missingPayments = new MissingPayments(context);
        this.lostBlocks = new LostBlocks(context);
        this.coins = new ReservedCoins(context);
        this.cancelledInputs = new CancelledInputs(context.ledger());
    }

    UnbookedTransactions sends() {
        return sends;
    }

    MissingPayments missingPayments() {
        return missingPayments;
    }

    LostBlocks lostBlocks() {
        return lostBlocks;
    }

    ReservedCoins coins() {
        return coins;
    }

    CancelledInputs cancelledInputs() {
        return cancelledInputs;
    }

    /** Allows to send for a moment. */
    final class Pass {
        private final long sinceNs = context.clock().nanoTime();

        private Pass() {}

        /**
         * @throws PaymentsWaitException when it took too long to come here
         */
        BroadcastResult send(byte[] raw, Hash256 txid) {
            if (context.clock().nanoTime() - sinceNs > VALID.toNanos()) {
                throw new PaymentsWaitException(
                        Obstacle.WALLET_BUSY,
                        "transaction " + txid
                                + " was written down too slowly to be sent at once: it is sent after the next look at"
                                + " the wallet");
            }
            return context.wallet().broadcast(raw.clone(), txid);
        }
    }

    /**
     * For a transaction whose coins are locked.
     *
     * @throws PaymentsHeldException when somebody must decide first
     * @throws PaymentsWaitException when the wallet is behind its chain
     */
    Pass open() {
        Pass pass = new Pass();
        check();
        return pass;
    }

    /** As {@link #open}, when there is nothing to send. Asks no wallet while there are no miners. */
    void check() {
        if (context.ledger().miners().isEmpty()) {
            return;
        }
        context.otherBranch().ifPresent(block -> {
            throw new PaymentsHeldException(
                    Obstacle.OTHER_BRANCH, "nobody is paid: " + PaymentContext.explainOtherBranch(block));
        });
        context.requireWholeHistory();
        List<BlockBook.Entry> blocks = lostBlocks.find();
        if (!blocks.isEmpty()) {
            throw new PaymentsHeldException(Obstacle.LOST_BLOCKS, LostBlocks.explain(blocks));
        }
        List<WalletSend> unknown = sends.find();
        List<Hash256> missing = missingPayments.find(sends.listed());
        if (!missing.isEmpty()) {
            throw new PaymentsHeldException(Obstacle.MISSING_PAYMENTS, MissingPayments.explain(missing));
        }
        if (!unknown.isEmpty()) {
            throw new PaymentsHeldException(Obstacle.UNKNOWN_SENDS, UnbookedTransactions.explain(unknown));
        }
    }
}
