package io.otedama.pool.soak;

import java.util.ArrayDeque;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Mines and submits as a good miner does, in one of several manners, and never disconnects. The only thing that may go wrong
 * for it is that a block comes while its share is on the way.
 */
final class HonestMiner extends MinerPeer {
    private static final int STALE = 21;
    private static final Set<Integer> ANSWERS = Set.of(Requests.OK, STALE);
    private static final int MAX_WAITING_BYTES = 1 << 14;
    private static final int MAX_FRAGMENT = 60;

    /** Answered within seconds also where the pool is slow: else a block comes first, and every share is stale. */
    private static final int MAX_UNANSWERED = 100;

    private final Manner manner;
    private final ArrayDeque<SoakJob.Share> found = new ArrayDeque<>();
    private long lastNs = System.nanoTime();
    private double credit;

    /** Halved when a block comes before it is full: on a fast machine the others find several a second. */
    private int batch;

    /**
     * How a miner behaves.
     *
     * @param password difficulty options
     * @param hashesPerSecond its hash rate
     * @param batch shares that are gathered and then sent in one write; 1 with at most one unanswered
     * @param stringIds whether request ids are strings
     * @param fragmented whether its bytes leave in many small segments
     * @param rollsVersion whether it uses version rolling
     */
    record Manner(
            String password,
            int hashesPerSecond,
            int batch,
            boolean stringIds,
            boolean fragmented,
            boolean rollsVersion) {
        static Manner paced(String password, int hashesPerSecond) {
            return new Manner(password, hashesPerSecond, 1, false, false, false);
        }

        Manner pipelined(int shares) {
            return new Manner(password, hashesPerSecond, shares, stringIds, fragmented, rollsVersion);
        }

        Manner withStringIds() {
            return new Manner(password, hashesPerSecond, batch, true, fragmented, rollsVersion);
        }

        Manner inFragments() {
            return new Manner(password, hashesPerSecond, batch, stringIds, true, rollsVersion);
        }

        Manner rollingVersion() {
            return new Manner(password, hashesPerSecond, batch, stringIds, fragmented, true);
        }
    }

    HonestMiner(Swarm swarm, String name, Manner manner) {
        super(swarm, name, manner.password, manner.rollsVersion);
        this.manner = manner;
        this.batch = manner.batch;
    }

    @Override
    boolean stays() {
        return true;
    }

    @Override
    int writeBytes() {
        return manner.fragmented ? 1 + random.nextInt(MAX_FRAGMENT) : Integer.MAX_VALUE;
    }

    @Override
    void mine(long nowNs) {
        pingIfQuiet(nowNs);
        search(nowNs);
        boolean mayAsk = requests.count() < (manner.batch == 1 ? 1 : MAX_UNANSWERED);
        if (mayAsk && found.size() >= batch && waiting() < MAX_WAITING_BYTES) {
            while (!found.isEmpty()) {
                submit("a good share", found.remove(), manner.stringIds, ANSWERS);
            }
            batch = Math.min(manner.batch, 2 * batch);
        }
    }

    private void search(long nowNs) {
        if (found.removeIf(share -> !share.job().previousBlock.equals(job.previousBlock))) {
            batch = Math.max(1, batch / 2);
        }
        credit += (nowNs - lastNs) * (double) manner.hashesPerSecond / TimeUnit.SECONDS.toNanos(1);
        credit = Math.min(credit, manner.hashesPerSecond);
        lastNs = nowNs;
        // a share ends the search early; the rest of the hashes is lost, which is no harm
        while (credit >= 1 && found.size() < manner.batch) {
            int hashes = (int) Math.min(credit, 16);
            credit -= hashes;
            SoakJob.Share share = job.search(hashes);
            if (share != null) {
                found.add(share);
            }
        }
    }
}
