package io.otedama.pool.soak;

import java.util.Set;

/** Gets work, then submits continuously without reading any response, until the pool disconnects it. */
final class SlowReader extends MinerPeer {
    private static final int RECEIVE_BYTES = 4_096;
    private static final int MAX_QUEUED_BYTES = 1 << 14;
    private static final int MAX_PENDING = 20_000;

    private boolean stoppedReading;

    SlowReader(Swarm swarm, String name) {
        super(swarm, name, EVERY_HASH, false);
    }

    @Override
    boolean mustStayConnected() {
        return false;
    }

    @Override
    int receiveBufferBytes() {
        return RECEIVE_BYTES;
    }

    @Override
    void mine(long nowNs) {
        if (!stoppedReading) {
            stoppedReading = true;
            stopReading();
            // This peer will not notice when the pool closes the connection and reassigns its extranonce1.
            releaseExtranonce();
        }
        while (requests.count() < MAX_PENDING && queuedBytes() < MAX_QUEUED_BYTES) {
            submit("unheard", job.search(1), false, Set.of(Requests.OK, 21));
        }
    }

    @Override
    void onDisconnected() {
        super.onDisconnected();
        stoppedReading = false;
    }
}
