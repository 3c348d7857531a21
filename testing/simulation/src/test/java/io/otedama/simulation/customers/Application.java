package io.otedama.simulation.customers;

import io.otedama.AccountPayout;
import io.otedama.Accounts;
import io.otedama.account.Account;
import io.otedama.account.Payout;
import io.otedama.account.Schedule;
import io.otedama.simulation.customers.Customer.Role;
import io.otedama.simulation.oracle.Destinations;
import io.otedama.simulation.world.Coin;
import io.otedama.simulation.world.World;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/**
 * The application that embeds the pool. It copies its customers' settings to the pool, repeats a request whose outcome a
 * kill has hidden, and after a restore repeats what the backup lacks. It tells the oracle what it has asked for.
 */
final class Application {
    /** A warning that takes longer restarts the address delay. */
    private static final int PROMPT_WARNING_STEPS = 1;

    private final World world;
    private final int delaySteps;
    private final int stepsBehindRestore;
    private final boolean startsWithWallet;
    private final List<Customer> customers = new ArrayList<>();
    private final AddressHistory addresses;
    private final Mailboxes mailboxes;

    /** The customers whose settings the pool may lack, with the step in which to store them. */
    private final Map<Customer, Integer> outdated = new LinkedHashMap<>();

    private final Set<Customer> registered = new HashSet<>();
    private final Map<Customer, Integer> delayedUntilSteps = new LinkedHashMap<>();

    Application(World world, int delaySteps) {
        this.world = world;
        this.addresses = new AddressHistory(world, customers);
        this.mailboxes = new Mailboxes(world, this::onWarning);
        this.delaySteps = delaySteps;
        this.stepsBehindRestore = world.choices().pick("stepsBehindRestore", List.of(0, 4, 24));
        this.startsWithWallet = world.settings().has("wallet");
        world.on(World.Hook.STARTED, this::onStart);
        world.on(World.Hook.AFTER_MINING, () -> storeUntil(world.step()));
        world.on(World.Hook.RESTORED, this::onRestore);
        world.restores()
                .onApproval(draft -> customers.forEach(
                        customer -> addUndividedDebt(customer, draft.coin(), draft.credit(customer.miner))));
    }

    /** Notes a credit to a name that no division at a signer backs. */
    void addUndividedDebt(Customer customer, Coin coin, long amount) {
        payTo(customer, coin)
                .keySet()
                .forEach(address -> world.undividedDebts(coin).add(coin.addressOf(address), amount));
    }

    List<Customer> customers() {
        return customers;
    }

    void signUp(Customer customer) {
        customers.add(customer);
        update(customer);
    }

    /** Returns whether the application credits a customer in its own ledger. Addresses need a wallet. */
    boolean settles(Customer customer, Coin coin) {
        return customer.role == Role.SETTLED || (customer.isNamed() && coin.equals(world.coin()) && !startsWithWallet);
    }

    /** Stores a customer's changed settings, now if the pool is up. */
    void update(Customer customer) {
        if (customer.needsAccount() || registered.contains(customer)) {
            registered.add(customer);
            markOutdated(customer, world.step());
            storeUntil(world.step());
        }
    }

    /** Stores everything that the pool may lack, and returns whether that has succeeded. */
    boolean catchUp() {
        storeUntil(Integer.MAX_VALUE);
        return outdated.isEmpty();
    }

    private void markOutdated(Customer customer, int dueStep) {
        outdated.put(customer, dueStep);
        world.accountTerms().set(customer.miner, customer.threshold, 0, Integer.MAX_VALUE);
    }

    private void onRestore() {
        customers.stream()
                .filter(registered::contains)
                .forEach(customer -> markOutdated(customer, world.step() + stepsBehindRestore));
    }

    /** A name that the backup lacks cannot log in, so it does not wait. */
    private void onStart() {
        for (Customer customer : customers) {
            if (customer.isNamed() && accounts().find(customer.miner).isEmpty()) {
                markOutdated(customer, world.step());
            }
        }
        storeUntil(world.step());
    }

    private void storeUntil(int dueStep) {
        for (Customer customer : List.copyOf(outdated.keySet())) {
            if (world.host().isUp() && outdated.get(customer) <= dueStep) {
                store(customer, accounts -> accounts().putAll(accounts).join());
            }
        }
    }

    private Accounts accounts() {
        return world.host().pool().accounts();
    }

    /** Returns whether the pool is up and has the customer's settings. */
    boolean isCurrent(Customer customer) {
        return world.host().isUp() && !outdated.containsKey(customer);
    }

    /** Runs a request that may revert addresses, and then stores these customers again. */
    void storeAfter(Set<Customer> affected, Runnable request) {
        affected.forEach(customer -> markOutdated(customer, world.step()));
        request.run();
        storeUntil(world.step());
    }

    void takeMailboxDown(Customer customer, int steps) {
        mailboxes.takeDown(customer, steps);
    }

    private void onWarning(Customer customer) {
        delayedUntilSteps.merge(customer, world.step() + delaySteps + 1, Math::max);
        if (isCurrent(customer)) {
            setTerms(customer);
        }
    }

    /** Ends the delay of the address that a customer has requested. */
    void approve(Customer customer) {
        store(customer, accounts -> {
            for (Coin coin : world.coins()) {
                world.oracle()
                        .destinations(coin)
                        .request(
                                customer.miner,
                                payTo(customer, coin),
                                world.time().trueMillis());
                for (Payout.Part part : payout(customer, coin).payTo()) {
                    accounts()
                            .approveAddress(customer.miner, ticker(coin), part.address())
                            .join();
                }
            }
            delayedUntilSteps.remove(customer);
        });
    }

