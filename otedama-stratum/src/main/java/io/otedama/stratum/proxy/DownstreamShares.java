package io.otedama.stratum.proxy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.netty.channel.EventLoop;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.ShareTarget;
import io.otedama.internal.RecentMap;
import io.otedama.memory.Client;
import io.otedama.pow.PowHasher;
import io.otedama.share.ShareVerdict;
import io.otedama.stratum.client.sv2.Sv2ClientBuilder;
import io.otedama.stratum.client.sv2.Sv2Job;
import io.otedama.stratum.v1.Ascii;
import io.otedama.stratum.v1.V1Replies;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The jobs and shares of one miner at the proxy. A share is validated and acknowledged locally, then forwarded to the
 * pool in a short batch. Confined to the miner's event loop.
 */
final class DownstreamShares {
    /** The number of recent jobs for which shares are accepted. */
    static final int MAX_JOBS = 64;

    /** The version bits that a miner may roll: the sixteen of BIP 320, which every pool supports. */
    static final int WIDEST_MASK = Sv2ClientBuilder.BIP320_MASK;

    private final ProxyConfig config;
    private final EventLoop loop;
    private final Client client;
    private final ProxyCounters tally;
    private final PowHasher hasher;
    private final Map<String, ProxyJob> jobs = RecentMap.byAge(MAX_JOBS);
    private final List<Runnable> batch = new ArrayList<>();
    private final byte[] hash = new byte[Hash256.BYTES];
    private long jobBytes;
    private int mask;
    private int sentMask = WIDEST_MASK; // A miner that never negotiates a mask rolls these bits.

    private boolean withoutTransactions; // Whether the last job had no transactions.

    DownstreamShares(ProxyContext context, EventLoop loop, Client client) {
        this.config = context.config();
        this.loop = loop;
        this.client = client;
        this.tally = context.tally();
        this.hasher = config.algorithm().newHasher();
    }

    /** Returns the JSON result of {@code mining.configure}. Version rolling is the only supported extension. */
    String configure(DownstreamRequest request) {
        ObjectNode result = JsonNodeFactory.instance.objectNode();
        for (JsonNode extension : request.params().path(0)) {
            result.put(extension.asText(), false);
        }
        if (result.has("version-rolling")) {
            String requestedMask =
                    request.params().path(1).path("version-rolling.mask").asText("");
            mask = Objects.requireNonNullElse(Ascii.hexWord(requestedMask), WIDEST_MASK) & WIDEST_MASK;
            sentMask = effectiveMask();
            result.put("version-rolling", mask != 0).put("version-rolling.mask", Hex.encode8(mask));
        }
        return Ascii.json(result);
    }

    /**
     * Returns the negotiated version mask, or the widest one, because some miners roll the version without negotiating.
     */
    private int effectiveMask() {
        return mask == 0 ? WIDEST_MASK : mask;
    }

    /** Returns the version mask to send to the miner before this job, or null if it is unchanged. */
    @Nullable
    Integer newMask(ProxyJob job) {
        int rollable = effectiveMask() & job.upstream().versionMask();
        if (rollable == sentMask) {
            return null;
        }
        sentMask = rollable;
        return rollable;
    }

    /**
     * Adds a job. A new block or a different channel invalidates the older jobs. The first job with transactions makes
     * the miner abandon a coinbase-only job, but shares for that job still count.
     */
    ProxyJob add(long number, Sv2Job job, long connectionId, MinerProfile profile, boolean newBlock) {
        if (newBlock) {
            jobs.clear();
        }
        boolean addsTransactions = withoutTransactions && !job.merkleBranch().isEmpty();
        withoutTransactions = job.merkleBranch().isEmpty();
        ShareTarget minerTarget =
                profile.minerTargetFor(job.target(), config.algorithm().shareMultiplier());
        ProxyJob proxyJob = new ProxyJob(
                Long.toHexString(number),
                job,
                connectionId,
                minerTarget,
                newBlock || addsTransactions,
                new HashSet<>());
        jobs.put(proxyJob.id(), proxyJob);
        jobBytes = jobs.values().stream().mapToLong(ProxyJob::heldBytes).sum();
        return proxyJob;
    }

