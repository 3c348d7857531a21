package io.otedama.simulation.feature;

import io.otedama.health.HealthCode;
import io.otedama.simulation.world.Choices;
import io.otedama.simulation.world.Coin;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.World;
import io.otedama.simulation.world.World.PaymentTerms;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** How the primary coin's balances are paid: by a wallet, by hand, or by nobody until health asks for it. */
public final class Payments implements Feature {
    static final int CONFIRMATIONS = 3;
    public static final long DEFAULT_THRESHOLD = 1_000_000;

    private static final int MANUAL_INTERVAL_STEPS = World.STEPS_PER_DAY / 2;
    private static final long FEE_RATE_LIMIT = 50_000;

    private World world;
    private boolean isManualPaymentDue;

    private enum Payer {
        WALLET,
        OPERATOR,
        NOBODY
    }

    @Override
    public void install(World newWorld) {
        world = newWorld;
        List<Payer> payers = world.choices().isChosen("upstreams")
                ? List.of(Payer.WALLET)
                : List.of(Payer.WALLET, Payer.WALLET, Payer.WALLET, Payer.WALLET, Payer.OPERATOR, Payer.NOBODY);
        // a pool whose coinbases pay balances is stopped for a manual payment, and a stopped cluster cannot book one
        if (world.choices().isChosen("cluster") && world.choices().isChosen("direct")) {
            payers = payers.stream().filter(payer -> payer != Payer.OPERATOR).toList();
        }
        switch (world.choices().pick("payer", payers)) {
            case WALLET -> setWallet();
            case OPERATOR -> payByHand();
            case NOBODY -> waitForHealth();
        }
        world.addFault("fee-spike", fault -> {
            int steps = fault.nextInt(3, 60);
            world.coin().setCongested(true);
            world.excuses()
                    .allow(
                            "^payments: (PAYMENT_FEE_TOO_HIGH|PAYMENT_UNCONFIRMED|WALLET_BUSY)|^outcomes/payment",
                            steps + 12);
            world.after(steps, () -> world.coin().setCongested(false));
        });
    }

    private void setWallet() {
        Choices choices = world.choices();
        long subsidy = world.coin().subsidy();
        PaymentTerms terms = new PaymentTerms(
                choices.pick("threshold", List.of(DEFAULT_THRESHOLD, subsidy / 10, subsidy)),
                World.STEPS_PER_HOUR * choices.pick("payoutHours", List.of(1, 1, 3, 6)),
                choices.chance("minersPayFees", 30));
        world.settings().set("wallet", world.coin().url());
        Map<String, Object> section = world.settings().section("payments");
        configure(world, world.coin(), section, terms);
        if (choices.chance("feeRateLimit", 50)) {
            section.put("maxFeeRate", FEE_RATE_LIMIT);
        }
    }

    /** Writes a coin's {@code payments} section. */
    static void configure(World world, Coin coin, Map<String, Object> section, PaymentTerms terms) {
        section.put("threshold", terms.threshold());
        section.put("interval", terms.intervalSteps() * World.STEP.toSeconds());
        section.put("confirmations", CONFIRMATIONS);
        section.put("fee", terms.minersPayFees() ? "miners" : "pool");
        if (Approvals.areRequired(world)) {
            section.put("approval", "held");
        }
        world.setPaymentTerms(coin, terms);
        world.on(World.Hook.AFTER_MINING, () -> {
            if (!terms.minersPayFees() && world.oracle().terms().feeBasisPoints() == 0) {
                world.excuses().allow("FUNDS_SHORTFALL|WALLET_INSUFFICIENT_FUNDS|WALLET_BUSY", World.STEPS_PER_DAY);
            }
        });
    }

    private void waitForHealth() {
        world.setPaymentTerms(world.coin(), new PaymentTerms(DEFAULT_THRESHOLD, World.STEPS_PER_HOUR, false));
        Runnable excuse = () -> {
            if (!world.settings().has("wallet")) {
                world.excuses().allow("^unpaid balances|^outcomes/pay(ability|ment):", World.STEPS_PER_HOUR);
            }
        };
        excuse.run();
        world.on(World.Hook.STEP_BEGUN, excuse);
        world.operator()
                .on(
                        Set.of(
                                HealthCode.WALLET_NOT_SET,
                                HealthCode.UNPAYABLE_CANNOT_SIGN,
                                HealthCode.UNPAYABLE_COINBASE_FULL,
                                HealthCode.UNPAYABLE_NO_WALLET),
                        issue -> {
                            if (!world.settings().has("wallet")) {
                                world.note("the operator sets a wallet");
                                setWallet();
                                world.restart();
                                world.fire(World.Hook.WALLET_ADDED);
                            }
                        });
    }

    private void payByHand() {
        world.settings().set("manualPayments", true);
        world.setPaymentTerms(world.coin(), new PaymentTerms(DEFAULT_THRESHOLD, MANUAL_INTERVAL_STEPS, false));
        ManualPayer payer = new ManualPayer(world);
        world.on(World.Hook.AFTER_MINING, () -> {
            payer.repeatLostBookings();
            isManualPaymentDue |= world.step() % MANUAL_INTERVAL_STEPS == 0;
            if (isManualPaymentDue && payer.canPay()) {
                isManualPaymentDue = false;
                payer.pay();
                world.fire(World.Hook.BOOKED_BY_HAND);
            }
        });
    }
}
