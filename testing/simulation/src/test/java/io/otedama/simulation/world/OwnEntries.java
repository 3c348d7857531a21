package io.otedama.simulation.world;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/** The operator's record of its own ledger entries, which shows those that a restore has lost. */
public final class OwnEntries<T> {
    private final List<T> sinceBackup = new ArrayList<>();
    private final Queue<T> lost = new ArrayDeque<>();

    public OwnEntries(World world) {
        world.on(World.Hook.BACKED_UP, sinceBackup::clear);
        world.on(World.Hook.RESTORED, () -> {
            lost.addAll(sinceBackup);
            sinceBackup.clear();
        });
    }

    /** Notes an entry that the ledger now has, whether it is new or repeated. */
    public void add(T entry) {
        sinceBackup.add(entry);
    }

    /** Returns the entries that have yet to be repeated, oldest first, for removing from. */
    public Queue<T> lost() {
        return lost;
    }
}
