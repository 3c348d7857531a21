package io.otedama.node.regtest;

import io.otedama.chain.Hex;
import io.otedama.internal.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The {@link HashLock}s of one owner, derived deterministically from a seed and the owner. Guarded by the chain's lock.
 */
final class HashLockRing {
    /** The maximum number of locks per owner: enough for any demo, while keeping memory use small. */
    static final int MAX_LOCKS = 100_000;

    private final String owner;
    private final long seed;
    private final boolean segwit;
    private final List<HashLock> locks = new ArrayList<>();
    private final Map<String, HashLock> byScript = new HashMap<>();

    HashLockRing(String owner, long seed, boolean segwit) {
        this.segwit = segwit;
        this.owner = owner;
        this.seed = seed;
    }

    /**
     * Derives the next lock.
     *
     * @throws IllegalStateException if {@value #MAX_LOCKS} already exist
     */
    HashLock next() {
        if (locks.size() >= MAX_LOCKS) {
            throw new IllegalStateException("the " + owner + " has " + MAX_LOCKS + " addresses already");
        }
        String text = "otedama regtest " + owner + ' ' + seed + ' ' + locks.size();
        HashLock lock = new HashLock(Sha256.of(text.getBytes(StandardCharsets.UTF_8)), segwit);
        locks.add(lock);
        byScript.put(Hex.encode(lock.outputScript()), lock);
        return lock;
    }

    HashLock get(int index) {
        return locks.get(index);
    }

    int size() {
        return locks.size();
    }

    /** Returns the lock that this output script pays to, or null if it is not one of this owner's. */
    @Nullable
    HashLock find(byte[] outputScript) {
        boolean hasLockFormat = segwit ? Scripts.isWitnessScriptHash(outputScript) : Scripts.isScriptHash(outputScript);
        return hasLockFormat ? byScript.get(Hex.encode(outputScript)) : null;
    }
}
