package io.otedama.simulation.customers;

import io.otedama.Reconciliation;
import io.otedama.accounting.SafetyHold;
import io.otedama.chain.Hash256;
import io.otedama.health.HealthCode;
import io.otedama.payment.Charge;
import io.otedama.payment.PayoutRun;
import io.otedama.simulation.feature.PaymentRemedies;
import io.otedama.simulation.world.Coin;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.Restores;
import io.otedama.simulation.world.SheetDraft;
import io.otedama.simulation.world.World;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the operator of a restored pool does about its named accounts. */
final class RestoreRemedies implements Feature {
    private static final Pattern MISSING_CHARGE = Pattern.compile("in transaction ([0-9a-f]{64}), .*--charge");
    private static final Pattern EXCESS = Pattern.compile(
            "(\\w+) received ([0-9.]+) more than its balance(, has earnings of its own)? and is listed by"
                    + " (?:([\\w-]+), which is owed)?");
    private static final String REPEAT_CHANGES = "First repeat the changes of payout addresses";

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
                        issue -> SafetyHold.CREDITS_DOUBLED.isNamedIn(issue.detail()) && !issue.awaitsSheet());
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
                Matcher question = MISSING_CHARGE.matcher(rejected.getMessage());
                if (!question.find()) {
                    throw rejected;
                }
                if (!hasRepeatedChanges && question.group().contains(REPEAT_CHANGES)) {
                    hasRepeatedChanges = application.catchUp();
                    continue;
                }
                String txid = question.group(1);
                List<Charge> charges = EXCESS.matcher(question.group())
                        .results()
                        .flatMap(excess -> answer(coin, txid, excess).stream())
                        .distinct()
                        .toList();
                world.note("the operator books with --charge " + charges);
                payouts.bookSends(List.of(Hash256.ofDisplay(txid)), charges).join();
            }
        }
    }

    /** Confirms the address's group if the records agree with the pool's suggestion, and otherwise gives the amounts. */
    private List<Charge> answer(Coin coin, String txid, MatchResult excess) {
        String address = excess.group(1);
        long amount =
                new BigDecimal(excess.group(2)).movePointRight(coin.decimals()).longValueExact();
        Map<String, Long> byName = records.get(coin).attribute(txid, address, amount);
        String onlyListing = excess.group(4);
        return onlyListing != null && byName.equals(Map.of(onlyListing, amount))
                ? List.of(new Charge(excess.group(3) == null ? Charge.LISTED : Charge.MINING, Charge.PAY_TO))
                : charges(address, byName);
    }

    /** What no name is charged for, the address has earned itself. */
    private static List<Charge> charges(String address, Map<String, Long> byName) {
        List<Charge> charges = new ArrayList<>(List.of(new Charge(address, Charge.POOL)));
        byName.forEach((name, amount) -> charges.add(new Charge(address, name, amount)));
        return charges;
    }
}
