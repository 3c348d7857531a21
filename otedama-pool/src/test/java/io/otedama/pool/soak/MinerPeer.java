package io.otedama.pool.soak;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Difficulty;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Work;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * A peer that completes the handshake: it subscribes, authorizes under its own name, and tracks jobs and difficulty.
 */
abstract class MinerPeer extends Peer {
    /** The password that requests a difficulty at which every hash is a share. */
    static final String EVERY_HASH = "d=1e-18";

    /** The password that requests shares as hard as blocks. */
    static final String NETWORK_DIFFICULTY = "d=1";

    private static final long PING_NS = TimeUnit.SECONDS.toNanos(2);
    private static final String FULL_MASK = "ffffffff";

    /** The newest job; null before the first. */
    protected SoakJob job;

    /** The last job on an earlier tip; null until the tip has changed. */
    protected SoakJob staleJob;

    private final String password;
    private final boolean rollsVersion;
    private ShareTarget target;
    private String extranonce1;
    private int extranonce2Size;
    private int versionMask;
    private long lastPingNs;

    MinerPeer(Swarm swarm, String name, String password, boolean rollsVersion) {
        super(swarm, name);
        this.password = password;
        this.rollsVersion = rollsVersion;
    }

    /** Called on each tick while the peer has a job. */
    abstract void mine(long nowNs);

    /** Called when a connection receives its first job. */
    void onFirstJob() {}

    @Override
    void onConnected() {
        if (rollsVersion) {
            sendControlRequest(
                    "mining.configure", "[[\"version-rolling\"],{\"version-rolling.mask\":\"" + FULL_MASK + "\"}]");
        }
        sendControlRequest("mining.subscribe", "[\"soak/1\"]");
        sendControlRequest("mining.authorize", "[\"" + name + "\",\"" + password + "\"]");
    }

    @Override
    void onTick(long nowNs) {
        if (job != null) {
            mine(nowNs);
        }
    }

    @Override
    void onNotification(String method, JsonNode params) {
        switch (method) {
            case "mining.set_difficulty" ->
                target = ShareTarget.of(Difficulty.of(params.get(0).decimalValue()), 1);
            case "mining.set_version_mask" ->
                versionMask = Integer.parseUnsignedInt(params.get(0).textValue(), 16);
            case "mining.notify" -> onJob(params);
            case "client.show_message" -> {
                if (!params.path(0).asText().startsWith("Requested difficulty")) {
                    swarm.violation(this, "got the message " + params);
                }
            }
            default -> swarm.violation(this, "got " + method);
        }
    }

    private void onJob(JsonNode params) {
        if (target == null || extranonce1 == null) {
            swarm.violation(this, "got work before its difficulty or extranonce");
            return;
        }
        SoakJob previousJob = job;
        job = new SoakJob(params, extranonce1, extranonce2Size, target, versionMask, random.nextInt());
        boolean newBlock = previousJob == null || !previousJob.previousBlock.equals(job.previousBlock);
        if (newBlock != params.path(8).asBoolean()) {
            swarm.violation(this, "got clean_jobs " + params.path(8) + " for a job on " + job.previousBlock);
        }
        if (previousJob == null) {
            onFirstJob();
        } else if (newBlock) {
            staleJob = previousJob;
        }
    }

    @Override
    void onResponse(Requests.Request request, int code, JsonNode result) {
        if (request.description().equals("mining.subscribe")) {
            extranonce1 = result.get(1).textValue();
            extranonce2Size = result.get(2).intValue();
            swarm.claim(this, extranonce1);
        }
    }

    /** Releases this peer's extranonce1, because the pool may close the connection unnoticed and reassign it. */
    final void releaseExtranonce() {
        if (extranonce1 != null) {
            swarm.release(this, extranonce1);
        }
    }

    @Override
    boolean hasWork() {
        return job != null;
    }

    @Override
    void onDisconnected() {
        releaseExtranonce();
        extranonce1 = null;
        target = null;
        job = null;
        staleJob = null;
        versionMask = 0;
    }

    /** Pings periodically so that a connection with few shares does not look idle. */
    final void pingIfQuiet(long nowNs) {
        if (nowNs - lastPingNs > PING_NS) {
            lastPingNs = nowNs;
            sendControlRequest("mining.ping", "[]");
        }
    }

    final void submit(String description, SoakJob.Share share, boolean stringId, Set<Integer> expectedCodes) {
        submit(description, share, name, stringId, expectedCodes);
    }

    final void submit(
            String description, SoakJob.Share share, String worker, boolean stringId, Set<Integer> expectedCodes) {
        Work work = share.job().target.work();
        String params = "[\"" + worker + "\",\"" + share.job().id + "\",\"" + share.extranonce2() + "\",\""
                + share.time() + "\",\"" + share.nonce() + '"'
                + (share.versionBits().isEmpty() ? "" : ",\"" + share.versionBits() + '"') + ']';
        request(newId(stringId), "mining.submit", params, new Requests.Request(description, expectedCodes, work));
    }

    /** Returns the negotiated version mask, or 0 if there is none. */
    final int versionMask() {
        return versionMask;
    }
}
