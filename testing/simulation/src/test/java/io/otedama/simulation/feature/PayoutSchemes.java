package io.otedama.simulation.feature;

import io.otedama.Correction;
import io.otedama.Deposit;
import io.otedama.health.HealthCode;
import io.otedama.simulation.oracle.Terms;
import io.otedama.simulation.oracle.Terms.Scheme;
import io.otedama.simulation.world.Action;
import io.otedama.simulation.world.Choices;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.World;
import io.otedama.testkit.SmppsScheme;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/** The payout scheme, changes of it, and the reserve of {@code pps} and {@code fpps}. */
public final class PayoutSchemes implements Feature {
    private static final List<Scheme> BUILT_IN = List.copyOf(EnumSet.complementOf(EnumSet.of(Scheme.DGM)));
    private static final SmppsScheme SMPPS = new SmppsScheme();
    private static final List<Integer> FEES = List.of(0, 100, 100, 500);
    private static final List<Integer> WINDOWS = List.of(1, 2, 4);
    private static final int DEFAULT_MAX_FEES_PERCENT = 100;
    private static final List<Integer> MAX_FEES_PERCENT =
            List.of(DEFAULT_MAX_FEES_PERCENT, DEFAULT_MAX_FEES_PERCENT, 20, 200);
    private static final int DEPOSIT_BLOCKS = 20;
    private static final int SMPPS_UNFUNDED_HOURS = 5;

    private static final String UNFUNDED = "FUNDS_SHORTFALL|WALLET_INSUFFICIENT_FUNDS|WALLET_BUSY";

    private World world;
    private boolean canPayInCoinbase;
    private boolean isSmpps;
    private long reserve;

    /** What {@code reserve=} has put into the ledger. */
    private long declaredReserve;

    @Override
    public void install(World newWorld) {
        world = newWorld;
        Choices choices = world.choices();
        Scheme scheme = choices.pick("scheme", List.of(Scheme.values()));
        boolean hasRegions = choices.isChosen("regions");
        canPayInCoinbase =
                !choices.isChosen("family") && (!hasRegions || scheme == Scheme.SOLO) && choices.chance("direct", 70);
        isSmpps = scheme == Scheme.PPS && choices.chance("smpps", 0);
        if (isSmpps) {
            installSmpps();
        }
        apply(terms(
                scheme,
                choices.pick("window", WINDOWS),
                choices.pick("fee", FEES),
                choices.pick("maxFees", MAX_FEES_PERCENT)));
        if (!hasRegions || !canPayInCoinbase) {
            world.addFault("change-scheme", this::changeScheme);
        }
        world.addFault("change-fee", fault -> {
            apply(world.oracle().terms().withFee(FEES.get(fault.nextInt(FEES.size()))));
            world.restart();
        });

        world.excuses().allowAfter(": RESERVE_EXHAUSTED", "^outcomes/credit|^upstreams");
        world.excuses().allowAfter(": RESERVE_(LOW|EXHAUSTED)", UNFUNDED);
        world.operator().on(Set.of(HealthCode.RESERVE_EXHAUSTED, HealthCode.RESERVE_LOW), issue -> {
            world.note("the operator adds to the reserve");
            deposit();
            apply(world.oracle().terms());
            world.restart();
        });
    }

    /**
     * Debts build up until a deposit covers them, or the operator pays them after a change of scheme. From then on, miners
     * must have earned exactly what {@code pps} pays.
     */
    private void installSmpps() {
        world.onClose(io.otedama.payout.PayoutSchemes.register(List.of(SMPPS))::close);
        world.undividedDebts(world.coin()).addAnyAmountForEveryAddress();
        long amount = DEPOSIT_BLOCKS * world.coin().subsidy();
        // The wallet needs the coins earlier than the ledger, because the scheme credits immature rewards.
        world.after(1, () -> world.fundWallet(world.coin(), amount));
        world.after(SMPPS_UNFUNDED_HOURS * World.STEPS_PER_HOUR, () -> {
            if (isSmpps) {
                book(new Deposit("pool:reserve", amount, "debts", "smpps"));
                world.note("the operator funds the debts of smpps");
            }
        });
        world.operator().on(HealthCode.SCHEME_DEBTS_UNPAID, issue -> payDebts());
    }

    private void book(Deposit deposit) {
        world.poolCoin(world.coin()).treasury().deposit(deposit);
        world.addOutsideFunds(world.coin(), -deposit.amount());
    }

