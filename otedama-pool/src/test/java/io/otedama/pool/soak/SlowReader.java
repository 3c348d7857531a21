package io.otedama.pool.soak;

import java.util.Set;

/** Gets work, then submits continuously without reading any response, until the pool disconnects it. */
final class SlowReader extends MinerPeer {
    private static final int RECEIVE_BYTES = 4_096;
    private static final int MAX_WAITING_BYTES = 1 << 14;
    private static final int MAX_UNANSWERED = 20_000;

    private boolean deaf;

    SlowReader(Swarm swarm, String name) {
        super(swarm, name, EVERY_HASH, false);
    }

    @Override
    boolean stays() {
        return false;
    }

    @Override
    int receiveBufferBytes() {
        return RECEIVE_BYTES;
    }

    @Override
    void mine(long nowNs) {
        if (!deaf) {
            deaf = true;
            stopReading();
            // This peer will not notice when the pool closes the connection and reassigns its extranonce1.
            forgoClaim();
        }
        while (requests.count() < MAX_UNANSWERED && waiting() < MAX_WAITING_BYTES) {
            submit("unheard", job.search(1), false, Set.of(Requests.OK, 21));
        }
    }

    @Override
    void onEnd() {
        super.onEnd();
        deaf = false;
    }
}
