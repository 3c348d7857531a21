package io.otedama.pool;

import io.otedama.chain.Amount;
import io.otedama.chain.SeededRandom;
import io.otedama.error.PoolException;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestTransaction;
import io.otedama.payment.PayoutPlan;
import io.otedama.payment.PayoutRun;
import io.otedama.payment.PayoutStatus;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.spi.FeeRate;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.PreparedTransaction;
import io.otedama.spi.TransactionPlan;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.spi.Wallet;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Simulates random operator actions while the pool pays: fee bumps through the pool and directly in the wallet, manual
 * payments, double-spends of pending payments, and reorganisations below payments. It also follows the instructions in
 * the pool's messages. Single-threaded.
 */
final class KillOperator {
    /** Printed once the ledger has recorded every payment again. */
    static final String RECONCILED = "explained";

    /** Printed if the pool paid while its daemon was missing blocks. */
    static final String TOO_EARLY = "paid too early";

    /** Printed before a manual payment. */
    static final String MANUAL_PAYMENT = "by hand";

    private static final long MAX_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(300);
    private static final long MAX_FEE = 1_000_000;
    private static final long DOUBLE_SPEND_FEE = 20_000;
    private static final Pattern CANCEL_HINT =
            Pattern.compile("payout cancel (\\d+)|payment (\\d+), .* then cancel the payment");

    private final PayoutRun payouts;
    private final KillTrap trap;
    private final Wallet externalWallet;
    private final LitecoinRpc rpc;
    private final RegtestChain chain;
    private final boolean mayPayManually;
    private final Random random = SeededRandom.forTest(KillOperator.class);
    private boolean isReconciled;

    /** Every later run has compared the ledger with the wallet's present transactions. */
    private long outdatedRuns;

    /**
     * @param externalWallet the same daemon's wallet, for transactions made without the pool's knowledge
     * @param rpc the RPC client of that daemon
     * @param mayPayManually whether the pool's wallet sees manual payments
     */
    KillOperator(
            PayoutRun payouts,
            KillTrap trap,
            Wallet externalWallet,
            LitecoinRpc rpc,
            RegtestChain chain,
            boolean mayPayManually) {
        this.payouts = payouts;
        this.trap = trap;
        this.externalWallet = externalWallet;
        this.rpc = rpc;
        this.chain = chain;
        this.mayPayManually = mayPayManually;
    }

    /** @param download completes when the daemon has every block */
    void workUntilKilled(CompletableFuture<Void> download) {
        while (true) {
            LockSupport.parkNanos((long) (random.nextDouble() * MAX_PAUSE_NS));
            boolean isRecorded = followInstructions(payouts);
            boolean isPaying = payouts.lastMade().payees() > 0;
            if (!download.isDone()) {
                outdatedRuns = payouts.status().completedRuns() + 1;
                if (isPaying) {
                    System.out.println(TOO_EARLY);
                }
            }
            // A run counts even if it pays nobody, which is usual under tides.
            if (!isReconciled && (isRecorded || payouts.status().completedRuns() > outdatedRuns)) {
                isReconciled = true;
                System.out.println(RECONCILED);
            }
            act(random.nextInt(18));
        }
    }

    private void act(int action) {
        try {
            switch (action) {
                case 0, 1, 2, 3, 4 -> attempt(payouts.raise(trap.newestPayment()));
                case 5, 6, 7, 8 -> bump(trap.newest());
                case 9 -> doubleSpend(trap.newest());
                case 10 -> payManually();
                case 11 -> reorganise(1 + random.nextInt(KillPoolProcess.MATURITY));
                default -> {
                    // Do nothing in the remaining cases.
                }
            }
        } catch (PoolException | LitecoinRpc.RpcFailure e) {
            // The payment is already confirmed or was already replaced.
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void reorganise(int depth) {
        if (chain.height() >= depth) {
            chain.reorg(depth);
        }
    }

    /**
     * Follows the instruction in the pool's status message, if that is possible yet.
     *
     * @return whether all payments missing from the ledger were recorded
     */
    static boolean followInstructions(PayoutRun payouts) {
        String reason = payouts.status().reason();
        if (reason.startsWith("held by the operator")) {
            payouts.release(); // The pool was killed during a manual payment.
        }
        Matcher cancelHint = CANCEL_HINT.matcher(reason);
        if (cancelHint.find()) {
            String id = cancelHint.group(1) == null ? cancelHint.group(2) : cancelHint.group(1);
            attempt(payouts.cancel(Long.parseLong(id)));
        }
        return reason.contains("book") && recordUnknownSends(payouts);
    }

    /**
     * Records the wallet's unknown payments in the ledger. Returns false while one cannot be recorded yet, and prints
     * the reason for debugging.
     */
    static boolean recordUnknownSends(PayoutRun payouts) {
        return payouts.bookSends(List.of())
                .handle((status, rejection) -> {
                    if (rejection != null) {
                        System.out.println("not booked: " + rejection.getMessage());
                    }
                    return rejection == null;
                })
                .join();
    }

    /** Returns whether the action succeeded. A rejection is also a valid outcome. */
    private static boolean attempt(CompletableFuture<PayoutStatus> action) {
        return action.handle((status, rejection) -> rejection == null).join();
    }

    /** Bumps the fee as the daemon's {@code bumpfee} would. */
    private void bump(PreparedTransaction payment) {
        if (payment == null) {
            return;
        }
        PreparedTransaction replacement = externalWallet.raise(plan(payment.outputs()), payment.raw(), payment.fee());
        var unused = externalWallet.broadcast(replacement.raw(), replacement.txid());
    }

    private static TransactionPlan plan(List<PaymentOutput> outputs) {
        return new TransactionPlan(outputs, FeeRate.fixed(1_000), FeePayer.WALLET, MAX_FEE);
    }

    /** Double-spends the inputs of an unconfirmed payment back to the operator's wallet. */
    private void doubleSpend(PreparedTransaction payment) throws IOException {
        if (payment == null) {
            return;
        }
        long all = RegtestTransaction.parse(payment.raw()).outputValue();
        List<Map<String, Object>> inputs = payment.inputs().stream()
                .map(coin -> Map.<String, Object>of("txid", coin.txid().toString(), "vout", coin.index()))
                .toList();
        String ownAddress = rpc.call("getnewaddress").asText();
        String raw = rpc.call(
                        "createrawtransaction", inputs, Map.of(ownAddress, Amount.toCoins(all - DOUBLE_SPEND_FEE)))
                .asText();
        String signed =
                rpc.call("signrawtransactionwithwallet", raw).path("hex").asText();
        rpc.call("sendrawtransaction", signed);
    }

    /** Manually pays one of the miners that the pool would pay next. */
    private void payManually() {
        if (!mayPayManually || !isReconciled || payouts.status().state() != State.IDLE) {
            return; // Otherwise the operator would cause a double payment.
        }
        payouts.hold("paid by hand");
        try {
            attempt(payouts.refresh());
            List<PaymentOutput> owed = payouts.plan().batches().stream()
                    .flatMap(batch -> batch.payees().stream())
                    .map(PayoutPlan.Payee::output)
                    .toList();
            if (!owed.isEmpty()) {
                PreparedTransaction payment =
                        externalWallet.prepare(plan(List.of(owed.get(random.nextInt(owed.size())))));
                outdatedRuns = payouts.status().completedRuns();
                isReconciled = false;
                System.out.println(MANUAL_PAYMENT);
                var unused = externalWallet.broadcast(payment.raw(), payment.txid());
            }
        } finally {
            payouts.release();
        }
    }
}
