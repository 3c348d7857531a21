package io.otedama.simulation.customers;

import io.otedama.Accounts;
import io.otedama.account.RegisteredAccount;
import io.otedama.error.PoolException;
import io.otedama.health.HealthCode;
import io.otedama.simulation.world.Issue;
import io.otedama.simulation.world.World;
import io.otedama.spi.SharedCredentials;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The customers who have a contact. It stands in for the notifier, which runs on the real clock. */
final class Mailboxes {
    private static final Pattern NAMED_CUSTOMERS = Pattern.compile("to reach \\d+ customers?: ([\\w-]+(?:, [\\w-]+)*)");

    private final World world;
    private final Consumer<Customer> onWarning;
    private final Map<Customer, Integer> downUntilSteps = new LinkedHashMap<>();

    Mailboxes(World world, Consumer<Customer> onWarning) {
        this.world = world;
        this.onWarning = onWarning;
        world.on(World.Hook.AFTER_MINING, this::deliverWarnings);
        world.operator().waitsOn(HealthCode.OVERDUE_ADDRESS_WARNING);
        world.excuses().allowIf(HealthCode.OVERDUE_ADDRESS_WARNING.name(), this::namesOnlyUnreachableCustomers);
    }

    private boolean namesOnlyUnreachableCustomers(Issue issue) {
        // Health may be read before the step's delivery.
        Set<String> unreachable = downUntilSteps.keySet().stream()
                .filter(customer -> world.step() <= downUntilSteps.get(customer) + 1)
                .map(customer -> customer.miner)
                .collect(Collectors.toSet());
        Matcher named = NAMED_CUSTOMERS.matcher(issue.detail());
        return named.find() && unreachable.containsAll(List.of(named.group(1).split(", ")));
    }

    void takeDown(Customer customer, int steps) {
        world.note("the mailbox of " + customer.miner + " is down for " + steps + " steps");
        downUntilSteps.merge(customer, world.step() + steps, Math::max);
    }

    int stepsUntilUp(Customer customer) {
        return Math.max(0, downUntilSteps.getOrDefault(customer, 0) - world.step());
    }

    /** Journals the customer's contact, as the notifier does from its file after a restore. */
    void list(Customer customer) {
        if (downUntilSteps.containsKey(customer)) {
            unlessKilled(() -> accounts()
                    .credentials()
                    .write(List.of(SharedCredentials.Entry.ofContacts(customer.miner, 1, List.of("mailbox")))));
        }
    }

    private void deliverWarnings() {
        if (!world.host().isUp()) {
            return;
        }
        List<RegisteredAccount> warned = new ArrayList<>();
        for (Customer customer : downUntilSteps.keySet()) {
            accounts()
                    .registered(customer.miner)
                    .filter(account ->
                            stepsUntilUp(customer) == 0 && !account.unwarned().isEmpty())
                    .ifPresent(account -> {
                        world.note("the warning reaches " + account.name());
                        onWarning.accept(customer);
                        warned.add(account);
                    });
        }
        if (!warned.isEmpty()) {
            unlessKilled(() -> accounts().recordWarnings(warned));
        }
    }

    private void unlessKilled(Runnable write) {
        try {
            write.run();
        } catch (PoolException e) {
            if (world.host().isUp()) {
                throw e;
            }
        }
    }

    private Accounts accounts() {
        return world.host().pool().accounts();
    }
}
