package io.otedama.pool.soak;

import java.util.ArrayDeque;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Mines and submits correctly, with one of several behaviours, and never disconnects. Its only acceptable rejection is
 * a stale share, when a block arrives while the share is in flight.
 */
final class HonestMiner extends MinerPeer {
    private static final int STALE = 21;
    private static final Set<Integer> EXPECTED_CODES = Set.of(Requests.OK, STALE);
    private static final int MAX_QUEUED_BYTES = 1 << 14;
    private static final int MAX_FRAGMENT = 60;

    /**
     * Small enough for responses to arrive within seconds even if the pool is slow. Otherwise a block would arrive
     * first and every share would be stale.
     */
    private static final int MAX_PENDING = 100;

    private final Behaviour behaviour;
    private final ArrayDeque<SoakJob.Share> found = new ArrayDeque<>();
    private long lastNs = System.nanoTime();
    private double hashBudget;

    /**
     * The current batch size. It is halved when a block arrives before the batch is full, because on a fast host the
     * other miners find several blocks a second.
     */
    private int batch;

    /**
     * How a miner behaves.
     *
     * @param password the difficulty options
     * @param hashesPerSecond its hashrate
     * @param batch the number of shares sent in one write; with 1, at most one request is pending
     * @param stringIds whether request ids are strings
     * @param fragmented whether it writes in many small segments
     * @param rollsVersion whether it uses version rolling
     */
    record Behaviour(
            String password,
            int hashesPerSecond,
            int batch,
            boolean stringIds,
            boolean fragmented,
            boolean rollsVersion) {
        static Behaviour paced(String password, int hashesPerSecond) {
            return new Behaviour(password, hashesPerSecond, 1, false, false, false);
        }

        Behaviour pipelined(int shares) {
            return new Behaviour(password, hashesPerSecond, shares, stringIds, fragmented, rollsVersion);
        }

        Behaviour withStringIds() {
            return new Behaviour(password, hashesPerSecond, batch, true, fragmented, rollsVersion);
        }

        Behaviour inFragments() {
            return new Behaviour(password, hashesPerSecond, batch, stringIds, true, rollsVersion);
        }

        Behaviour rollingVersion() {
            return new Behaviour(password, hashesPerSecond, batch, stringIds, fragmented, true);
        }
    }

    HonestMiner(Swarm swarm, String name, Behaviour behaviour) {
        super(swarm, name, behaviour.password, behaviour.rollsVersion);
        this.behaviour = behaviour;
        this.batch = behaviour.batch;
    }

    @Override
    boolean mustStayConnected() {
        return true;
    }

    @Override
    int maxWriteBytes() {
        return behaviour.fragmented ? 1 + random.nextInt(MAX_FRAGMENT) : Integer.MAX_VALUE;
    }

    @Override
    void mine(long nowNs) {
        pingIfQuiet(nowNs);
        search(nowNs);
        boolean maySubmit = requests.count() < (behaviour.batch == 1 ? 1 : MAX_PENDING);
        if (maySubmit && found.size() >= batch && queuedBytes() < MAX_QUEUED_BYTES) {
            while (!found.isEmpty()) {
                submit("a good share", found.remove(), behaviour.stringIds, EXPECTED_CODES);
            }
            batch = Math.min(behaviour.batch, 2 * batch);
        }
    }

    private void search(long nowNs) {
        if (found.removeIf(share -> !share.job().previousBlock.equals(job.previousBlock))) {
            batch = Math.max(1, batch / 2);
        }
        hashBudget += (nowNs - lastNs) * (double) behaviour.hashesPerSecond / TimeUnit.SECONDS.toNanos(1);
        hashBudget = Math.min(hashBudget, behaviour.hashesPerSecond);
        lastNs = nowNs;
        // Finding a share ends the search early. The remaining hashes are dropped, which is harmless.
        while (hashBudget >= 1 && found.size() < behaviour.batch) {
            int hashes = (int) Math.min(hashBudget, 16);
            hashBudget -= hashes;
            SoakJob.Share share = job.search(hashes);
            if (share != null) {
                found.add(share);
            }
        }
    }
}
