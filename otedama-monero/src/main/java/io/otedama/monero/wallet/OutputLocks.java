package io.otedama.monero.wallet;

import io.otedama.chain.Hash256;
import io.otedama.monero.wallet.WalletRpc.Output;
import io.otedama.spi.PoolClock;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Locks outputs by freezing them in the wallet. A freeze outlasts the pool process, so each is marked with a wallet
 * attribute. That distinguishes locks left by a crash, which are thawed, from the operator's own freezes, which are
 * never touched.
 */
final class OutputLocks {
    /** How long another process may keep an unspent output locked. The payment service waits as long for it. */
    static final Duration LEFTOVER_AGE = Duration.ofSeconds(20);

    private static final String LOCKED = "locked";
    private static final String RELEASED = "released";

    private final WalletRpc wallet;
    private final PoolClock clock;
    private final Set<Hash256> lockedByThisProcess = new HashSet<>();
    private final Map<Hash256, Long> foreignSinceNs = new HashMap<>();

    OutputLocks(WalletRpc wallet, PoolClock clock) {
        this.wallet = wallet;
        this.clock = clock;
    }

    /** Freezes the outputs. If this fails, those already frozen are later thawed as leftovers. */
    void lock(Collection<Hash256> keyImages) {
        Set<Hash256> requested = Set.copyOf(keyImages);
        List<Output> unspent = wallet.unspent();
        for (Output output : unspent) {
            if (requested.contains(output.keyImage()) && !output.frozen()) {
                wallet.setAttribute(key(output.keyImage()), LOCKED);
                wallet.call("freeze", Map.of("key_image", output.keyImage().toString()));
            }
        }
        lockedByThisProcess.retainAll(unspent.stream().map(Output::keyImage).collect(Collectors.toSet()));
        lockedByThisProcess.addAll(requested);
    }

    /** Thaws the outputs. If this fails, those still frozen are later thawed as leftovers. */
    void unlock(Collection<Hash256> keyImages) {
        Set<Hash256> requested = Set.copyOf(keyImages);
        lockedByThisProcess.removeAll(requested);
        for (Output output : wallet.unspent()) {
            if (requested.contains(output.keyImage()) && isLockedByAPool(output)) {
                thaw(output.keyImage());
            }
        }
    }

    /** Returns the outputs that another process has locked recently, and thaws those that it has left behind. */
    Set<Hash256> lockedByOthers() {
        Set<Hash256> foreign = new HashSet<>();
        for (Output output : wallet.unspent()) {
            Hash256 image = output.keyImage();
            if (!lockedByThisProcess.contains(image) && isLockedByAPool(output)) {
                long now = clock.nanoTime();
                if (now - foreignSinceNs.computeIfAbsent(image, key -> now) < LEFTOVER_AGE.toNanos()) {
                    foreign.add(image);
                } else {
                    thaw(image);
                }
            }
        }
        foreignSinceNs.keySet().retainAll(foreign);
        return foreign;
    }

    /** Returns the sum of the outputs that are frozen, but not by a pool. */
    long frozenByOperator() {
        return wallet.unspent().stream()
                .filter(output -> output.frozen() && !isLockedByAPool(output))
                .mapToLong(Output::amount)
                .sum();
    }

    /** Returns whether a pool has ever locked this output, even if a reorganisation has removed it since. */
    boolean wasEverLocked(Hash256 keyImage) {
        return wallet.attribute(key(keyImage)).isPresent();
    }

    private boolean isLockedByAPool(Output output) {
        return output.frozen()
                && wallet.attribute(key(output.keyImage()))
                        .filter(LOCKED::equals)
                        .isPresent();
    }

    private void thaw(Hash256 keyImage) {
        wallet.call("thaw", Map.of("key_image", keyImage.toString()));
        wallet.setAttribute(key(keyImage), RELEASED);
    }

    private static String key(Hash256 keyImage) {
        return "output." + keyImage;
    }
}
