package io.otedama.pool.soak;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Hex;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Submits well-formed requests, each of which must be rejected for a specific reason. It stays connected because
 * nothing it sends is malformed.
 */
final class CheatingMiner extends MinerPeer {
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(30);
    private static final int HASHES = 2_000;
    private static final int MAX_PENDING = 50;
    private static final int OK = Requests.OK;
    private static final int OTHER = 20;
    private static final int STALE = 21;
    private static final int DUPLICATE = 22;
    private static final int LOW_DIFFICULTY = 23;
    private static final int UNAUTHORIZED = 24;
    private static final int FAR_FUTURE_SECONDS = 1_000_000;

    /** A timestamp before any chain began. A young chain's median time is that of its genesis block. */
    private static final int ANCIENT_TIME = 1;

    private long lastNs;
    private SoakJob.Share credited;
    private SoakJob.Share pending;

    /** @param password requests a difficulty at which some hashes are shares and most are not */
    CheatingMiner(Swarm swarm, String name, String password) {
        super(swarm, name, password, false);
    }

    @Override
    boolean mustStayConnected() {
        return true;
    }

    @Override
    void mine(long nowNs) {
        pingIfQuiet(nowNs);
        if (nowNs - lastNs < PAUSE_NS || requests.count() > MAX_PENDING) {
            return;
        }
        lastNs = nowNs;
        boolean stringId = random.nextBoolean();
        switch (random.nextInt(10)) {
            case 0 -> submitTwice(stringId);
            case 1 -> resubmitCredited(stringId);
            case 2 -> submitStale(stringId);
            case 3 -> {
                SoakJob.Share share = job.searchLowDifficulty(HASHES);
                if (share != null) {
                    submit("too easy", share, stringId, Set.of(LOW_DIFFICULTY, STALE));
                }
            }
            default -> submitInvalid(job.search(HASHES), stringId);
        }
    }

    private void submitTwice(boolean stringId) {
        SoakJob.Share share = job.search(HASHES);
        if (share != null && pending == null) {
            pending = share;
            submit("the first of two", share, stringId, Set.of(OK, STALE));
            submit("the second of two", share, stringId, Set.of(DUPLICATE, STALE));
        }
    }

    /** Resubmits a credited share with its hex digits in upper case. */
    private void resubmitCredited(boolean stringId) {
        if (credited != null && credited.job().previousBlock.equals(job.previousBlock)) {
            SoakJob.Share share = credited;
            SoakJob.Share upper =
                    new SoakJob.Share(share.job(), upper(share.extranonce2()), share.time(), upper(share.nonce()), "");
            submit("a duplicate", upper, stringId, Set.of(DUPLICATE, STALE));
        }
    }

    private static String upper(String hex) {
        return hex.toUpperCase(Locale.ROOT);
    }

    private void submitStale(boolean stringId) {
        SoakJob.Share late = staleJob == null ? null : staleJob.search(HASHES);
        if (late != null) {
            submit("stale", late, stringId, Set.of(STALE));
        }
    }

    private void submitInvalid(SoakJob.Share share, boolean stringId) {
        if (share == null) {
            return;
        }
        SoakJob j = share.job();
        switch (random.nextInt(5)) {
            case 0 ->
                submit(
                        "a short extranonce2",
                        new SoakJob.Share(j, share.extranonce2().substring(2), share.time(), share.nonce(), ""),
                        stringId,
                        Set.of(OTHER, STALE));
            case 1 -> submit("somebody else's name", share, name + "x", stringId, Set.of(UNAUTHORIZED, STALE));
            case 2 ->
                submit(
                        "bits that nobody may roll",
                        new SoakJob.Share(j, share.extranonce2(), share.time(), share.nonce(), "00000001"),
                        stringId,
                        Set.of(OTHER, STALE));
            case 3 -> {
                String time = Hex.encode8(random.nextBoolean() ? j.time + FAR_FUTURE_SECONDS : ANCIENT_TIME);
                submit(
                        "another time",
                        new SoakJob.Share(j, share.extranonce2(), time, share.nonce(), ""),
                        stringId,
                        Set.of(OTHER, STALE));
            }
            default -> submitUnknownJob(share, stringId);
        }
    }

    private void submitUnknownJob(SoakJob.Share share, boolean stringId) {
        String job = random.nextBoolean() ? "deadbeef00" : upper(share.job().id) + "Z";
        String params = "[\"" + name + "\",\"" + job + "\",\"" + share.extranonce2() + "\",\"" + share.time() + "\",\""
                + share.nonce() + "\"]";
        request(
                newId(stringId),
                "mining.submit",
                params,
                new Requests.Request(
                        "an unknown job", Set.of(STALE), share.job().target.work()));
    }

    @Override
    void onResponse(Requests.Request request, int code, JsonNode result) {
        super.onResponse(request, code, result);
        if (request.description().equals("the first of two")) {
            credited = code == OK ? pending : null;
            pending = null;
        }
    }

    @Override
    void onDisconnected() {
        super.onDisconnected();
        credited = null;
        pending = null;
    }
}
