package io.otedama.simulation;

import io.otedama.simulation.Violation.Kind;
import io.otedama.simulation.world.Coin;
import io.otedama.simulation.world.World;
import io.otedama.simulation.world.World.PaymentTerms;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Compares what the chains have paid to each miner with what the oracle says that they earned. */
final class MoneyInvariants {
    /** The outcome checks must report a waiting balance well within this many payout intervals. */
    private static final int LONGEST_WAIT_INTERVALS = 8;

    private static final int LONGEST_WAIT_EXTRA_STEPS = 4 * World.STEPS_PER_HOUR;

    private final World world;
    private final List<Debt> debts = new ArrayList<>();
    private final Map<Coin, Integer> lastCongestedSteps = new HashMap<>();

    /** What a miner had earned by a step. */
    private record Debt(int step, Coin coin, String miner, long earned) {}

    MoneyInvariants(World world) {
        this.world = world;
    }

    /**
     * Closes a coin's losses after an hour in which health was UP and payments could confirm. By then the pool must have
     * noticed them, and what it had already sent has arrived.
     */
    void onStep(int lastUnhealthyStep) {
        for (Coin coin : world.coins()) {
            if (coin.isCongested()) {
                lastCongestedSteps.put(coin, world.step());
            }
            int lastDisturbedStep = Math.max(lastUnhealthyStep, lastCongestedSteps.getOrDefault(coin, 0));
            if (world.step() - Math.max(lastDisturbedStep, world.lastReorganisationStep()) > World.STEPS_PER_HOUR) {
                world.oracle().closeLosses(coin);
            }
        }
    }

    void checkNobodyIsOverpaid() {
        for (Coin coin : world.coins()) {
            for (String miner : world.payees()) {
                long received = coin.received(miner);
                long earned = world.oracle().earned(coin, miner).most();
                if (received > earned) {
                    throw new Violation(
                            Kind.OVERPAID,
                            miner + " has received " + received + " of " + coin.name() + ", but earned at most "
                                    + earned);
                }
            }
        }
    }

    /** Checks that earlier earnings have been paid if health has been UP for long enough since, and notes today's. */
    void checkNobodyWaitsSilently(int lastUnhealthyStep) {
        debts.removeIf(debt -> debt.step <= lastUnhealthyStep);
        for (Debt debt : List.copyOf(debts)) {
            int waited = world.step() - debt.step;
            if (waited
                    > LONGEST_WAIT_INTERVALS * world.paymentTerms(debt.coin).intervalSteps()
                            + LONGEST_WAIT_EXTRA_STEPS) {
                debts.remove(debt);
                long stillEarned = Math.min(
                        debt.earned,
                        world.oracle().earnedByMining(debt.coin, debt.miner).least());
                shortfall(debt.coin, debt.miner, stillEarned).ifPresent(shortfall -> {
                    throw new Violation(Kind.SILENT_LOSS, shortfall + " by step " + debt.step + ", and health is UP");
                });
            }
        }
        for (Coin coin : world.coins()) {
            for (String miner : world.payees()) {
                debts.add(new Debt(
                        world.step(),
                        coin,
                        miner,
                        world.oracle().earnedByMining(coin, miner).least()));
            }
        }
    }

    /** Describes one miner who has not received all that is due. */
    Optional<String> anyShortfall() {
        return world.coins().stream()
                .flatMap(coin -> world.payees().stream()
                        .flatMap(miner -> shortfall(
                                coin, miner, world.oracle().earned(coin, miner).least())
                                .stream()))
                .findFirst();
    }

    private Optional<String> shortfall(Coin coin, String miner, long earned) {
        PaymentTerms terms = world.paymentTerms(coin);
        long received = coin.received(miner);
        long allowance = terms.threshold() + (terms.minersPayFees() ? coin.transactionFees() : 0);
        return received + allowance >= earned
                ? Optional.empty()
                : Optional.of(
                        miner + " has received " + received + " of " + coin.name() + ", but earned at least " + earned);
    }

    long totalReceived() {
        return world.coins().stream()
                .mapToLong(coin ->
                        world.payees().stream().mapToLong(coin::received).sum())
                .sum();
    }
}
