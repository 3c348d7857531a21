package io.otedama.simulation.regions;

import io.otedama.health.HealthCode;
import io.otedama.operator.AcceptRegionLossAction;
import io.otedama.simulation.oracle.Terms;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.Issue;
import io.otedama.simulation.world.World;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** The failures of the broker and of regional servers, the issues that they explain, and the remedies. */
final class RegionFaults implements Feature {
    private static final int BACKUP_STEPS = 6 * World.STEPS_PER_HOUR;
    private static final int FIRST_BACKUP_STEP = 4;
    private static final String UNBOOKED = "CREDIT_REGION_UNBOOKED";

    private final Broker broker;
    private final List<RegionalServer> servers;

    /** The servers whose lost journal the operator has yet to accept. */
    private final Set<String> replaced = new HashSet<>();

    /** The servers that may have work from before the latest change of the scheme or fee that is not settled yet. */
    private final Set<String> repriced = new HashSet<>();
    /** The servers that the operator has yet to review after a restore. */
    private final Set<String> unreviewed = new HashSet<>();

    private Set<String> replacedInBackup = Set.of();
    private Set<String> repricedSinceBackup = Set.of();
    private String price = "";
    private World world;

    /** Whether the operator accepts a server's loss before it has caught up, so that its work can follow the sheet. */
    private boolean isImpatient;

    RegionFaults(Broker broker, List<RegionalServer> servers) {
        this.broker = broker;
        this.servers = servers;
    }

    @Override
    public void install(World newWorld) {
        world = newWorld;
        isImpatient = world.restores().usesSheet() && world.choices().chance("impatient", 40);
        world.addFault("broker-outage", this::beginOutage);
        world.addFault("lost-topics", fault -> loseTopics());
        addServerFault("region-kill", (server, fault) -> server.kill(fault.nextBoolean() ? 1 : fault.nextInt(2, 24)));
        addServerFault("region-wipe", (server, fault) -> replace(server, server::wipe));
        addServerFault(
                "region-restore",
                (server, fault) -> replace(server, server.hasBackup() ? server::restore : server::wipe));
        world.on(World.Hook.AFTER_MINING, () -> {
            if (world.step() % BACKUP_STEPS == FIRST_BACKUP_STEP
                    && !world.fleet().isStopped()) {
                servers.stream().filter(RegionalServer::isUp).forEach(RegionalServer::backUp);
            }
        });
        world.on(World.Hook.BACKED_UP, () -> {
            observePrice();
            replacedInBackup = Set.copyOf(replaced);
            repricedSinceBackup = Set.copyOf(repriced);
        });
        world.on(World.Hook.RESTORED, () -> {
            replaced.addAll(replacedInBackup);
            repriced.addAll(repricedSinceBackup);
            unreviewed.addAll(names());
        });
        world.on(World.Hook.STARTED, this::observePrice);
        // A start runs the servers' checks before the broker has delivered the previous step
        world.on(World.Hook.STARTED, () -> world.excuses().allow(UNBOOKED, 0));
        world.on(World.Hook.STEP_BEGUN, () -> servers.forEach(this::excuseIssues));
        world.operator().on(HealthCode.REGION_RESTORE_UNREVIEWED, this::reviewRestore);

        world.operator().on(Set.of(HealthCode.REGION_JOURNAL_REPLACED, HealthCode.REGION_REPRICED), this::acceptLoss);
        world.operator()
                .waitsOn(
                        HealthCode.REGION_LAGGING,
                        HealthCode.BROKER_UNREACHABLE,
                        HealthCode.REGION_UNHEALTHY,
                        HealthCode.CREDIT_REGION_UNBOOKED);
    }

    private void addServerFault(String name, BiConsumer<RegionalServer, SplittableRandom> action) {
        world.addFault(name, fault -> {
            RegionalServer server = servers.get(fault.nextInt(servers.size()));
            world.note(server.name() + (server.isUp() ? " goes down" : " is down already"));
            if (server.isUp()) {
                action.accept(server, fault);
            }
        });
    }