    /** Brings a customer's settings into the pool by the given request. After a kill, the application stores them itself. */
    void store(Customer customer, Consumer<List<Account>> request) {
        world.note("the application stores " + customer);
        outdated.put(customer, world.step());
        mailboxes.list(customer);
        if (!world.host().isUp()) {
            return;
        }
        announce(customer);
        try {
            request.accept(accountsOf(customer));
        } catch (CompletionException e) {
            if (world.host().isUp()) {
                throw e;
            }
        }
        if (world.host().isUp()) {
            outdated.remove(customer);
            confirm(customer);
        }
    }

    /** Tells the oracle what a request allows. That counts even if the pool is killed before it responds. */
    private void announce(Customer customer) {
        world.oracle().setOwnFee(customer.miner, customer.feeBasisPoints);
        Optional<Account> stored = accounts().find(customer.miner);
        addresses.beforeStoring(customer, stored.map(Account::version).orElse(0L));
        for (Coin coin : world.coins()) {
            int warningSteps = payTo(customer, coin).isEmpty() ? 0 : mailboxes.stepsUntilUp(customer);
            // A warning may be delivered earlier in its step than this request is made in its own.
            int lateSteps = warningSteps - 1 > PROMPT_WARNING_STEPS ? warningSteps - 1 : 0;
            long delayMillis = stored.isPresent() ? (lateSteps + delaySteps) * World.STEP.toMillis() : 0;
            Destinations destinations = world.oracle().destinations(coin);
            if (customer.isNamed()) {
                destinations.request(
                        customer.miner, payTo(customer, coin), world.time().trueMillis() + delayMillis);
            }
            if (stored.isPresent() && !hasSameAddresses(stored.get().payout(ticker(coin)), payout(customer, coin))) {
                delayedUntilSteps.put(customer, world.step() + Math.max(delaySteps, warningSteps) + 1);
            }
            if (!customer.isHeld) {
                destinations.release(customer.miner);
            }
        }
    }

    private static boolean hasSameAddresses(Payout one, Payout other) {
        return Set.copyOf(one.payTo()).equals(Set.copyOf(other.payTo()));
    }

    /** Tells the oracle what a stored account forbids. */
    private void confirm(Customer customer) {
        long now = world.time().trueMillis();
        for (Coin coin : world.coins()) {
            Destinations destinations = world.oracle().destinations(coin);
            if (customer.isNamed()) {
                destinations.confirm(customer.miner, now);
            }
            // A coinbase still pays a held address its part of the block
            boolean isPaidInCoinbase = !customer.isNamed()
                    && coin.equals(world.coin())
                    && world.choices().isChosen("direct");
            if (customer.isHeld && !isPaidInCoinbase) {
                destinations.hold(customer.miner, now);
            }
            if (customer.isNamed()) {
                destinations.limitToExistingPayments(customer.miner, inPayments(customer, coin));
            }
        }
        setTerms(customer);
    }

    private void setTerms(Customer customer) {
        int periodSteps = customer.schedule == Schedule.DAILY ? World.STEPS_PER_DAY : 0;
        world.accountTerms().set(customer.miner, customer.threshold, periodSteps, deferredUntilStep(customer));
    }

    private long inPayments(Customer customer, Coin coin) {
        AccountPayout payout = world.poolCoin(coin).treasury().account(customer.miner);
        return payout.transferred()
                - payout.unpaidTransfers().values().stream()
                        .mapToLong(Long::longValue)
                        .sum();
    }

    private int deferredUntilStep(Customer customer) {
        boolean lacksAddress = customer.role == Role.UNDECIDED && customer.payTo.isEmpty();
        return customer.isHeld || lacksAddress || isPaidSeldom(customer)
                ? Integer.MAX_VALUE
                : Math.max(world.step(), delayedUntilSteps.getOrDefault(customer, 0));
    }

    /** Returns whether the next payout can be later than the end of a simulation. */
    static boolean isPaidSeldom(Customer customer) {
        return customer.schedule == Schedule.WEEKLY || customer.schedule == Schedule.MONTHLY;
    }

    /** A name is one account for all coins. A miner without one has an address, and so an account, in each coin. */
    private List<Account> accountsOf(Customer customer) {
        return customer.isNamed()
                ? List.of(account(customer.miner, customer, world.coins()))
                : world.coins().stream()
                        .map(coin -> account(coin.addressOf(customer.miner), customer, List.of(coin)))
                        .toList();
    }

    private Account account(String name, Customer customer, List<Coin> coins) {
        Account account = accounts()
                .find(name)
                .orElse(Account.named(name))
                .withSchedule(customer.schedule)
                .withHeld(customer.isHeld);
        for (Coin coin : coins) {
            account = account.withPayout(ticker(coin), payout(customer, coin));
        }
        return customer.feeBasisPoints == null ? account.withPoolFee() : account.withFee(customer.feeBasisPoints);
    }

    private Payout payout(Customer customer, Coin coin) {
        List<Payout.Part> parts = payTo(customer, coin).entrySet().stream()
                .map(part -> new Payout.Part(coin.addressOf(part.getKey()), part.getValue()))
                .toList();
        return new Payout(parts, customer.threshold);
    }

    private Map<String, Integer> payTo(Customer customer, Coin coin) {
        return settles(customer, coin) ? Map.of() : customer.payTo;
    }

    private String ticker(Coin coin) {
        return world.poolCoin(coin).ticker();
    }
}
