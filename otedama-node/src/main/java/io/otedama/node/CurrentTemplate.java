package io.otedama.node;

import io.otedama.chain.BlockTemplate;
import io.otedama.chain.CoinbaseDemands;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.chain.TemplateTransaction;
import io.otedama.error.NodeException;
import io.otedama.job.WitnessCommitment;
import io.otedama.node.rpc.CoinRpc;
import io.otedama.node.rpc.HeaderState;
import io.otedama.spi.PoolClock;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Holds the template that miners are working on and the daemon that provided it, and decides which templates may
 * replace it. Confined to the feed thread.
 */
final class CurrentTemplate {
    /**
     * At a difficulty adjustment, a header's timestamp may be at most this many seconds before its parent's (BIP 54,
     * BIP 94).
     */
    private static final long MAX_TIMEWARP_SECONDS = 600;

    private final WorkTip tip;
    private final NodeTiming timing;
    private final PoolClock clock;

    private @Nullable BlockTemplate template;

    private boolean isDerived;
    private long sinceNs;
    // a stale template offered in place of the current one; null if there is none
    private @Nullable BlockTemplate staleOffer;
    private long staleOfferSinceNs;

    CurrentTemplate(List<CoinDaemon> daemons, NodeTiming timing, PoolClock clock) {
        this.tip = new WorkTip(daemons);
        this.timing = timing;
        this.clock = clock;
    }

    /**
     * Compares an offered template with the current one.
     *
     * @throws NodeException if the node must be queried and does not respond, or contradicts itself
     */
    WorkTip.Verdict classify(CoinDaemon daemon, BlockTemplate offered) {
        WorkTip.Verdict verdict;
        WorkTip.Offer offer = WorkTip.Offer.of(offered);
        if (isFromAvoidedNode() && !daemon.isAvoided() && !offer.equals(tip.offer()) && !tip.isAheadOf(daemon, offer)) {
            // The current height may be the very thing that is wrong.
            verdict = WorkTip.Verdict.REORG;
        } else {
            verdict = tip.classify(daemon, offer, isOrphaned(daemon));
        }
        if (verdict != WorkTip.Verdict.STALE) {
            staleOffer = null;
        } else {
            staleOfferSinceNs = staleOffer == null ? clock.nanoTime() : staleOfferSinceNs;
            staleOffer = offered;
        }
        return verdict;
    }

    /** Returns whether the current template is a coinbase-only one that no node has supplied. */
    boolean isDerived() {
        return isDerived;
    }

    boolean isFromAvoidedNode() {
        CoinDaemon source = tip.source();
        return source != null && source.isAvoided();
    }

    /** Returns whether the latest template offered was ignored as stale. */
    boolean isContested() {
        return staleOffer != null;
    }

    /** The daemon that reported our tip has been down for so long that the network may never learn of that block. */
    boolean isOrphaned(CoinDaemon other) {
        CoinDaemon source = tip.source();
        return template != null
                && staleOffer != null
                && staleOffer.height() == template.height()
                && source != null
                && source != other
                && !source.probe().isUsable()
                && clock.nanoTime() - staleOfferSinceNs >= timing.stuckAfter().toNanos();
    }

    /** Returns whether a template on the same tip justifies a new job. */
    boolean isWorthReplacing(BlockTemplate candidate) {
        BlockTemplate old = template;
        return old == null
                || isDerived
                || isFromAvoidedNode()
                || clock.nanoTime() - sinceNs >= timing.refresh().toNanos()
                || candidate.coinbaseValue() != old.coinbaseValue()
                || !candidate.paysAs(old)
                || candidate.bits() != old.bits()
                || candidate.version() != old.version()
                || !wtxids(candidate).equals(wtxids(old));
    }

    /** Returns the wtxids, which identify the transactions and their order without comparing their bytes. */
    private static List<Hash256> wtxids(BlockTemplate template) {
        return template.transactions().stream().map(TemplateTransaction::wtxid).toList();
    }

    /** Records the template that is now sent to miners. */
    void replace(BlockTemplate next, CoinDaemon source) {
        template = next;
        isDerived = false;
        tip.moveTo(source, WorkTip.Offer.of(next));
        sinceNs = clock.nanoTime();
    }

