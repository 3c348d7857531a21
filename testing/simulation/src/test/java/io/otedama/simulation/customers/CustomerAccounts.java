package io.otedama.simulation.customers;

import io.otedama.account.Schedule;
import io.otedama.simulation.customers.Customer.Role;
import io.otedama.simulation.oracle.Destinations;
import io.otedama.simulation.world.Choices;
import io.otedama.simulation.world.Coin;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.Miner;
import io.otedama.simulation.world.Restores;
import io.otedama.simulation.world.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** A pool inside an application that has an account for each customer, and mirrors the ledger. */
public final class CustomerAccounts implements Feature {
    private static final int HOST_BASIS_POINTS = 1_000;

    private World world;

    @Override
    public void install(World newWorld) {
        world = newWorld;
        Choices choices = world.choices();
        if (!choices.isChosen("accounts")) {
            return;
        }
        int delayHours = choices.number("addressDelayHours", List.of(2, 6, 6, 24));
        Application application = new Application(world, delayHours * World.STEPS_PER_HOUR);
        List<Customer> customers = drawCustomers();
        boolean hasAddressLogins =
                choices.isChosen("family") || !customers.stream().allMatch(Customer::isNamed);
        String logins = !choices.isChosen("names") ? "addresses" : hasAddressLogins ? "both" : "names";
        boolean hasSelfService = choices.isChosen("names") && choices.chance("selfService", 50);
        world.settings()
                .set(
                        "accounts",
                        Map.of("logins", logins, "addressDelay", delayHours * 3_600, "selfService", hasSelfService));
        signUp(application, customers);

        Map<Coin, LedgerMirror> mirrors = new LinkedHashMap<>();
        world.coins().forEach(coin -> mirrors.put(coin, new LedgerMirror(world, coin)));

        new AccountChanges(application, delayHours * World.STEPS_PER_HOUR).install(world);
        world.restores().onSheet(Restores.Stage.PREPARATION, draft -> application.catchUp());
        new Settlements(application, mirrors).install(world);
        if (choices.isChosen("names")) {
            new Rebates(application).install(world);
            new OpeningBalances(application).install(world);
            SelfService selfService = new SelfService(application, delayHours * World.STEPS_PER_HOUR);
            selfService.install(world);
            new RestoreRemedies(application, selfService).install(world);
        }
    }

    /** Decides whether the pool has accounts, and named ones, before the payout scheme is chosen. */
    public static Feature choice() {
        return world -> {
            if (world.choices().chance("accounts", 40)) {
                world.choices().chance("names", 85);
            }
        };
    }

    private List<Customer> drawCustomers() {
        List<Role> roles = world.choices().isChosen("names")
                ? List.of(
                        Role.ADDRESS,
                        Role.ADDRESS,
                        Role.NAME,
                        Role.SPLIT,
                        Role.SHARED,
                        Role.SHARED,
                        Role.SETTLED,
                        Role.UNDECIDED)
                : List.of(Role.ADDRESS);
        List<Customer> customers = new ArrayList<>();
        Customer previous = null;
        for (Miner miner : world.fleet().miners()) {
            Customer customer = new Customer(miner.name(), world.choices().pick(miner.name(), roles));
            customer.payTo = switch (customer.role) {
                case NAME -> customer.oneNewAddress();
                case SPLIT -> customer.twoNewAddresses(HOST_BASIS_POINTS);
                case SHARED -> previous == null ? customer.oneNewAddress() : addressOf(previous, customer);
                case ADDRESS, SETTLED, UNDECIDED -> Map.of();
            };
            if (customer.isNamed()) {
                world.coins().forEach(coin -> world.oracle().destinations(coin).register(customer.miner));
            }
            drawSettings(customer);
            customers.add(customer);
            previous = customer;
        }
        return customers;
    }

    private static Map<String, Integer> addressOf(Customer neighbour, Customer customer) {
        if (!neighbour.isNamed()) {
            return Map.of(neighbour.miner, Destinations.WHOLE);
        }
        return neighbour.payTo.isEmpty()
                ? customer.oneNewAddress()
                : Map.of(Collections.min(neighbour.payTo.keySet()), Destinations.WHOLE);
    }

    private void drawSettings(Customer customer) {
        SplittableRandom random = world.choices().random(customer.miner + " account");
        if (world.choices().chance("ownFees", 70)) {
            customer.feeBasisPoints = AccountChanges.anyFee(random);
        }
        if (world.choices().chance("ownThresholds", 40)) {
            customer.threshold = AccountChanges.anyThreshold(world, random);
        }
        if (world.choices().chance("schedules", 30) && customer.isNamed()) {
            customer.schedule = Schedule.values()[random.nextInt(Schedule.values().length)];
        }
    }

    /** The last miner may join late, so that a backup can lack its account altogether. */
    private void signUp(Application application, List<Customer> customers) {
        Customer last = customers.get(customers.size() - 1);
        int lateSteps = World.STEPS_PER_HOUR * world.choices().number("lastSignUpHour", List.of(0, 0, 4, 7));
        for (Customer customer : customers) {
            if (customer.equals(last) && lateSteps > 0) {
                world.fleet().setSwitchedOff(last.miner, true);
                world.after(lateSteps, () -> {
                    application.signUp(last);
                    world.fleet().setSwitchedOff(last.miner, false);
                });
            } else {
                application.signUp(customer);
            }
        }
    }
}
