package io.otedama.pool.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Hash256;
import io.otedama.pool.V2StepMiner;
import io.otedama.pool.V2StepMiner.Kind;
import io.otedama.pow.Sha256dProofOfWork;
import io.otedama.stratum.v2.noise.AuthorityKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Stratum V2 miners that run alongside the swarm, each on its own thread, covering every channel kind with and without
 * encryption.
 */
final class V2Miners {
    private static final long TIMEOUT_SECONDS = 60;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final Map<String, Set<Hash256>> acknowledged = new TreeMap<>();
    private final List<CompletableFuture<Void>> miners = new ArrayList<>();
    private volatile boolean stopping;

    /** Starts the miners and returns once the pool has acknowledged a share from each. */
    void start(int port, AuthorityKey authority) {
        for (Kind kind : List.of(Kind.STANDARD, Kind.EXTENDED, Kind.GROUP)) {
            add(port, authority, kind, "v2-noise." + kind);
            add(port, null, kind, "v2-plain." + kind);
        }
        await().untilAsserted(() -> assertThat(minersWithoutShare()).isEmpty());
    }

    private void add(int port, @Nullable AuthorityKey authority, Kind kind, String name) {
        Set<Hash256> headers = ConcurrentHashMap.newKeySet();
        acknowledged.put(name, headers);
        miners.add(CompletableFuture.runAsync(
                () -> {
                    try (V2StepMiner miner = new V2StepMiner(port, authority, new Sha256dProofOfWork(), kind, name)) {
                        miner.mineShares(headers, this::shouldStop);
                    } catch (Exception e) {
                        throw new CompletionException(e);
                    }
                },
                task -> new Thread(task, name).start()));
    }

    /** Returns whether to stop. Called between shares, it also pauses to leave CPU time for the other peers. */
    private boolean shouldStop() {
        LockSupport.parkNanos(PAUSE_NS);
        return stopping;
    }

    /** Returns the names of the miners that have no acknowledged share yet. */
    List<String> minersWithoutShare() {
        return acknowledged.entrySet().stream()
                .filter(entry -> entry.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Stops the miners. On return, every request they sent has had a response. */
    void settle() throws Exception {
        stopping = true;
        for (CompletableFuture<Void> miner : miners) {
            miner.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        }
    }

    /** Asserts that each miner was credited exactly the shares that the pool acknowledged. */
    void check(Audit audit) {
        acknowledged.forEach((name, headers) -> {
            assertThat(headers).as(name).isNotEmpty();
            audit.checkShares(name, headers.size());
        });
    }
}
