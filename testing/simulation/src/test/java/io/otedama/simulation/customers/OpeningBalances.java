package io.otedama.simulation.customers;

import io.otedama.operator.ImportAccountsAction;
import io.otedama.operator.ImportAccountsAction.Row;
import io.otedama.operator.OpeningTotals;
import io.otedama.operator.OperatorLedger;
import io.otedama.simulation.oracle.Bounds;
import io.otedama.simulation.world.Coin;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.OwnEntries;
import io.otedama.simulation.world.World;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * The named customers bring balances from another pool. The operator funds the wallet, and then carelessly imports the same file
 * every hour, also during and after a restore. Balances that an old copy lacks are corrections on its sheet.
 */
final class OpeningBalances implements Feature {
    private static final int MIN_PARTS_OF_SUBSIDY = 10;
    private static final int MAX_PARTS_OF_SUBSIDY = 200;

    private final Application application;
    private final Map<Customer, Long> file = new LinkedHashMap<>();
    private World world;
    private OwnEntries<Customer> credits;
    private OwnEntries<Long> funding;

    /** The preview of the latest attempt, whose outcome a kill can hide. Null before the first. */
    private OpeningTotals attempted;

    private boolean isConfirmed;

    OpeningBalances(Application application) {
        this.application = application;
    }

    @Override
    public void install(World newWorld) {
        world = newWorld;
        if (!world.restores().usesSheet()) {
            return;
        }
        world.addFault("move-in", this::moveIn);
        credits = world.restores().keepRecord((draft, customer) -> draft.correct(customer.miner, file.get(customer)));
        funding = new OwnEntries<>(world);
        world.on(World.Hook.RESTORED, () -> {
            while (!funding.lost().isEmpty()) {
                world.addOutsideFunds(world.coin(), funding.lost().remove());
            }
        });
        world.on(World.Hook.AFTER_MINING, () -> {
            boolean isInDoubt = attempted != null && !isConfirmed;
            if (isInDoubt
                    || (world.step() % World.STEPS_PER_HOUR == 0
                            && !world.fleet().isStopped())) {
                importFile();
            }
        });
    }

    private void moveIn(SplittableRandom fault) {
        Coin coin = world.coin();
        if (!file.isEmpty()
                || world.poolCoin(coin).payouts().isEmpty()
                || coin.isCongested()
                || !world.isReachable(coin)) {
            return;
        }
        application.customers().stream()
                .filter(Customer::isNamed)
                .forEach(customer ->
                        file.put(customer, coin.subsidy() / fault.nextInt(MIN_PARTS_OF_SUBSIDY, MAX_PARTS_OF_SUBSIDY)));
        long forFees = coin.subsidy() / MAX_PARTS_OF_SUBSIDY;
        world.fundWallet(coin, file.values().stream().reduce(forFees, Long::sum));
        importFile();
    }

    private void importFile() {
        if (file.isEmpty() || !world.host().isUp()) {
            return;
        }
        List<Row> rows = file.entrySet().stream()
                .map(row -> new Row(0, row.getKey().miner, 0, false, List.of(), row.getValue()))
                .toList();
        boolean hasSucceeded = world.operator().attempt(() -> apply(new ImportAccountsAction(rows, 0)));
        if (hasSucceeded && world.host().isUp() && !isConfirmed) {
            confirm();
        }
    }

    private void apply(ImportAccountsAction action) {
        OperatorLedger ledger = world.poolCoin(world.coin()).treasury().operatorLedger();
        OpeningTotals preview = ledger.preview(action).openingBalances();
        if (preview.credited() == 0) {
            world.noteOnce("a repeated import credits nothing");
        } else if (isConfirmed || preview.credited() != file.size()) {
            throw new AssertionError("an import would credit opening balances again, or only some: " + preview);
        } else {
            if (attempted == null) {
                file.forEach(this::allow);
            }
            attempted = preview;
        }
        ledger.apply(action);
    }

    private void allow(Customer customer, long amount) {
        world.oracle().gift(customer.miner, new Bounds(0, amount));
        application.addUndividedDebt(customer, world.coin(), amount);
    }

    private void confirm() {
        isConfirmed = true;
        world.note("the operator has imported " + file.size() + " opening balances");
        file.forEach((customer, amount) -> {
            world.oracle().gift(customer.miner, new Bounds(amount, 0));
            credits.add(customer);
        });
        long booked = attempted.total() - attempted.fromFees();
        world.addOutsideFunds(world.coin(), -booked);
        funding.add(booked);
    }
}
