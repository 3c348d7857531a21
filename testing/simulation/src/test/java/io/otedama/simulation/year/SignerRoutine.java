package io.otedama.simulation.year;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.health.HealthCode;
import io.otedama.signer.SignerNotice;
import io.otedama.simulation.customers.HostedCustomers;
import io.otedama.simulation.signer.SignerHost;
import io.otedama.simulation.world.Issue;
import io.otedama.simulation.world.RegtestCoin;
import io.otedama.simulation.world.World;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** The signer to which the pool moves, which of its notices are true, and the one command that a change of address takes. */
final class SignerRoutine {
    private static final Pattern CHANGE = Pattern.compile("account (\\S+) changed");
    private static final Pattern AMOUNT = Pattern.compile("(\\w+)=\\d+");

    /** As in the guide. */
    private static final long DAILY_LIMIT = 2_000_000;

    private final World world;
    private final SignerHost host;
    private final Set<String> outflows = new HashSet<>();
    private final Map<String, Set<String>> addresses = new HashMap<>();

    /** The addresses that each account has had since its allowance was last moved, if they have changed. */
    private final Map<String, Set<String>> unmoved = new HashMap<>();

    private int lastUpStep;

    /** Whether the pool has been stopped for an hour since the notices were last read. */
    private boolean wasDown;

    SignerRoutine(World world, Agenda agenda) {
        this.world = world;
        this.host = new SignerHost(world, (RegtestCoin) world.coin(), List.of());
        host.setDailyLimit(DAILY_LIMIT);
        world.onClose(host::close);
        agenda.offer("signer-restart", host::isInitialised, random -> host.restart());
        agenda.alarms().declare(HealthCode.SIGNER_ADDRESS_CHANGED, this::asksForMoves, this::move);
        agenda.alarms().declare(HealthCode.SIGNER_REFUSES, this::asksForMoves, this::move);
        world.on(World.Hook.BEFORE_MINING, () -> {
            checkNotices();
            lastUpStep = world.step();
            wasDown = false;
        });
        world.on(World.Hook.BEFORE_START, () -> wasDown |= world.step() - lastUpStep >= World.STEPS_PER_HOUR);
        world.on(World.Hook.FINISHED, this::checkReplacedAddresses);
    }

    void follow(HostedCustomers customers) {
        world.on(
                World.Hook.BEFORE_TIMERS,
                () -> customers.addresses().forEach((name, current) -> {
                    Set<String> former = addresses.put(name, current);
                    if (former != null && !former.equals(current)) {
                        Set<String> affected = unmoved.computeIfAbsent(name, absent -> new HashSet<>());
                        affected.addAll(former);
                        affected.addAll(current);
                    }
                }));
    }

    void start() {
        assertThat(host.initialise()).as("the signer accepts the wallet").isTrue();
        host.supervise();
        host.poolSettings().forEach(world.settings()::set);
    }

    /** Ignores an address of the wallet that the pool has before its signer. */
    void addIncome(String address) {
        if (host.isInitialised() || !world.host().isUp()) {
            host.addIncome(List.of(address));
        }
    }

    /** The signer cannot tell a withdrawal from a theft of its keys, so it may report each once. */
    void onOutflow(String txid) {
        outflows.add(txid);
    }

    private static List<String> find(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }

    boolean asksForMoves(Issue issue) {
        List<String> commands = Alarms.commandsIn(issue.detail());
        List<String> accounts = find(CHANGE, issue.detail());
        return !accounts.isEmpty()
                && unmoved.keySet().containsAll(accounts)
                && !commands.isEmpty()
                && commands.stream().allMatch(command -> command.startsWith("signer move "))
                && namesOnlyUnmoved(issue.detail());
    }

    private boolean namesOnlyUnmoved(String text) {
        List<String> named = find(AMOUNT, text);
        return !named.isEmpty()
                && unmoved.values().stream().flatMap(Set::stream).toList().containsAll(named);
    }

    void move(Issue issue) {
        checkNotices();
        for (String command : Alarms.commandsIn(issue.detail())) {
            world.note("the operator runs " + command);
            host.command(command);
        }
        find(CHANGE, issue.detail()).forEach(unmoved::remove);
    }

    private void checkNotices() {
        while (!host.notices().isEmpty()) {
            SignerNotice notice = host.notices().remove();
            boolean isTrue = switch (notice.kind()) {
                case STARTED, DAILY_REPORT -> true;
                case REFUSED -> namesOnlyUnmoved(notice.message());
                case UNSIGNED_SEND -> outflows.removeIf(notice.message()::contains);
                case POOL_OFFLINE, UNDIVIDED -> wasDown;
                case FAILING -> false;
            };
            if (!isTrue) {
                throw new AssertionError("false notice: " + notice + "; " + host.status());
            }
            if (notice.kind() != SignerNotice.Kind.DAILY_REPORT) {
                world.note(host + " notifies " + notice.kind());
            }
        }
    }

    private void checkReplacedAddresses() {
        if (host.isInitialised()) {
            Set<String> replaced = world.undividedDebts(world.coin()).replacedAddresses();
            assertThat(host.status().allowances().keySet())
                    .as("addresses with an allowance")
                    .noneMatch(replaced::contains);
        }
    }
}
