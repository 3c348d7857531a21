package io.otedama.simulation.regions;

import io.otedama.simulation.world.Commands;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.Miner;
import io.otedama.simulation.world.Settings;
import io.otedama.simulation.world.World;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Regional servers, whose shares the main pool books at the beginning of the next step. */
public final class Regions implements Feature {
    private static final List<String> NAMES = List.of("eu", "us");
    private static final String MAIN = "main";

    /** In the order of their next exchanges. One that a kill has interrupted stays first. */
    private final List<RegionalServer> servers = new ArrayList<>();

    private World world;
    private Broker broker;

    /** Decides whether the pool has regional servers, before the features that they rule out. */
    public static Feature choice() {
        return world -> world.choices().chance("regions", 25);
    }

    @Override
    public void install(World newWorld) {
        world = newWorld;
        if (!world.choices().isChosen("regions")) {
            return;
        }
        List<String> names = NAMES.subList(0, world.choices().pick("regionalServers", List.of(1, 2)));
        broker = new Broker(names);
        world.settings().addPart(builder -> builder.regionTransport(broker));
        Map<String, Object> section = world.settings().section("regions");
        section.put("keyFile", keyFile(MAIN).toString());
        section.put(
                "servers",
                names.stream()
                        .map(name -> Map.of("name", name, "key", publicKey(name)))
                        .toList());
        names.forEach(this::addServer);
        assignMiners();
        world.on(World.Hook.STEP_BEGUN, this::exchangeAll);
        new RegionFaults(broker, List.copyOf(servers)).install(world);
        new SecondMainPool(broker, servers.get(0)).install(world);
    }

    /** The operator keeps the keys outside the data directories, so that they survive the loss of one. */
    private Path keyFile(String owner) {
        return world.directory().resolve(owner + "-key").resolve("region.key");
    }

    private String publicKey(String owner) {
        return Commands.run(
                        "regions", "key", "--data", keyFile(owner).getParent().toString())
                .get(0);
    }

    private void addServer(String name) {
        Settings settings = world.settings()
                .copyOf("family", "chains", "firmware", "difficulty", "listen")
                .set("nodes", world.coin().urlFor(name))
                .set("http", "off");
        if (world.coins().size() > 1) {
            settings.set(
                    "merged",
                    world.coins().stream()
                            .skip(1)
                            .map(coin -> Map.of("chain", coin.name(), "nodes", coin.urlFor(name)))
                            .toList());
        }
        settings.addPart(builder -> builder.regionTransport(broker));
        Map<String, Object> section = settings.section("region");
        section.putAll(Map.of(
                "name",
                name,
                "mainKey",
                publicKey(MAIN),
                "keyFile",
                keyFile(name).toString()));
        int hours = world.choices().number("maxLagHours", List.of(0, 0, 1, 4));
        Optional<Duration> maxLag = hours == 0 ? Optional.empty() : Optional.of(Duration.ofHours(hours));
        maxLag.ifPresent(lag -> section.put("maxLag", lag.toSeconds()));
        RegionalServer server = new RegionalServer(world, name, settings, broker, maxLag);
        servers.add(server);
        world.onClose(server::stop);
    }

    /** A miner with a hardware floor stays at the main pool, where the operator pins its difficulty. */
    private void assignMiners() {
        List<Miner> miners = List.copyOf(world.fleet().miners());
        for (int i = 0; i < miners.size(); i++) {
            int place = i % (servers.size() + 1);
            if (place > 0 && miners.get(i).hardwareFloor() == 0) {
                world.fleet().assign(miners.get(i), servers.get(place - 1));
            }
        }
        Miner first = miners.get(0);
        Miner secondRig = new Miner(first.name(), first.workPerStep() / 2, 0, 0, first.hasSmallCoinbaseLimit(), 0);
        world.fleet().add(secondRig);
        world.fleet().assign(secondRig, servers.get(servers.size() - 1));
    }

    private void exchangeAll() {
        for (int i = 0; i < servers.size() && world.host().isUp(); i++) {
            RegionalServer server = servers.get(0);
            if (server.canStart()) {
                server.beginStart();
            }
            if (server.isUp() && broker.isAvailable()) {
                broker.release(server.name(), new Exchange(world, server)::run);
            } else if (server.isUp()) {
                server.awaitStart();
            }
            if (world.host().isUp() || server.hasContact()) {
                Collections.rotate(servers, -1);
            }
        }
    }
}
