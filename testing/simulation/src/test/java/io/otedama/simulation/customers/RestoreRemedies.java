package io.otedama.simulation.customers;

import io.otedama.Reconciliation;
import io.otedama.accounting.SafetyHold;
import io.otedama.health.HealthCode;
import io.otedama.payment.Charge;
import io.otedama.payment.PayoutRun;
import io.otedama.recovery.frozen.payment.MissingChargesException;
import io.otedama.recovery.frozen.payment.MissingChargesException.Payee;
import io.otedama.recovery.frozen.payment.MissingChargesException.Question;
import io.otedama.simulation.feature.PaymentRemedies;
import io.otedama.simulation.world.Coin;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.Restores;
import io.otedama.simulation.world.SheetDraft;
import io.otedama.simulation.world.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;

/** What the operator of a restored pool does about its named accounts. */
final class RestoreRemedies implements Feature {
    private final Application application;
    private final SelfService selfService;
    private final Map<Coin, PaymentRecords> records = new HashMap<>();
    private World world;
    private boolean isSuspended;

    RestoreRemedies(Application application, SelfService selfService) {
        this.selfService = selfService;
        this.application = application;
    }

    @Override
    public void install(World newWorld) {
        world = newWorld;
        world.coins().forEach(coin -> records.put(coin, new PaymentRecords(world, coin)));
        world.on(World.Hook.RESTORED, () -> {
            isSuspended = true;
            if (!world.restores().usesSheet()) {
                world.excuses().allowAlways("CREDITS_OFFSET");
            }
        });
        world.on(World.Hook.BEFORE_TIMERS, () -> {
            if (isSuspended) {
                world.excuses().allow("TRANSFERS_SUSPENDED", 1);
            }
        });
        world.restores().onSheet(Restores.Stage.ADDRESSES, this::attributeAddresses);
        world.operator().onUnlessReconciling(PaymentRemedies.BOOKING, issue -> {
            if (PaymentRemedies.paysMiners(issue)) {
                PaymentRemedies.ignoreThefts(world, world.coinOf(issue));
                bookWithCharges(world.coinOf(issue));
            }
        });
        // Only the rebates that the application repeats can be offset
        world.operator().waitsOn(HealthCode.CREDITS_OFFSET);
        // Its additional rebates are always new
        world.excuses().allowAfter("PAYMENT_INPUT_(SPENT|REORGANISED)", "CREDITS_DOUBLED");
        world.operator().waitsOn(HealthCode.CREDITS_DOUBLED);
        // The hold comes with CREDITS_DOUBLED, which needs its own excuse
        world.excuses()
                .allowIf(
                        "PAYMENTS_HELD_BY_POOL",
                        issue -> issue.isHeldFor(SafetyHold.CREDITS_DOUBLED, world) && !issue.awaitsSheet());
        world.operator().on(HealthCode.TRANSFERS_SUSPENDED, issue -> {
            if (application.catchUp()) {
                world.note("the operator resumes the payouts to named accounts");
                selfService.resumeTransfers();
                isSuspended = !world.host().isUp();
            }
        });
    }

    private void attributeAddresses(SheetDraft draft) {
        List<String> payments = draft.shown().transactions().stream()
                .filter(transaction -> transaction.kind() == Reconciliation.Kind.PAYMENT)
                .map(Reconciliation.Transaction::txid)
                .toList();
        for (Reconciliation.PaidAddress paid : draft.shown().addresses()) {
            records.get(draft.coin())
                    .divide(payments, paid.address(), paid.received())
                    .forEach((account, amount) -> draft.attribute(paid.address(), account, amount));
        }
    }

    /** The pool asks about one transaction at a time. */
    private void bookWithCharges(Coin coin) {
        boolean hasRepeatedChanges = false;
        while (world.host().isUp()) {
            PayoutRun payouts = world.poolCoin(coin).payouts().orElseThrow();
            try {
                payouts.bookSends(List.of()).join();
                return;
            } catch (CompletionException rejected) {
                if (!(rejected.getCause() instanceof MissingChargesException missing)) {
                    throw rejected;
                }
                Question question = missing.question();
                if (!hasRepeatedChanges && question.mayBeLost()) {
                    hasRepeatedChanges = application.catchUp();
                    continue;
                }
                List<Charge> charges = question.payees().stream()
                        .flatMap(payee -> answer(coin, question.txid().toString(), payee).stream())
                        .distinct()
                        .toList();
                world.note("the operator books with --charge " + charges);
                payouts.bookSends(List.of(question.txid()), charges).join();
            }
        }
    }

    /** Confirms the address's group if the records agree with the pool's suggestion, and otherwise gives the amounts. */
    private List<Charge> answer(Coin coin, String txid, Payee payee) {
        Map<String, Long> byName = records.get(coin).attribute(txid, payee.address(), payee.excess());
        return payee.listedBy().size() == 1
                        && byName.equals(Map.of(payee.listedBy().get(0), payee.excess()))
                ? List.of(new Charge(payee.hasOwnEarnings() ? Charge.MINING : Charge.LISTED, Charge.PAY_TO))
                : charges(payee.address(), byName);
    }

    /** What no name is charged for, the address has earned itself. */
    private static List<Charge> charges(String address, Map<String, Long> byName) {
        List<Charge> charges = new ArrayList<>(List.of(new Charge(address, Charge.POOL)));
        byName.forEach((name, amount) -> charges.add(new Charge(address, name, amount)));
        return charges;
    }
}
