package io.otedama.watch.trial;

import io.otedama.job.Job;
import io.otedama.job.WideCoinbase;
import io.otedama.pipeline.ShareSampler;
import io.otedama.session.MinerSession;
import io.otedama.session.Worker;
import io.otedama.share.ShareCandidate;
import io.otedama.spi.JobVariant;
import io.otedama.spi.Owner;
import io.otedama.watch.trial.TrialKind.Channel;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a copy of the offered share that most needs a trial: one like a share that was rejected, or else one of the kind that
 * has gone longest without a trial. Among shares of one kind, owners with a coinbase of their own take turns.
 *
 * <p>Shares are offered on any thread, and allocate only if they replace the copy. The other methods belong to the
 * trial thread.
 */
final class SampleSelector implements ShareSampler.Receiver {

    /** The number of owners whose turn is remembered: four weeks of trials at the default interval. */
    static final int MAX_OWNERS = 4096;

    private static final Integer NEVER = 0;

    // These rank ahead of every trial number.
    private static final long REJECTED_KIND = Integer.MIN_VALUE / 2;
    private static final long REJECTED_SUBJECT = Integer.MIN_VALUE;

    private final AtomicReference<@Nullable Held> held = new AtomicReference<>();
    private final Map<TrialKind, Integer> lastTrialByKind = new ConcurrentHashMap<>();
    private final Map<String, Integer> lastTrialByOwner = new ConcurrentHashMap<>();
    private volatile Map<TrialKind, Set<String>> rejectedAccounts = Map.of();
    private int trials;

    /** @param rank lower is more urgent */
    private record Held(Sample sample, long rank) {}

    @Override
    public void offer(MinerSession session, Worker worker, ShareCandidate share) {
        Job job = share.job;
        JobVariant variant = share.variant;
        if (job == null || variant == null || share.isBlock || !isOwnWork(job)) {
            return;
        }
        TrialKind kind = TrialKind.of(
                variant.clientClass(),
                channelOf(share),
                share.extranonce2Size == WideCoinbase.EXTRANONCE2_BYTES,
                job.merkleBranch().isEmpty());
        long rank = rank(kind, worker.account(), variant.owner());
        Held current = held.get();
        if (current == null
                || rank < current.rank
                || !current.sample.job().previousBlock().equals(job.previousBlock())) {
            Sample sample = new Sample(share.toUnsolvedBlock(), kind, session.clientClass(), ownerOf(session, worker));
            held.compareAndSet(current, new Held(sample, rank));
        }
    }

    /** Returns whether the pool has built this job from a template of its own nodes. */
    static boolean isOwnWork(Job job) {
        return job.template() != null && job.upstream() == null && !job.isSelectedByMiner() && job.puzzle() == null;
    }

    private static Channel channelOf(ShareCandidate share) {
        if (!share.isWholeVersion) {
            return Channel.V1;
        }
        return share.hasFixedExtranonce ? Channel.V2_STANDARD : Channel.V2_EXTENDED;
    }

    /** The worker's account is what the ledger credits, while only the login knows the script of a name. */
    private static Owner ownerOf(MinerSession session, Worker worker) {
        Owner login = Objects.requireNonNullElse(session.owner(), worker.owner());
        return login.account().equals(worker.account()) ? login : worker.owner();
    }

    /** @param owner whom the coinbase was built for; empty if it is shared */
    private long rank(TrialKind kind, String account, String owner) {
        long kindRank = lastTrialByKind.getOrDefault(kind, NEVER);
        Set<String> rejected = rejectedAccounts.get(kind);
        if (rejected != null) {
            kindRank += rejected.contains(account) ? REJECTED_SUBJECT : REJECTED_KIND;
        }
        return (kindRank << Integer.SIZE) + lastTrialByOwner.getOrDefault(owner, NEVER);
    }

    /** Returns the best share that was offered since {@link #clear}, or null. */
    @Nullable
    Sample best() {
        Held current = held.get();
        return current == null ? null : current.sample;
    }

    void clear() {
        held.set(null);
    }

    /** Sends the sample's kind and owner to the back of the queue. */
    void onTried(Sample sample) {
        trials++;
        lastTrialByKind.put(sample.kind(), trials);
        lastTrialByOwner.put(sample.solution().variant().owner(), trials);
        if (lastTrialByOwner.size() > MAX_OWNERS) {
            lastTrialByOwner.values().removeIf(trial -> trial <= trials - MAX_OWNERS);
        }
    }

    /** Sets the subjects that go first, followed by other shares of their kinds. */
    void prefer(Set<TrialSubject> subjects) {
        rejectedAccounts = subjects.stream()
                .collect(Collectors.groupingBy(
                        TrialSubject::kind, Collectors.mapping(TrialSubject::account, Collectors.toSet())));
    }
}
