package io.otedama.simulation.year;

import io.otedama.simulation.customers.HostedCustomers;
import io.otedama.simulation.world.Miner;
import io.otedama.simulation.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Miners who come and go, and what a hosting pool's customers change in their accounts. */
final class Clientele {
    private static final int FIRST_MINERS = 4;

    /** On the small scale. The first miners together find a block in every dozen simulated steps. */
    private static final int MEAN_WORK_PER_STEP = 40;

    private static final List<String> ACCOUNT_EVENTS = List.of(
            "change-addresses",
            "owner-request",
            "approved-request",
            "change-own-fee",
            "change-threshold",
            "change-schedule",
            "hold-account");

    private final World world;
    private final Agenda agenda;
    private final Optional<HostedCustomers> customers;
    private final List<FaultyFarm> farms = new ArrayList<>();
    private final List<String> mining = new ArrayList<>();

    Clientele(World world, Agenda agenda, Optional<SignerRoutine> signer) {
        this.world = world;
        this.agenda = agenda;
        this.customers = world.choices().isChosen("names") ? Optional.of(new HostedCustomers(world)) : Optional.empty();
        customers.ifPresent(hosted -> signer.ifPresent(routine -> routine.follow(hosted)));
    }

    void install() {
        SplittableRandom first = world.choices().random("miners");
        IntStream.range(0, FIRST_MINERS).forEach(number -> join(first));
        agenda.offer("miner-joins", this::join);
        agenda.offer("miner-leaves", () -> mining.size() > 2, random -> {
            world.fleet().setSwitchedOff(mining.remove(random.nextInt(mining.size())), true);
            world.fleet().disconnect();
        });
        world.fleet().beforeSkip(millis -> farms.forEach(farm -> farm.mineUntil(millis)));
        agenda.offer(
                "farm-faults",
                () -> FaultyFarm.isPossible(world, agenda),
                random -> farms.add(FaultyFarm.open(world, agenda, signUp(), random)));
        if (customers.isPresent()) {
            ACCOUNT_EVENTS.forEach(kind -> agenda.adopt(kind, "the application stores"));
        }
    }

    private String signUp() {
        String name = "miner-" + (world.payees().size() + 1);
        world.payees().add(name);
        customers.ifPresent(hosted -> hosted.signUp(name));
        return name;
    }

    private void join(SplittableRandom random) {
        String name = signUp();
        long work = world.scale().scale(random.nextInt(MEAN_WORK_PER_STEP / 2, 3 * MEAN_WORK_PER_STEP / 2));
        world.fleet().add(new Miner(name, work, 0, 0, random.nextBoolean(), 0));
        mining.add(name);
    }
}
