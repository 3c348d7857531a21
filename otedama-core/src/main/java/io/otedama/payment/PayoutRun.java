package io.otedama.payment;

import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.ErrorHandler;
import io.otedama.error.PoolException;
import io.otedama.internal.Threads;
import io.otedama.pipeline.BooksGate;
import io.otedama.pipeline.SharePipeline;
import io.otedama.spi.ChainView;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.PoolClock;
import io.otedama.spi.PoolComponent;
import io.otedama.spi.Wallet;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Pays miners for as long as the pool runs. One thread of its own talks to the wallet, in rounds: first it finds out what
 * became of every payment under way; only when none is in doubt, and a run is due, it makes new ones.
 *
 * <pre>
 *   due (schedule, {@link #runNow}) ──> approved? ──> held? ──> plan ──> batches ──> IDLE
 *                                         │ no          │ yes                │ something fails
 *                                 AWAITING_APPROVAL    HELD            RETRYING with the next check
 * </pre>
 *
 * <p>A hold by the operator lasts until {@link #release} or the end of the process; one by a conflict until the payment
 * confirms after all or is cancelled. Every public method: any thread.
 */
public final class PayoutRun implements PoolComponent {
    /** Requests that may wait for the thread; one more is refused. */
    public static final int MAX_WAITING = 16;

    static final String NAME = "payments";

    private static final long CLOSE_WAIT_MS = 5_000;

    private final PaymentContext context;
    private final PaymentSettlement settlement;
    private final OperatorDecisions decisions;
    private final PayoutRounds rounds;
    private final ErrorHandler errors;
    private final BlockingQueue<Request> waiting = new ArrayBlockingQueue<>(MAX_WAITING);
    private final Thread thread;
    private volatile boolean closed;
    private CompletableFuture<Long> spendable = CompletableFuture.completedFuture(0L); // guarded by this

    /**
     * @param wallet closed together with this when it can be closed
     */
    public PayoutRun(
            SharePipeline pipeline,
            Wallet wallet,
            PaymentPolicy policy,
            Network network,
            PoolClock clock,
            ErrorHandler errors) {
        this(pipeline, wallet, null, policy, network, clock, errors);
    }

    /**
     * @param books of the chain that the wallet pays on
     * @param wallet closed together with this when it can be closed
     */
    public PayoutRun(
            BooksGate books,
            Wallet wallet,
            PaymentPolicy policy,
            Network network,
            PoolClock clock,
            ErrorHandler errors) {
        this(books, wallet, null, policy, network, clock, errors);
    }

    /**
     * @param books of the chain that the wallet pays on
     * @param wallet closed together with this when it can be closed
     * @param chain that the pool mines: only there a payment is final. Null: the wallet alone is believed
     */
    public PayoutRun(
            BooksGate books,
            Wallet wallet,
            @Nullable ChainView chain,
            PaymentPolicy policy,
            Network network,
            PoolClock clock,
            ErrorHandler errors) {
        this(
                new PaymentContext(
                        wallet, chain, new PaymentLedger(books, network, clock, PaymentLedger.WAIT_MS), policy),
                errors);
    }

    PayoutRun(PaymentContext context, ErrorHandler errors) {
        this.context = context;
        this.errors = errors;
        BroadcastCheck broadcasts = new BroadcastCheck(context);
        this.settlement = new PaymentSettlement(context, broadcasts);
        this.decisions = new OperatorDecisions(context, broadcasts, settlement);
        this.rounds = new PayoutRounds(context, broadcasts, settlement, errors);
        this.thread = Threads.named("otedama-payments").newThread(this::work);
    }

    @Override
    public String name() {
        return NAME;
    }

    /** Looks at open payments at once. */
    @Override
    public void start() {
        thread.start();
    }

    private void work() {
        round();
        while (!closed) {
            try {
                Request request = waiting.poll(
                        TimeUnit.MILLISECONDS.convert(context.policy().checkInterval()), TimeUnit.MILLISECONDS);
                if (request == null) {
                    round();
                } else {
                    request.run();
                }
            } catch (InterruptedException e) {
                return; // only close() interrupts
            }
        }
    }

    /** One look at everything. The thread only. */
    void round() {
        rounds.round();
    }

    /** Whom a run would pay now, at the balances of this moment. Waits for the books, asks no wallet. */
    public PayoutPlan plan() {
        return rounds.plan();
    }

    /** Whom the last run has paid, as far as it came; nobody before the first one. */
    public PayoutPlan lastMade() {
        return rounds.lastMade();
    }

    /** Asks nobody. */
    public PayoutStatus.Next next() {
        return rounds.next();
    }

    /**
     * Asks the wallet what it could spend now, in base units. All that ask while it has not answered get the same answer.
     *
     * @return fails as {@link #runNow}, and when the wallet does
     */
    public synchronized CompletableFuture<Long> spendable() {
        if (spendable.isDone()) {
            AtomicLong units = new AtomicLong();
            // no payment round: a metric asks this, and reading a metric must not start anything
            spendable = request(() -> {
                        units.set(context.wallet().spendable());
                        return status();
                    })
                    .thenApply(status -> units.get());
        }
        return spendable.copy();
    }

    /** As of the last round. */
    public PayoutStatus status() {
        return rounds.status();
    }

    /**
     * Makes a run due at once; one that needs approval still waits for it.
     *
     * @return how payments are after the round; fails when there are too many requests or this is closed
     */
    public CompletableFuture<PayoutStatus> runNow() {
        return order(() -> rounds.makeDue());
    }

    /**
     * Looks after open payments and whatever is due, so that the status is of now.
     *
     * @return as of {@link #runNow}
     */
    public CompletableFuture<PayoutStatus> refresh() {
        return order(() -> {});
    }

    /**
     * Lets the next run pay what is owed at its time, and makes it due at once.
     *
     * @return as of {@link #runNow}
     */
    public CompletableFuture<PayoutStatus> approve() {
        return order(() -> rounds.approve());
    }

    /**
     * No new payments until {@link #release}; those under way are followed on.
     *
     * @param reason shown in status and health
     */
    public void hold(String reason) {
        rounds.hold(reason.isBlank() ? "held by the operator" : "held by the operator: " + reason);
    }

    /** Ends the operator's hold. */
    public void release() {
        rounds.hold("");
    }

    /**
     * Makes a dearer version of a payment that waits for a block: the same payees, the same coins, so only one of the two can
     * confirm. The pool bears the difference.
     *
     * @return fails when that is not possible, with the reason; then the payment goes on as it was
     */
    public CompletableFuture<PayoutStatus> raise(long paymentId) {
        return order(() -> settlement.raise(paymentId));
    }

    /**
     * Gives up a payment whose coins somebody else spent; its payees are owed their amounts again.
     *
     * @return fails when one of its transactions may still confirm, or what spent its coins pays one of its payees and is not booked
     */
    public CompletableFuture<PayoutStatus> cancel(long paymentId) {
        return order(() -> decisions.cancel(paymentId));
    }

    /**
     * Counts transactions of the wallet that the journal does not know as payments: their payees are owed that much less. After a
     * data directory was restored from a copy, these are the payments that the copy has forgotten. Of one that was booked by hand for more
     * than the chain has, the payees are owed the difference again.
     *
     * @param transactions empty: all that hold payments at the moment
     * @return fails when one does not wait for this, or cannot be booked yet
     */
    public CompletableFuture<PayoutStatus> bookSends(List<Hash256> transactions) {
        return explain(() -> decisions.book(List.copyOf(transactions)));
    }

    /**
     * Says that transactions of the wallet were no payments of this pool; their payees are owed what they were. One that was booked by hand stays as
     * it was booked.
     *
     * @param transactions empty: all that hold payments at the moment
     * @param reason for whoever reads the journal later
     * @return fails when one does not wait for this, or all are meant and only lost blocks wait
     */
    public CompletableFuture<PayoutStatus> ignoreSends(List<Hash256> transactions, String reason) {
        return explain(() -> decisions.ignore(List.copyOf(transactions), reason));
    }

    private CompletableFuture<PayoutStatus> explain(IntSupplier decision) {
        return request(() -> {
            int count = decision.getAsInt();
            round();
            return status().afterExplaining(count);
        });
    }

    private CompletableFuture<PayoutStatus> order(Runnable task) {
        return request(() -> {
            task.run();
            round();
            return status();
        });
    }

    /** Fails when too many wait, or this is closed. */
    private CompletableFuture<PayoutStatus> request(Supplier<PayoutStatus> task) {
        Request request = new Request(task, new CompletableFuture<>());
        if (closed || !waiting.offer(request) || (closed && waiting.remove(request))) {
            request.refuse();
        }
        return request.answer;
    }

    @Override
    public ComponentHealth health() {
        ComponentHealth its = context.wallet().health();
        boolean isExplained =
                its.status() == ComponentHealth.Status.UP || !its.cause().isEmpty();
        return rounds.health(NAME).with(isExplained ? its : Obstacle.WALLET_AWAY.explain(its));
    }

    /** What is under way is finished by the next start. */
    @Override
    public void close() {
        closed = true;
        rounds.close();

        thread.interrupt();
        closeWallet(); // breaks a call under way
        Threads.join(thread, CLOSE_WAIT_MS);
        for (Request left = waiting.poll(); left != null; left = waiting.poll()) {
            left.refuse();
        }
    }

    private void closeWallet() {
        if (context.wallet() instanceof AutoCloseable closeable) {
            try {
                closeable.close();
            } catch (Exception e) {
                errors.onError(NAME, e, false);
            }
        }
    }

    /** What somebody asks the payments' thread to do. */
    private record Request(Supplier<PayoutStatus> task, CompletableFuture<PayoutStatus> answer) {
        void run() {
            try {
                answer.complete(task.get());
            } catch (RuntimeException | Error e) {
                answer.completeExceptionally(e);
            }
        }

        void refuse() {
            answer.completeExceptionally(new PoolException("payments are closed or have too many requests already"));
        }
    }
}
