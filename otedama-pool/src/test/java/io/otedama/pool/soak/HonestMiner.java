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
    private static final Set<Integer> ANSWERS = Set.of(Requests.OK, STALE);
    private static final int MAX_WAITING_BYTES = 1 << 14;
    private static final int MAX_FRAGMENT = 60;

    /**
     * Small enough for responses to arrive within seconds even if the pool is slow. Otherwise a block would arrive
     * first and every share would be stale.
     */
    private static final int MAX_UNANSWERED = 100;

    private final Manner manner;
    private final ArrayDeque<SoakJob.Share> found = new ArrayDeque<>();
    private long lastNs = System.nanoTime();
    private double credit;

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
        // Finding a share ends the search early. The remaining hashes are dropped, which is harmless.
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
