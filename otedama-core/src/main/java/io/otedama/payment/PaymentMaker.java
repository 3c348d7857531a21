package io.otedama.payment;

import io.otedama.chain.Amount;
import io.otedama.error.PaymentRefusedException;
import io.otedama.error.PaymentTooDearException;
import io.otedama.error.PoolException;
import io.otedama.error.WalletException;
import io.otedama.error.WalletException.Reason;
import io.otedama.internal.Threads;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.payment.ObstacleException.PaymentsWaitException;
import io.otedama.payment.PaymentLedger.Kept;
import io.otedama.payment.PayoutPlan.Batch;
import io.otedama.payment.ReservedCoins.Reservation;
import io.otedama.spi.BroadcastResult;
import io.otedama.spi.PaymentIntentRecord;
import io.otedama.spi.PaymentIntentRecord.Output;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.PaymentStatusRecord.Status;
import io.otedama.spi.PreparedTransaction;
import io.otedama.spi.RecordView;
import io.otedama.spi.TransactionPlan;
import io.otedama.spi.TxOutPoint;
import io.otedama.spi.Wallet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes new payments, one transaction per batch, each durable before it is sent. The run's thread, and only while no open
 * payment is in doubt.
 */
final class PaymentMaker {
    /** Payments that may be open at once: the books hold the transactions of all of them. */
    static final int MAX_OPEN = 64;

    /** After nobody at all could be paid, no culprit is searched among them for so long; the run as a whole is tried on. */
    static final Duration SEARCH_REST = Duration.ofMinutes(10);

    /** How long the coins that a payment gives back are waited for before a part is paid. */
    static final Duration CHANGE_WAIT = Duration.ofHours(1);

    private final PaymentContext context;
    private final Wallet wallet;
    private final PaymentLedger ledger;
    private final BroadcastCheck broadcasts;
    private final OtherPayers others = new OtherPayers();

    private boolean isSearchAtRest;
    private long nextSearchNs;

    /** Accounts of a search that found nobody to pay. */
    private Set<Integer> inVain = Set.of();

    PaymentMaker(PaymentContext context, BroadcastCheck broadcasts) {
        this.context = context;
        this.wallet = context.wallet();
        this.ledger = context.ledger();
        this.broadcasts = broadcasts;
    }

    /**
     * Pays batch by batch. Whom the node refuses is searched for and left out; what the wallet does not cover waits.
     *
     * @param search the batches of the run; says afterwards what was made of them, also after an exception
     * @throws PoolException when wallet or journal fail, or not everybody could be paid: says who is not. What was begun is
     *     finished by the settlement
     */
    void pay(BatchSearch search) {
        Set<Integer> payees = search.accounts();
        isSearchAtRest = context.clock().nanoTime() - nextSearchNs < 0 && inVain.containsAll(payees);
        try {
            while (search.hasNext()) {
                payNext(search, search.next());
            }
        } finally {
            if (!search.made().isEmpty()) { // so it is not the wallet that refuses everything
                search.refused().forEach((payee, why) -> ledger.payeeRefused(payee.account(), why));
            }
        }
        if (!search.deferred().isEmpty()) {
            throw new ObstacleException(
                    Obstacle.TOO_DEAR,
                    "the payout to " + search.deferred().size() + " account(s) is waiting: "
                            + search.deferred().values().iterator().next());
        }
        if (search.made().isEmpty() && !search.refused().isEmpty()) {
            nextSearchNs = context.clock().nanoTime() + SEARCH_REST.toNanos();
            inVain = payees;
            throw new ObstacleException(
                    Obstacle.WALLET_REFUSES,
                    search.refused().values().iterator().next());
        }
        inVain = Set.of();
        if (search.uncovered() > 0) {
            throw new ObstacleException(
                    Obstacle.WALLET_EMPTY,
                    "the wallet covers a part only: " + search.uncovered()
                            + " payees wait until it has more, those with the greatest amounts");
        }
    }

    private void payNext(BatchSearch search, Batch batch) {
        List<Payment> open = ledger.open();
        if (open.size() >= MAX_OPEN) {
            throw new ObstacleException(
                    Obstacle.UNCONFIRMED,
                    open.size() + " payments wait for the chain; more are made when some are final");
        }
        for (int times = 1; !payAlone(search, batch, open); times++) {
            others.rest(times);
        }
    }