    /** Returns the memory of the jobs and of the shares that wait to be forwarded. */
    long heldBytes() {
        return jobBytes + (long) ProxyJob.SHARE_BYTES * batch.size();
    }

    /** Validates and forwards a share, and returns the response for the miner. */
    byte[] submit(DownstreamRequest request, @Nullable Uplink uplink) {
        byte[] rejection = validate(request, uplink);
        if (rejection != null) {
            tally.rejectedLocally.increment();
        }
        return request.encodeResponse(rejection == null ? V1Replies.TRUE : rejection);
    }

    /** Returns the error reply for a share, or null if it is accepted. */
    private byte @Nullable [] validate(DownstreamRequest request, @Nullable Uplink uplink) {
        if (uplink == null) {
            return V1Replies.error(ShareVerdict.NOT_SUBSCRIBED.code(), "authorize first");
        }
        if (!uplink.minesFor(request.text(0))) {
            return V1Replies.verdict(ShareVerdict.UNAUTHORIZED);
        }
        ProxyJob job = jobs.get(request.text(1));
        if (job == null) {
            return V1Replies.verdict(ShareVerdict.JOB_NOT_FOUND);
        }
        byte[] extranonce2 = request.paddedBytes(2, ProxyJob.EXTRANONCE2_BYTES);
        Integer time = request.word(3);
        Integer nonce = Ascii.hexWord(request.text(4)); // Some firmware omits leading zeros.
        boolean rolled = !request.params().path(5).asText("").isEmpty();
        Integer bits = rolled ? request.word(5) : Integer.valueOf(0);
        if (extranonce2 == null || time == null || nonce == null || bits == null) {
            return V1Replies.otherError("extranonce2, ntime, nonce and version bits are 8 hex digits each");
        }
        if (!uplink.isOpen(job.connectionId())) {
            return V1Replies.otherError("the proxy is reconnecting to the pool; keep mining");
        }
        if ((bits & ~(effectiveMask() & job.upstream().versionMask())) != 0) {
            return V1Replies.verdict(ShareVerdict.BAD_VERSION_BITS);
        }
        return checkProofOfWork(uplink, job, job.extranonce(extranonce2), time, nonce, bits);
    }

    private byte @Nullable [] checkProofOfWork(
            Uplink uplink, ProxyJob job, byte[] extranonce, int time, int nonce, int bits) {
        Sv2Job upstream = job.upstream();
        // Combine the job's version bits with those that the miner rolled.
        int rolled = (job.version() | bits) & upstream.versionMask();
        BlockHeader header = upstream.header(extranonce, time, nonce, rolled);
        hasher.hash(header.toBytes(), 0, hash, 0);
        if (!job.minerTarget().target().isMetBy(hash, 0)
                && !upstream.networkTarget().isMetBy(hash, 0)) {
            return V1Replies.verdict(ShareVerdict.LOW_DIFFICULTY);
        }
        jobBytes -= job.heldBytes();
        boolean isNew = job.isNew(header.hash());
        jobBytes += job.heldBytes();
        if (!isNew) {
            return V1Replies.verdict(ShareVerdict.DUPLICATE);
        }
        client.onWork(job.minerTarget().work());
        if (upstream.target().isMetBy(hash, 0) || upstream.networkTarget().isMetBy(hash, 0)) {
            enqueue(() -> uplink.submit(upstream, job.connectionId(), extranonce, time, nonce, rolled, tally));
        }
        return null;
    }

    // ---- batching

    @SuppressWarnings("FutureReturnValueIgnored") // If the loop has shut down, it has no miners left.
    private void enqueue(Runnable share) {
        batch.add(share);
        if (batch.size() == 1) {
            loop.schedule(this::flushBatch, config.batch().toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    /** Forwards the batched shares to the pool. */
    void flushBatch() {
        batch.forEach(Runnable::run);
        batch.clear();
    }
}
