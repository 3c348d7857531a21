package io.otedama.simulation.feature;

import io.otedama.chain.Hash256;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.RegtestCoin;
import io.otedama.simulation.world.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An old copy that starts without its mark. If the wallet has since sent what may be a payment, the pool must hold its payouts.
 * The operator sees that before any miner connects, and marks the copy.
 */
final class UnmarkedCopies implements Feature {
    private World world;
    private RegtestCoin coin;

    /** The wallet's sends at the newest copy, and the payments that were about to be sent. */
    private final Set<Hash256> inCopy = new HashSet<>();

    private boolean hadPayoutAddresses;
    private boolean isUnmarked;

    /** Only the primary coin's wallet is checked, and another coin could meanwhile pay a customer's former address. */
    static boolean arePossible(World world) {
        return world.coin() instanceof RegtestCoin
                && world.restores().usesSheet()
                && Stream.of("cluster", "regions", "ownStorage").noneMatch(world.choices()::isChosen)
                && !(world.choices().isChosen("merged") && world.choices().isChosen("accounts"));
    }

    @Override
    public void install(World newWorld) {
        world = newWorld;
        coin = (RegtestCoin) world.coin();
        world.on(World.Hook.BACKED_UP, () -> {
            inCopy.clear();
            inCopy.addAll(coin.confirmedOrPendingSends());
            inCopy.addAll(RestoredPayments.readOpen(world, coin).orElse(List.of()));
            hadPayoutAddresses = world.host().isUp() && world.hasPayoutAddresses();
        });
        world.on(World.Hook.STARTING, this::startAndMark);
    }

    /** Removes the mark, if the stopped pool's data has one. */
    void unmark() {
        isUnmarked = true;
        try {
            Files.deleteIfExists(marker(world));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void startAndMark() {
        if (!isUnmarked) {
            return;
        }
        isUnmarked = false;
        if (world.settings().has("wallet") && hasEvidence()) {
            world.note("the copy starts without its mark");
            Set<Hash256> sent = coin.confirmedOrPendingSends();
            world.host().start();
            world.requireHold("an unmarked copy lacks a send of its wallet");
            if (coin.isCatchingUp() && world.host().isUp()) {
                coin.daemon().catchUp();
                world.requireHold("an unmarked copy lacks a send that its wallet has just found");
            }
            world.host().stop();
            if (!coin.confirmedOrPendingSends().stream()
                    .allMatch(txid -> sent.contains(txid) || inCopy.contains(txid))) {
                throw new AssertionError("an unmarked copy has made a payment");
            }
        }
        world.note("the operator marks the copy");
        mark(world);
    }

    /** A copy whose wallet has sent nothing since cannot be told from a current ledger, which is a documented risk. */
    private boolean hasEvidence() {
        return coin.confirmedOrPendingSends().stream()
                .filter(txid -> !inCopy.contains(txid) && coin.isConfirmedWithoutRival(txid))
                .filter(txid -> !coin.thefts().contains(txid))
                .anyMatch(txid -> coin.purposeOf(txid)
                        .map(purpose ->
                                purpose == RegtestCoin.Purpose.WITHDRAWAL && (hadPayoutAddresses || coin.usesPsbts()))
                        .orElse(true));
    }

    static Path marker(World world) {
        return world.directory().resolve("data/journal/RESTORED");
    }

    static void mark(World world) {
        try {
            Files.write(marker(world), new byte[0]);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
