package io.otedama.simulation.feature;

import io.otedama.simulation.world.CrashImage;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/** A planned move to another host, as in {@code docs/runbooks/upgrade.md}. It may take days, and excuses nothing. */
public final class HostMoves implements Feature {
    /** The hashes of the owners' links before the move; null unless the pool is moving. */
    private List<String> links;

    @Override
    public void install(World world) {
        if (!world.choices().isChosen("cluster")) {
            world.addFault("move-host", fault -> {
                links = ownerLinks(world);
                world.host().stop();
                replaceWithCopy(world.directory().resolve("data"));
                int steps = fault.nextInt(World.STEPS_PER_HOUR + 1, 2 * World.STEPS_PER_DAY);
                world.keepDown(steps);
                world.after(steps, () -> world.note("the pool starts on its new host"));
            });
            world.on(World.Hook.STARTED, () -> {
                if (links != null && !ownerLinks(world).containsAll(links)) {
                    throw new AssertionError("the move has revoked an owner's link");
                }
                links = null;
            });
        }
    }

    private static List<String> ownerLinks(World world) {
        return world.payees().stream()
                .flatMap(name -> world.host().pool().accounts().registered(name).stream())
                .map(account -> account.owner().linkHash())
                .filter(hash -> !hash.isEmpty())
                .toList();
    }

    private static void replaceWithCopy(Path data) {
        try {
            Path original = Files.move(data, data.resolveSibling("old-host"));
            try (Stream<Path> files = Files.walk(original)) {
                for (Path file : files.toList()) {
                    Files.copy(file, data.resolve(original.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
                }
            }
            CrashImage.delete(original);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