    /**
     * Replaces the current template with a coinbase-only one, to be sent to miners while the node builds a template on
     * its new tip. All fields are derived from the new header, the previous template and the
     * {@linkplain Network#rules() chain rules}.
     *
     * @param announcedTip the new tip, if a notification included it; null to query the daemon
     * @return null if the tip is unchanged, is not at the current template's height and parent, or something cannot be
     *     derived: the difficulty, the subsidy, or an output or extension block that the next block must have
     * @throws NodeException if the node does not respond
     */
    @Nullable
    BlockTemplate replaceWithCoinbaseOnly(CoinDaemon daemon, @Nullable Hash256 announcedTip, Network chain) {
        BlockTemplate current = template;
        if (current == null || !isDerivableFromHeaders(chain, current)) {
            return null;
        }
        Hash256 hash = announcedTip == null ? daemon.call(CoinRpc::bestBlock) : announcedTip;
        if (hash.equals(current.previousBlock())) {
            return null;
        }
        int height = current.height() + 1;
        WorkTip.Offer offer = new WorkTip.Offer(height, hash);
        HeaderState header = WorkTip.parentHeader(daemon, offer);
        if (!isNextBlock(header, current)) {
            return null;
        }
        OptionalInt bits = chain.rules().isLikeTheLast(height)
                ? OptionalInt.of(current.bits())
                : daemon.call(rpc -> rpc.nextBits(height));
        if (bits.isEmpty()) {
            return null;
        }
        BlockTemplate empty = coinbaseOnly(current, offer, header, bits.getAsInt(), chain);
        replace(empty, daemon);
        isDerived = true;
        tip.moveTo(daemon, offer, header);
        return empty;
    }

    /**
     * Derives a coinbase-only template on the current tip and discards it. The JVM thereby loads and links that code at
     * startup, and not while miners wait for work on the first new tip.
     */
    void warmUp(Network chain) {
        BlockTemplate current = template;
        if (current != null && isDerivableFromHeaders(chain, current)) {
            var unused = coinbaseOnly(current, tip.offer(), tip.header(), current.bits(), chain);
        }
    }

    private BlockTemplate coinbaseOnly(
            BlockTemplate current, WorkTip.Offer offer, HeaderState parent, int bits, Network chain) {
        long nowSeconds = current.curTime() + TimeUnit.NANOSECONDS.toSeconds(clock.nanoTime() - sinceNs);
        boolean sameBits = chain.rules().isLikeTheLast(offer.height());
        long minTime = Math.max(parent.medianTime() + 1, sameBits ? 0 : parent.time() - MAX_TIMEWARP_SECONDS);
        return BlockTemplate.builder()
                .version(current.version())
                .previousBlock(offer.previousBlock())
                .height(offer.height())
                .bits(bits)
                .minTime(minTime)
                .curTime(Math.max(minTime, nowSeconds))
                .coinbaseValue(chain.subsidy(offer.height()))
                .weightLimit(current.weightLimit())
                .coinbaseAux(current.coinbaseAux())
                .witnessCommitment(current.witnessCommitment() == null ? null : WitnessCommitment.of(List.of()))
                .build();
    }

    private static boolean isDerivableFromHeaders(Network chain, BlockTemplate current) {
        return chain.hasSubsidyRule()
                && chain.rules().retargetBlocks() > 0
                && chain.rules().demands().equals(CoinbaseDemands.NONE)
                && current.mweb() == null
                && current.requiredOutputs().isEmpty();
    }

    private static boolean isNextBlock(HeaderState tip, BlockTemplate current) {
        return tip.confirmations() == 1
                && tip.height() == current.height()
                && tip.medianTime() != 0
                && Objects.equals(tip.previousBlock(), current.previousBlock());
    }

    /** Fetches the header of the current template's parent block. Called after miners have received the job. */
    void lookUpTip(CoinDaemon daemon) {
        tip.fetchHeader(daemon);
    }

    /**
     * Returns whether the template's difficulty has expired. Test networks allow a minimum-difficulty block after twice
     * the block interval without one, and from that second on a header needs different bits than the template has.
     *
     * @param fetched the latest template from a node
     */
    boolean isDifficultyExpired(@Nullable Network network, BlockTemplate fetched, long fetchedNs) {
        if (network == null || !network.test() || tip.time() == 0) {
            return false;
        }
        long minDifficultyTime = tip.time() + 2L * network.rules().blockSeconds();
        long ageSeconds = TimeUnit.NANOSECONDS.toSeconds(clock.nanoTime() - fetchedNs);
        return fetched.curTime() <= minDifficultyTime && fetched.curTime() + ageSeconds > minDifficultyTime;
    }
}
