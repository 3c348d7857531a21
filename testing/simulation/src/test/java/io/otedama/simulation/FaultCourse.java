package io.otedama.simulation;

import io.otedama.simulation.customers.CustomerAccounts;
import io.otedama.simulation.family.FamilyChain;
import io.otedama.simulation.feature.Approvals;
import io.otedama.simulation.feature.Backups;
import io.otedama.simulation.feature.BitcoinLikeChain;
import io.otedama.simulation.feature.CatchingUp;
import io.otedama.simulation.feature.ChainFaults;
import io.otedama.simulation.feature.Cluster;
import io.otedama.simulation.feature.ContinuousBackups;
import io.otedama.simulation.feature.Corrections;
import io.otedama.simulation.feature.Crashes;
import io.otedama.simulation.feature.FeeMarket;
import io.otedama.simulation.feature.Funds;
import io.otedama.simulation.feature.LostInputs;
import io.otedama.simulation.feature.MergedMining;
import io.otedama.simulation.feature.Miners;
import io.otedama.simulation.feature.Monitoring;
import io.otedama.simulation.feature.OutcomeRemedies;
import io.otedama.simulation.feature.Overload;
import io.otedama.simulation.feature.PaymentRemedies;
import io.otedama.simulation.feature.Payments;
import io.otedama.simulation.feature.PayoutHolds;
import io.otedama.simulation.feature.PayoutSchemes;
import io.otedama.simulation.feature.ReducedCredits;
import io.otedama.simulation.feature.Trials;
import io.otedama.simulation.feature.Upstreams;
import io.otedama.simulation.feature.WalletRoutine;
import io.otedama.simulation.feature.WrongClock;
import io.otedama.simulation.regions.Regions;
import io.otedama.simulation.restore.RestoreProcedure;
import io.otedama.simulation.signer.Signers;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.World;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** A pool with any features, which meets faults for a few days. Every step is simulated. */
final class FaultCourse implements Course {
    private final World world;

    FaultCourse(World world) {
        this.world = world;
    }

    /** In the order of installation: a feature may depend on the choices of those before it. */
    private static List<Feature> features() {
        return List.of(
                new FamilyChain(),
                Regions.choice(),
                Upstreams.choice(),
                Signers.choice(),
                new BitcoinLikeChain(),
                new MergedMining(),
                new Upstreams(),
                new Cluster(),
                new Miners(),
                new Overload(),
                CustomerAccounts.choice(),
                new PayoutSchemes(),
                new FeeMarket(),
                new Payments(),
                new PaymentRemedies(),
                new PayoutHolds(),
                new Approvals(),
                new OutcomeRemedies(),
                new Funds(),
                new ReducedCredits(),
                new CustomerAccounts(),
                new Corrections(),
                new ChainFaults(),
                new Crashes(),
                new WrongClock(),
                new CatchingUp(),
                new LostInputs(),
                new Backups(),
                new RestoreProcedure(),
                new ContinuousBackups(),
                new WalletRoutine(),
                new Monitoring(),
                new Trials(),
                new Regions(),
                new Signers());
    }

    @Override
    public void install() {
        features().forEach(feature -> feature.install(world));
    }

    @Override
    public int days() {
        return world.choices().number("days", List.of(1, 2, 2, 3));
    }

    /** Uses only some kinds of fault in each history, so that those meet each other often. */
    @Override
    public List<Event> drawHistory(int steps) {
        int count = world.choices().number("faults", List.of(0, 2, 4, 8, 8, 16));
        List<String> kinds = world.faults().keySet().stream()
                .filter(kind -> world.choices().random("use " + kind).nextInt(100) < 40)
                .toList();
        List<Event> events = new ArrayList<>();
        SplittableRandom random = world.choices().random("history");
        for (int i = 0; i < count && !kinds.isEmpty(); i++) {
            events.add(new Event(random.nextInt(1, steps), kinds.get(random.nextInt(kinds.size()))));
        }
        if (count > 0) {
            world.aimedFaults()
                    .forEach((kind, isAimedAt) -> IntStream.range(1, steps)
                            .filter(isAimedAt)
                            .forEach(step -> events.add(new Event(step, kind))));
        }
        events.sort(Comparator.comparingInt(Event::step));
        return events;
    }

    @Override
    public void inject(Event event) {
        if (world.host().isUp()) {
            world.fire(World.Hook.BEFORE_INTERVENTION);
            world.note("fault: " + event.fault());
            world.faults().get(event.fault()).accept(world.choices().random(event.toString()));
        } else {
            world.note("skipped because the pool is down: " + event.fault());
        }
    }

    @Override
    public int nextStep(int nextEventStep) {
        return world.step() + 1;
    }

    @Override
    public boolean isUnfinished() {
        return false;
    }
}