    /** Books the coins that were meant for the reserve, and makes each correction twice, which must pay once. */
    private void payDebts() {
        printed("ledger deposit")
                .ifPresent(deposit -> book(new Deposit(
                        value(deposit, "--to"),
                        Long.parseLong(value(deposit, "--amount")),
                        value(deposit, "--reason"),
                        value(deposit, "--reference"))));
        Set<Action> pasted = new HashSet<>();
        for (Optional<Action> next = printed("ledger correct");
                next.isPresent() && pasted.add(next.get());
                next = printed("ledger correct")) {
            Action action = next.get();
            world.note("the operator runs " + action);
            Correction correction = new Correction(
                            value(action, "--from"),
                            value(action, "--to"),
                            Long.parseLong(value(action, "--amount")),
                            value(action, "--reason"))
                    .withReference(value(action, "--reference"));
            world.host().pool().corrections().orElseThrow().write(correction);
            world.host().pool().corrections().orElseThrow().write(correction);
        }
    }

    private Optional<Action> printed(String command) {
        return world.host().health().components().stream()
                .filter(component -> component.code().equals(HealthCode.SCHEME_DEBTS_UNPAID.name()))
                .flatMap(component -> Action.in(component.remedy()).stream())
                .filter(action -> action.is(command))
                .findFirst();
    }

    private static String value(Action action, String option) {
        return action.after(option).orElseThrow();
    }

    private Terms terms(Scheme scheme, int window, int fee, int maxFeesPercent) {
        // Under solo a coinbase would have to pay the finder, and it cannot pay a name
        boolean hasDirectMode = scheme == Scheme.TIDES
                || scheme == Scheme.DGM
                || (scheme == Scheme.SOLO && !world.choices().isChosen("names"));
        return new Terms(scheme, window, fee, canPayInCoinbase && hasDirectMode, maxFeesPercent);
    }

    private void changeScheme(SplittableRandom fault) {
        Terms before = world.oracle().terms();
        Scheme scheme = BUILT_IN.get(fault.nextInt(BUILT_IN.size()));
        int window = WINDOWS.get(fault.nextInt(WINDOWS.size()));
        int maxFeesPercent = MAX_FEES_PERCENT.get(fault.nextInt(MAX_FEES_PERCENT.size()));
        boolean isPlugIn = fault.nextInt(Scheme.values().length) == 0;
        if (isSmpps) {
            isSmpps = false;
            world.excuses().allow(": SCHEME_DEBTS_UNPAID", World.STEPS_PER_HOUR);
        }
        apply(terms(isPlugIn ? Scheme.DGM : scheme, window, before.feeBasisPoints(), maxFeesPercent));
        world.note("the scheme is now " + world.oracle().terms());
        world.restart();
    }

    private void deposit() {
        long amount = DEPOSIT_BLOCKS * world.coin().subsidy();
        reserve += amount;
        world.after(1, () -> world.fundWallet(world.coin(), amount));
        world.excuses().allow(UNFUNDED, World.STEPS_PER_HOUR);
    }

    private void apply(Terms terms) {
        StringBuilder text = new StringBuilder(
                        isSmpps ? SMPPS.name() : terms.scheme().name().toLowerCase(Locale.ROOT))
                .append(":fee=")
                .append(terms.feeBasisPoints());
        if (terms.hasWindow()) {
            text.append(",window=").append(terms.window());
        }
        if (terms.scheme() == Scheme.SOLO || terms.scheme() == Scheme.TIDES || terms.scheme() == Scheme.DGM) {
            text.append(",direct=").append(terms.direct() ? "yes" : "no");
        }
        if (terms.scheme() == Scheme.FPPS && terms.maxFeesPercent() != DEFAULT_MAX_FEES_PERCENT) {
            text.append(",maxFees=").append(terms.maxFeesPercent()).append('%');
        }
        if (terms.paysPerShare() && !isSmpps) {
            if (reserve == 0) {
                deposit();
            }
            text.append(",reserve=").append(reserve);
            world.undividedDebts(world.coin()).addAnyAmountForEveryAddress();
            world.excuses().allowAlways(": RESERVE_(LOW|EXHAUSTED)");
        }
        long declared = terms.paysPerShare() ? reserve : 0;
        world.addOutsideFunds(world.coin(), declaredReserve - declared);
        declaredReserve = declared;
        world.oracle().setTerms(terms);
        world.settings().set("payout", text.toString());
    }
}