    /** False when another payer came between: the coins are given back then. */
    private boolean payAlone(BatchSearch search, Batch batch, List<Payment> open) {
        others.awaitEnd();
        PreparedTransaction transaction = prepare(search, batch, open);
        if (transaction == null) {
            return true;
        }
        try (Reservation coins = broadcasts.coins().of(transaction, open)) {
            if (others.arePaying()) {
                return false;
            }
            if (isTooLarge(transaction) && batch.payees().size() > 1) {
                search.split(batch);
            } else {
                pay(batch, transaction, coins);
                search.made(batch);
            }
            return true;
        }
    }

    /** Null when it cannot be paid as it is: the search goes on with parts of it. */
    private @Nullable PreparedTransaction prepare(BatchSearch search, Batch batch, List<Payment> open) {
        try {
            return wallet.prepare(plan(batch), broadcasts.cancelledInputs().get());
        } catch (PaymentTooDearException e) {
            search.defer(batch, String.valueOf(e.getMessage()));
        } catch (PaymentRefusedException e) {
            if (isSearchAtRest || !search.refuse(batch, e)) {
                throw e;
            }
        } catch (WalletException e) {
            if (e.reason() == Reason.INSUFFICIENT_FUNDS && isChangeUnderWay(open)) {
                throw new PaymentsWaitException(
                        Obstacle.WALLET_BUSY,
                        "the wallet has too little until what the last payment gives back is in a"
                                + " block: payments go on then");
            }
            if (e.reason() != Reason.INSUFFICIENT_FUNDS || !search.cover(batch, wallet.spendable())) {
                throw e;
            }
        }
        return null;
    }

    /** What a young payment gives back is there again with its first block: better to wait than to make many small ones. */
    private boolean isChangeUnderWay(List<Payment> open) {
        long youngest = context.clock().epochMillis() - CHANGE_WAIT.toMillis();
        return open.stream().anyMatch(p -> p.sinceMillis() > youngest);
    }

    private TransactionPlan plan(Batch batch) {
        List<PaymentOutput> outputs =
                batch.payees().stream().map(PayoutPlan.Payee::output).toList();
        return context.policy().plan(outputs, context.policy().feePayer());
    }

    private static boolean isTooLarge(PreparedTransaction t) {
        return t.weight() > PaymentPlanner.MAX_WEIGHT || recordBytes(t) > RecordView.MAX_BYTES;
    }

    static int recordBytes(PreparedTransaction t) {
        return PaymentIntentRecord.bytes(t.inputs().size(), t.outputs().size(), t.raw().length);
    }

    private void pay(Batch batch, PreparedTransaction transaction, Reservation coins) {
        check(batch, transaction, coins);
        long id = ledger.lastPaymentId() + 1;
        if (!ledger.stillOwes(batch)) {
            throw new PoolException("balances changed while a payment was prepared; it is planned again");
        }
        // asked now that the coins are locked: whoever paid before has sent its transaction
        BroadcastCheck.Pass pass = broadcasts.open();
        Kept kept = coins.publish(intent(id, batch, transaction));
        if (kept == Kept.UNKNOWN) {
            throw new ObstacleException(
                    Obstacle.JOURNAL,
                    "the journal did not say whether it has payment " + id + "; its coins stay locked");
        }
        if (kept == Kept.REFUSED) {
            throw new ObstacleException(
                    Obstacle.JOURNAL, "the journal does not take payment " + id + "; nothing was sent");
        }
        broadcasts.cancelledInputs().spent(transaction.inputs());
        BroadcastResult result = pass.send(transaction.raw(), transaction.txid());
        if (!result.isSuccess()) {
            throw new ObstacleException(
                    Obstacle.UNCONFIRMED,
                    "payment " + id + ", transaction " + transaction.txid() + ": " + result.outcome() + ", "
                            + result.reason());
        }
        ledger.mark(id, Status.BROADCAST, 0, transaction.txid());
        ledger.log(transaction.txid()).log(
                "payment {} sends {} to {} accounts",
                id,
                Amount.toCoins(sent(transaction)),
                batch.payees().size());
    }

