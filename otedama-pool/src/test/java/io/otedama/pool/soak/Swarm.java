package io.otedama.pool.soak;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Runs all peers on one thread with one selector. The thread always stops at its deadline.
 *
 * <pre>
 *   start -&gt; soak -&gt; settle(): no new requests -&gt; awaitSettled(): every response has arrived -&gt; close()
 * </pre>
 */
final class Swarm implements AutoCloseable {
    private static final long TICK_MS = 10;
    private static final int MAX_VIOLATIONS = 50;

    private final InetSocketAddress pool;
    private final Random seeds;
    private final Selector selector;
    private final List<Peer> peers = new ArrayList<>();
    private final Map<String, Peer> extranonces = new HashMap<>();
    private final Set<String> closedKinds = ConcurrentHashMap.newKeySet();
    private final List<String> violations = new ArrayList<>();
    private final CountDownLatch settled = new CountDownLatch(1);
    private final Thread thread = new Thread(this::run, "soak-swarm");
    private final long deadlineNs;
    private long longestPauseNs;
    private volatile boolean settling;
    private volatile boolean stopping;

    /** @param maxLifetime the maximum lifetime of the thread */
    Swarm(InetSocketAddress pool, long seed, long maxLifetime, TimeUnit unit) throws IOException {
        this.pool = pool;
        this.seeds = new Random(seed);
        this.selector = Selector.open();
        this.deadlineNs = System.nanoTime() + unit.toNanos(maxLifetime);
    }

    Random newRandom() {
        return new Random(seeds.nextLong());
    }

    /** Adds a peer. Call before starting the swarm. */
    void add(Peer peer) {
        peers.add(peer);
    }

    void start() {
        thread.start();
    }

    /** Makes all peers stop sending new requests. */
    void settle() {
        settling = true;
    }

    /** Waits until every request on the remaining connections has a response, and returns false on timeout. */
    boolean awaitSettled(long timeout, TimeUnit unit) throws InterruptedException {
        return settled.await(timeout, unit);
    }

    @Override
    public void close() throws IOException {
        stopping = true;
        selector.wakeup();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        selector.close();
    }

    /** Returns whether the pool has closed a connection of this kind. */
    boolean hasClosed(String kind) {
        return closedKinds.contains(kind);
    }

    /** Returns the peers. Call after closing the swarm. */
    List<Peer> peers() {
        return peers;
    }

    /** Returns the longest delay of a tick, which indicates an overloaded host. Call after closing the swarm. */
    long longestPauseMs() {
        return TimeUnit.NANOSECONDS.toMillis(longestPauseNs);
    }

    /** Returns the violations that were observed. Call after closing the swarm. */
    List<String> violations() {
        return violations;
    }

    // ---- Called by peers

    Wire connect(Peer peer, int receiveBufferBytes) throws IOException {
        return new Wire(selector, pool, receiveBufferBytes, peer);
    }

    void violation(Peer peer, String description) {
        if (violations.size() < MAX_VIOLATIONS) {
            violations.add(peer.name + ' ' + description);
        }
    }

    /** Records that a connection was assigned an extranonce1, which no other connection may now have. */
    void claim(Peer peer, String extranonce1) {
        Peer other = extranonces.putIfAbsent(extranonce1, peer);
        if (other != null) {
            violation(peer, "shares extranonce1 " + extranonce1 + " with " + other.name);
        }
    }

    /** Records that the pool closed a connection. */
    void closedByPool(Peer peer) {
        closedKinds.add(peer.kind());
    }

    void release(Peer peer, String extranonce1) {
        extranonces.remove(extranonce1, peer);
    }

    // ---- The swarm's thread

    private void run() {
        long nextTickNs = System.nanoTime();
        try {
            while (!stopping && System.nanoTime() - deadlineNs < 0) {
                selector.select(Swarm::onReady, TICK_MS);
                if (System.nanoTime() - nextTickNs >= 0) {
                    longestPauseNs = Math.max(longestPauseNs, System.nanoTime() - nextTickNs);
                    tick();
                    nextTickNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TICK_MS);
                }
            }
        } catch (IOException | RuntimeException e) {
            violations.add("the swarm failed: " + e);
        } finally {
            peers.forEach(Peer::stop);
        }
    }

    private void tick() {
        for (Peer peer : peers) {
            peer.tick(System.nanoTime());
        }
        if (settling) {
            boolean allSettled = true;
            for (Peer peer : peers) {
                allSettled &= peer.settle();
            }
            if (allSettled) {
                settled.countDown();
            }
        }
    }

    private static void onReady(SelectionKey key) {
        if (key.isValid()) {
            ((Peer) key.attachment()).onReady();
        }
    }
}
