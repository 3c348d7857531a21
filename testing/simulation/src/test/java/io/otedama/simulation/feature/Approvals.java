package io.otedama.simulation.feature;

import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.operator.CoinLedger;
import io.otedama.operator.OperatorAction;
import io.otedama.payment.PayoutPlan;
import io.otedama.payment.PayoutPreview;
import io.otedama.payment.PayoutPreview.Excess;
import io.otedama.payment.PayoutRun;
import io.otedama.simulation.world.Coin;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.World;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Every payout run needs an approval. The operator reads a preview, and approves it a step later, usually bound to it. No
 * payment may then exceed what is left of that preview.
 */
public final class Approvals implements Feature {
    private World world;
    private SplittableRandom random;

    /** Returns whether the pool's wallets wait for approvals. */
    static boolean areRequired(World world) {
        return world.choices().chance("approvals", 20);
    }

    @Override
    public void install(World newWorld) {
        world = newWorld;
        if (areRequired(world)) {
            random = world.choices().random("approver");
            for (Coin coin : world.coins()) {
                Approver approver = new Approver(coin);
                world.on(World.Hook.AFTER_MINING, approver::act);
                world.on(World.Hook.RESTORED, approver::forgetLimit); // Booked payments are not new ones.
            }
        }
    }

    private final class Approver {
        private final Coin coin;
        private final Set<Object> seenTransactions = new HashSet<>();
        private PayoutPreview preview;
        private PayoutRun previewer;

        /** What each address may still be paid; null after an unbound approval. */
        private Map<String, Long> limit = new HashMap<>();

        Approver(Coin coin) {
            this.coin = coin;
        }

        void forgetLimit() {
            limit = null;
        }

        void act() {
            PayoutRun payouts = world.poolCoin(coin).payouts().orElse(null);
            if (payouts == null) {
                return;
            }
            checkNewPayments();
            if (preview != null) {
                decide(payouts);
            } else if (needsApproval(payouts)) {
                read(payouts);
            }
        }

        /** A run that is short of funds also names the approval that the next one waits for. */
        private boolean needsApproval(PayoutRun payouts) {
            return payouts.status().reason().contains("waiting for approval");
        }

        private void read(PayoutRun payouts) {
            var unused = failureOf(() -> payouts.preview().thenAccept(made -> preview = made));
            previewer = payouts;
        }

        private void decide(PayoutRun payouts) {
            int kind = random.nextInt(5);
            if (kind == 0) {
                world.noteOnce("the operator approves without a preview");
                forgetLimit();
                var unused = failureOf(payouts::approve);
            } else if (!approve(payouts, kind % 2 == 0 ? Excess.DEFER : Excess.REJECT)
                    && world.host().isUp()) {
                read(payouts);
                approve(payouts, Excess.DEFER);
            }
            preview = null;
        }

        private boolean approve(PayoutRun payouts, Excess excess) {
            Map<String, Long> shown = amountsOf(preview.plan());
            boolean hasGrown = amountsOf(payouts.plan()).entrySet().stream()
                    .anyMatch(due -> due.getValue() > shown.getOrDefault(due.getKey(), 0L));
            Optional<String> failure = failureOf(() -> payouts.approve(preview.id(), excess));
            if (!world.host().isUp()) { // The crash image has the payments of either run.
                if (limit != null) {
                    shown.forEach((address, amount) -> limit.merge(address, amount, Long::sum));
                }
                return false;
            }
            if (failure.isPresent()) {
                world.note("a bound approval of " + coin.name() + " is rejected: " + failure.get());
            } else if (payouts != previewer) {
                throw new IllegalStateException("a preview was approved after a restart");
            } else {
                limit = shown;
                world.noteOnce(
                        hasGrown ? "a bound approval defers what has become due since" : "a bound approval is paid");
            }
            checkNewPayments();
            return failure.isEmpty();
        }

        private void checkNewPayments() {
            for (OpenPayment payment :
                    world.poolCoin(coin).treasury().operatorLedger().preview(new OpenPayments())) {
                boolean isNew = payment.transactions.stream().noneMatch(seenTransactions::contains);
                seenTransactions.addAll(payment.transactions);
                if (isNew && limit != null) {
                    payment.amounts.forEach((address, amount) -> {
                        if (limit.merge(address, -amount, Long::sum) < 0) {
                            throw new IllegalStateException("a payment of " + coin.name()
                                    + " exceeds the approved preview by " + -limit.get(address) + " for " + address);
                        }
                    });
                }
            }
        }
    }

    private static Map<String, Long> amountsOf(PayoutPlan plan) {
        Map<String, Long> amounts = new HashMap<>();
        plan.batches()
                .forEach(batch -> batch.payees()
                        .forEach(payee ->
                                amounts.merge(payee.address(), payee.output().amount(), Long::sum)));
        return amounts;
    }

    /** Waits for a request to the payout service, and returns its error. */
    private Optional<String> failureOf(Supplier<CompletableFuture<?>> request) {
        AtomicReference<Throwable> failure = new AtomicReference<>();
        world.time()
                .runWithTimers(() -> failure.set(
                        request.get().handle((result, error) -> error).join()));
        return Optional.ofNullable(failure.get()).map(Throwable::getMessage);
    }

    /** A payment from the pool's wallet: the ids of its versions, and what it takes from each account. */
    private record OpenPayment(List<?> transactions, Map<String, Long> amounts) {}

    /** A payment stays open for several steps, so reading these in each step misses none. */
    private record OpenPayments() implements OperatorAction<List<OpenPayment>> {
        @Override
        public List<OpenPayment> preview(CoinLedger ledger) {
            return ledger.gate()
                    .ask(accounting -> accounting.payments().open().stream()
                            .filter(payment -> !payment.isByHand())
                            .map(payment -> describe(payment, accounting.accounts()::name))
                            .toList());
        }

        private static OpenPayment describe(Payment payment, IntFunction<String> names) {
            Map<String, Long> amounts = new HashMap<>();
            payment.outputs()
                    .forEach(output -> amounts.merge(names.apply(output.account()), output.debited(), Long::sum));
            return new OpenPayment(
                    payment.transactions().stream()
                            .map(version -> version.txid())
                            .toList(),
                    amounts);
        }

        @Override
        public List<OpenPayment> apply(CoinLedger ledger) {
            return preview(ledger);
        }
    }
}