    private void beginOutage(SplittableRandom fault) {
        if (broker.isAvailable()) {
            int steps = fault.nextInt(2, 40);
            world.note("the broker is down for " + steps + " steps");
            broker.setAvailable(false);
            world.excuses().allow("BROKER_UNREACHABLE", steps - 1);
            world.after(steps, () -> broker.setAvailable(true));
        }
    }

    /** The servers first send this step's shares, so that they have to notice the loss. */
    private void loseTopics() {
        Exchange.send(world.time());
        servers.forEach(server -> broker.clear(server.name()));
    }

    private void replace(RegionalServer server, Runnable loss) {
        replaced.add(server.name());
        world.fire(World.Hook.BEFORE_REGION_LOSS);
        loss.run();
    }

    private void excuseIssues(RegionalServer server) {
        String component = "^region " + server.name() + ": ";
        if (!server.hasContact()) {
            world.excuses().allow(component + "REGION_LAGGING|^main pool: MAIN_POOL_LAGGING", 0);
            world.excuses().allow(UNBOOKED, 1);
            if (server.isNearMaxLag()) {
                world.excuses().allow("^(stratum|main pool): MAIN_POOL_NO_CONTACT", 0);
            }
        }
        if (server.hasContact() && isReportedUp(server)) {
            repriced.remove(server.name()); // All its earlier work is booked, and no alarm is pending.
        }
        if (repriced.contains(server.name())) {
            world.excuses().allow(component + "REGION_REPRICED", 0);
        }
        if (unreviewed.contains(server.name())) {
            world.excuses().allow("^regional restore: REGION_RESTORE_UNREVIEWED", 0);
        }
        if (replaced.contains(server.name())) {
            world.excuses().allow(component + "REGION_JOURNAL_REPLACED", 0);
        }
        if (!server.issues().isEmpty()) { // Those need an excuse of their own.
            world.excuses().allow(component + "REGION_UNHEALTHY", 1);
        }
    }

    private Set<String> names() {
        return servers.stream().map(RegionalServer::name).collect(Collectors.toSet());
    }

    /** The scheme and the fee change only with a start of the pool. */
    private void observePrice() {
        Terms terms = world.oracle().terms();
        String present = terms.scheme() + " " + terms.feeBasisPoints();
        if (!price.isEmpty() && !price.equals(present)) {
            repriced.addAll(names());
            repricedSinceBackup = names();
        }
        price = present;
    }

    private boolean isReportedUp(RegionalServer server) {
        return world.host().isUp()
                && Issue.of(world.host().health()).stream()
                        .noneMatch(issue -> issue.component().equals("region " + server.name()));
    }

    private void reviewRestore(Issue issue) {
        List<String> listed = List.of(issue.detail().replaceFirst(".*: ", "").split(", "));
        for (RegionalServer server : servers) {
            if (listed.contains(server.name())
                    && (server.hasContact() || isImpatient)
                    && world.host().isUp()) {
                if (!server.hasContact()) {
                    world.note("the operator stops waiting for " + server.name());
                    world.restores().expectSecondSheet();
                }
                acceptLossOf(server.name());
            }
        }
    }

    private void acceptLoss(Issue issue) {
        acceptLossOf(issue.component().substring("region ".length()));
    }

    private void acceptLossOf(String name) {
        world.note("the operator accepts the loss of " + name);
        world.time().runWithTimers(() -> {
            if (world.choices().isChosen("ownStorage")) { // No command reaches that journal.
                world.poolCoin(world.coin()).treasury().operatorLedger().apply(new AcceptRegionLossAction(name));
            } else {
                world.host().command("regions", "accept-loss", name);
            }
        });
        if (world.host().isUp()) {
            replaced.remove(name);
            unreviewed.remove(name);
        }
    }
}
