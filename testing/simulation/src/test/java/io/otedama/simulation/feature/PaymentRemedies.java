package io.otedama.simulation.feature;

import io.otedama.PoolCoin;
import io.otedama.Reversal;
import io.otedama.chain.Hash256;
import io.otedama.health.HealthCode;
import io.otedama.payment.PayoutRun;
import io.otedama.simulation.world.Coin;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.Issue;
import io.otedama.simulation.world.Operator;
import io.otedama.simulation.world.RegtestCoin;
import io.otedama.simulation.world.World;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** How the operator carries out the remedies for payments that have stopped, on any coin. */
public final class PaymentRemedies implements Feature {
    /** The issues whose remedy is to book the wallet's transactions. */
    public static final Set<HealthCode> BOOKING = Set.of(HealthCode.PAYMENTS_UNBOOKED, HealthCode.PAYMENT_INPUT_SPENT);

    private static final Pattern HASH = Pattern.compile("\\b[0-9a-f]{64}\\b");
    private static final int FUNDING_BLOCKS = 4;

    private World world;

    @Override
    public void install(World newWorld) {
        world = newWorld;
        world.excuses().allowAfter("^(payments|blocks|unpaid balances)", "^outcomes/pay(ment|ability)");
        if (world.coin() instanceof RegtestCoin coin) {
            // After a restart, the pool asks about a transaction that is newer than its last payment.
            world.excuses().allowAbout("PAYMENTS_UNBOOKED", coin::thefts);
        }
        Operator operator = world.operator();
        operator.onUnlessReconciling(BOOKING, issue -> {
            if (paysMiners(issue)) {
                ignoreThefts(world, world.coinOf(issue));
                world.note("the operator runs payout book");
                payouts(issue).bookSends(List.of()).join();
            }
        });
        operator.on(Set.of(HealthCode.BLOCKS_LOST, HealthCode.PAYMENTS_HELD_FOR_LOST_BLOCKS), this::reverseLostBlocks);
        operator.onUnlessReconciling(
                Set.of(
                        HealthCode.PAYMENT_ABANDONED,
                        HealthCode.PAYMENT_INPUT_REORGANISED,
                        HealthCode.PAYMENT_INPUT_SPENT),
                issue -> issue.actions("payout cancel").stream()
                        .map(action -> action.after("cancel").orElseThrow())
                        .forEach(payment -> {
                            world.note("the operator cancels payment " + payment);
                            operator.attempt(() -> payouts(issue)
                                    .cancel(Long.parseLong(payment))
                                    .join());
                        }));
        operator.on(HealthCode.WALLET_INSUFFICIENT_FUNDS, issue -> {
            Coin coin = world.coinOf(issue);
            world.note("the operator funds the wallet of " + coin.name());
            world.fundWallet(coin, FUNDING_BLOCKS * coin.subsidy());
        });
        operator.waitsOn(
                HealthCode.CANCELLED_PAYMENT_MAY_CONFIRM,
                HealthCode.PAYMENT_UNCONFIRMED,
                HealthCode.PAYMENT_FEE_TOO_HIGH,
                HealthCode.WALLET_BEHIND,
                HealthCode.PAYMENTS_HELD_FOR_LOST_RECEIPTS,
                HealthCode.WALLET_BUSY);
    }

    /** Returns false if a stranger has spent a payment's input, for which a {@link #BOOKING} issue offers no booking. */
    public static boolean paysMiners(Issue issue) {
        return issue.isAnyOf(Set.of(HealthCode.PAYMENTS_UNBOOKED))
                || !issue.actions("payout book").isEmpty();
    }

    /** Keeps {@code payout book} from counting a theft as a payment. */
    public static void ignoreThefts(World world, Coin coin) {
        List<Hash256> thefts = coin instanceof RegtestCoin regtest ? regtest.thefts() : List.of();
        PayoutRun payouts = world.poolCoin(coin).payouts().orElseThrow();
        for (Hash256 theft : thefts) {
            // The pool rejects this for a transaction that it is not asking about.
            if (payouts.ignoreSends(List.of(theft), "a theft")
                    .handle((status, rejection) -> rejection == null)
                    .join()) {
                world.note("the operator ignores the theft " + theft);
            }
        }
    }

    private void reverseLostBlocks(Issue issue) {
        HASH.matcher(issue.detail())
                .results()
                .map(MatchResult::group)
                .distinct()
                .forEach(block -> {
                    world.note("the operator reverses block " + block);
                    Reversal reversal = new Reversal(Hash256.ofDisplay(block), "reorganisation");
                    world.operator().attempt(() -> coin(issue).treasury().reverse(reversal));
                });
    }

    private PoolCoin coin(Issue issue) {
        return world.host().pool().coin(world.coinOf(issue).name()).orElseThrow();
    }

    private PayoutRun payouts(Issue issue) {
        return coin(issue).payouts().orElseThrow();
    }
}