    private static long sent(PreparedTransaction transaction) {
        return transaction.outputs().stream().mapToLong(PaymentOutput::amount).sum();
    }

    /**
     * The wallet is asked to pay exactly this; that it does is looked at before it can cost anything.
     *
     * @param own its coins that no payment under way spends: all, unless the wallet lost its locks after the settlement
     */
    private void check(Batch batch, PreparedTransaction t, Reservation own) {
        if (own.size() < t.inputs().size()) {
            throw new PoolException(
                    "the wallet forgot its locks and chose coins of a payment under way; they are locked again");
        }
        List<PaymentOutput> planned = plan(batch).outputs();
        boolean same = t.outputs().size() == planned.size()
                && t.fee() <= context.policy().maxFee();
        for (int i = 0; same && i < planned.size(); i++) {
            PaymentOutput made = t.outputs().get(i);
            PaymentOutput owed = planned.get(i);
            same = Arrays.equals(made.script(), owed.script()) && made.amount() <= owed.amount();
        }
        if (!same || isTooLarge(t)) {
            throw new PoolException("the wallet made " + t + ", which is not what was planned or is too large");
        }
    }

    private PaymentIntentRecord intent(long id, Batch batch, PreparedTransaction t) {
        List<Output> outputs = new ArrayList<>();
        for (int i = 0; i < batch.payees().size(); i++) {
            PayoutPlan.Payee payee = batch.payees().get(i);
            outputs.add(new Output(
                    payee.account(), payee.output().amount(), t.outputs().get(i).amount()));
        }
        return ledger.intent(id, t, outputs);
    }

    /**
     * Lets one payer at a time pay out of a wallet that several use, such as a pool and a copy of its directory.
     *
     * <p>Each payer locks the coins of its payment, and only then looks for coins that others have locked. So of two at least one sees the
     * other; it gives its coins back and tries again. By then the wallet knows what the other one has sent.
     *
     * <p>Coins that stay locked for longer than a payment takes belong to nobody who pays: an operator keeps them, or a program was killed.
     */
    private final class OtherPayers {
        /** For so long a locked coin may be about to be spent. */
        static final Duration PATIENCE = Duration.ofSeconds(20);

        private static final Logger LOG = LoggerFactory.getLogger(PaymentMaker.class);
        private static final Duration LONGEST_WAIT = Duration.ofMinutes(1);
        private static final int SHORT_REST_MS = 50;
        private static final int LONG_REST_MS = 300;
        private static final int MAX_DOUBLINGS = 6;

        private final Map<TxOutPoint, Long> seenNs = new HashMap<>();

        /** Whether somebody else may be about to send a payment. */
        boolean arePaying() {
            Set<TxOutPoint> locked = wallet.lockedByOthers();
            long now = context.clock().nanoTime();
            seenNs.keySet().retainAll(locked);
            locked.forEach(coin -> seenNs.putIfAbsent(coin, now));
            return seenNs.values().stream().anyMatch(since -> now - since < PATIENCE.toNanos());
        }

        /**
         * Waits until nobody else pays.
         *
         * @throws PaymentsWaitException when they do not come to an end
         */
        void awaitEnd() {
            long begin = context.clock().nanoTime();
            if (arePaying()) {
                LOG.info("another program has locked coins of the wallet and may pay at the moment: waiting for it");
            }
            while (arePaying()) {
                if (context.clock().nanoTime() - begin > LONGEST_WAIT.toNanos()) {
                    throw new PaymentsWaitException(
                            Obstacle.WALLET_BUSY,
                            "another program pays out of this wallet at the moment: payments wait until it is done");
                }
                rest(0);
            }
        }

        /**
         * For a while that is another one for each payer. Where a payment takes long to make, two would meet again and again after short ones.
         *
         * @param times that this payer has given its coins back
         */
        void rest(int times) {
            int longest = LONG_REST_MS << Math.min(times, MAX_DOUBLINGS);
            if (!Threads.sleep(ThreadLocalRandom.current().nextInt(SHORT_REST_MS, longest))) {
                throw new PoolException("interrupted while another program paid out of the wallet");
            }
        }
    }
}
