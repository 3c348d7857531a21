package io.otedama.bench.attack;

import io.otedama.bench.load.ShareSource;
import io.otedama.bench.miner.MinerConnection;
import io.otedama.bench.miner.MinerEvents;
import io.otedama.pow.ProofOfWorks;
import io.otedama.stratum.client.MinerJob;
import org.jspecify.annotations.Nullable;

/** An attacker that begins as a miner does, with a worker of its own, and sends as much as it may once it has work. Event loop only. */
final class MinerAttacker implements Attacker, MinerEvents {
    /** Bytes of a submit, roughly: what is taken from the budget for one. */
    private static final int SUBMIT_BYTES = 128;

    /** Submits of one connection in one turn. */
    private static final int MOST_PER_TURN = 64;

    private final AttackWire wire;
    private final boolean repeats;
    private final MinerConnection miner;
    private final ShareSource source;
    private @Nullable MinerJob job;

    /**
     * @param repeats true: one good share of each job, again and again; false: shares that nobody looked for, which nearly all miss
     *     the target
     */
    MinerAttacker(AttackWire wire, boolean repeats) {
        this.wire = wire;
        this.repeats = repeats;
        this.miner = wire.mine(this);
        this.source = new ShareSource(
                ProofOfWorks.byName("sha256d").newHasher(), false, wire.random().nextInt() & 0xffffL);
    }

    @Override
    public void onTurn() {
        MinerJob current = miner.job();
        if (current == null) {
            return;
        }
        if (repeats && !current.equals(job)) {
            source.nextGood(current);
        }
        job = current;
        int sent = 0;
        while (sent < MOST_PER_TURN && wire.maySend(SUBMIT_BYTES)) {
            submit(current);
            sent++;
        }
        if (sent > 0) {
            miner.flush();
        }
    }

    private void submit(MinerJob current) {
        if (repeats) {
            miner.submit(current, source.extranonce2(), source.nonce());
            return;
        }
        byte[] extranonce2 = new byte[current.extranonceSize()];
        wire.random().nextBytes(extranonce2);
        miner.submit(current, extranonce2, wire.random().nextInt());
    }

    @Override
    public void onReply(long id, int code, String message) {
        if (code == 0) {
            wire.count().sharesAccepted++;
        } else {
            wire.count().sharesRejected++;
        }
    }
}
