package io.otedama.simulation.customers;

import io.otedama.account.Schedule;
import io.otedama.simulation.customers.Customer.Role;
import io.otedama.simulation.oracle.Destinations;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.World;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** What customers, the application's staff and thieves change in accounts while the pool runs. */
final class AccountChanges implements Feature {
    private static final List<Integer> FEES = Arrays.asList(null, 0, 200, 1_000);
    private static final int ROUTINE_STEPS = 2 * World.STEPS_PER_HOUR + 1;
    private static final int UNDECIDED_STEPS = 8 * World.STEPS_PER_HOUR;
    private static final int LONGEST_HOLD_STEPS = 10 * World.STEPS_PER_HOUR;

    private final Application application;
    private final int delaySteps;
    private final Map<String, Consumer<SplittableRandom>> changes = new LinkedHashMap<>();
    private World world;

    AccountChanges(Application application, int delaySteps) {
        this.application = application;
        this.delaySteps = delaySteps;
    }

    static Integer anyFee(SplittableRandom random) {
        return FEES.get(random.nextInt(FEES.size()));
    }

    static Long anyThreshold(World world, SplittableRandom random) {
        long subsidy = world.coin().subsidy();
        return Arrays.asList(null, subsidy / 50, subsidy).get(random.nextInt(3));
    }

    @Override
    public void install(World newWorld) {
        world = newWorld;
        Predicate<Customer> hasAddresses = customer -> !customer.payTo.isEmpty();
        offer("change-own-fee", any -> true, (customer, random) -> customer.feeBasisPoints = anyFee(random));
        offer("change-threshold", any -> true, (customer, random) -> customer.threshold = anyThreshold(world, random));
        offer("hold-account", customer -> !customer.isHeld, this::hold);
        if (world.choices().isChosen("names")) {
            offer("change-addresses", hasAddresses, AccountChanges::changeAddresses);
            offer("stolen-key", hasAddresses, this::steal);
            offer(
                    "change-schedule",
                    Customer::isNamed,
                    (customer, random) ->
                            customer.schedule = Schedule.values()[random.nextInt(Schedule.values().length)]);
        }
        boolean isRoutine = world.choices().chance("routineAccountChanges", 60);
        world.on(World.Hook.AFTER_MINING, () -> {
            if (isRoutine && world.step() % ROUTINE_STEPS == 0 && !world.fleet().isStopped()) {
                SplittableRandom random = world.choices().random("account change " + world.step());
                List.copyOf(changes.values())
                        .get(random.nextInt(changes.size()))
                        .accept(random);
            }
            application.customers().forEach(this::makePayable);
        });
        world.on(World.Hook.AFTER_MINING, this::excuseUnfundedTransactionFees);
    }

    /** Offers a change to one of the customers that it suits. */
    private void offer(String fault, Predicate<Customer> suits, BiConsumer<Customer, SplittableRandom> change) {
        changes.put(fault, random -> {
            List<Customer> suitable =
                    application.customers().stream().filter(suits).toList();
            if (!suitable.isEmpty()) {
                Customer customer = suitable.get(random.nextInt(suitable.size()));
                change.accept(customer, random);
                application.update(customer);
            }
        });
        world.addFault(fault, changes.get(fault));
    }

    private void hold(Customer customer, SplittableRandom random) {
        customer.isHeld = true;
        world.after(random.nextInt(1, LONGEST_HOLD_STEPS), () -> {
            customer.isHeld = false;
            application.update(customer);
        });
    }

    private static void changeAddresses(Customer customer, SplittableRandom random) {
        int half = Destinations.WHOLE / 2;
        customer.payTo = switch (random.nextInt(3)) {
            case 0 -> customer.oneNewAddress();
            case 1 -> customer.twoNewAddresses(random.nextInt(1, half));
            default -> Map.of(Collections.min(customer.payTo.keySet()), half, customer.newAddress(), half);
        };
    }

    /** The customer notices before the delay ends, but the pool may be down then. */
    private void steal(Customer customer, SplittableRandom random) {
        Map<String, Integer> own = customer.payTo;
        Map<String, Integer> thiefs = Map.of(customer.newAddress() + "-of-a-thief", Destinations.WHOLE);
        customer.payTo = thiefs;
        world.after(random.nextInt(1, delaySteps), () -> {
            if (customer.payTo.equals(thiefs)) {
                customer.payTo = own;
                application.update(customer);
            }
        });
    }

    /** Ends the settings under which a balance would outlast the simulation. */
    private void makePayable(Customer customer) {
        if (customer.role == Role.UNDECIDED && customer.payTo.isEmpty() && world.step() >= UNDECIDED_STEPS) {
            customer.payTo = customer.oneNewAddress();
            application.update(customer);
        }
        if (world.fleet().isStopped() && Application.isPaidSeldom(customer)) {
            customer.schedule = Schedule.EVERY_RUN;
            application.update(customer);
        }
    }

    /** A block that only customers without a fee share leaves the pool nothing to pay transaction fees from. */
    private void excuseUnfundedTransactionFees() {
        if (application.customers().stream()
                        .anyMatch(customer -> Integer.valueOf(0).equals(customer.feeBasisPoints))
                && !world.coins().stream()
                        .allMatch(coin -> world.paymentTerms(coin).minersPayFees())) {
            world.excuses().allow("FUNDS_SHORTFALL|WALLET_INSUFFICIENT_FUNDS|WALLET_BUSY", World.STEPS_PER_DAY);
        }
    }
}
