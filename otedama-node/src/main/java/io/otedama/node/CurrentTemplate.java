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
    private static final long MAX_SECONDS_BACK = 600;

    private final WorkTip tip;
    private final NodeTiming timing;
    private final PoolClock clock;

    private @Nullable BlockTemplate template;

    private long sinceNs;
    // a stale template offered in place of the current one; null if there is none
    private @Nullable BlockTemplate rival;
    private long rivalSinceNs;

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
    WorkTip.Verdict judge(CoinDaemon daemon, BlockTemplate offered) {
        WorkTip.Verdict verdict = tip.judge(daemon, WorkTip.Offer.of(offered), isOrphaned(daemon));
        if (verdict != WorkTip.Verdict.STALE) {
            rival = null;
        } else {
            rivalSinceNs = rival == null ? clock.nanoTime() : rivalSinceNs;
            rival = offered;
        }
        return verdict;
    }

    /** Returns whether the latest template offered was ignored as stale. */
    boolean isContested() {
        return rival != null;
    }

    /** The daemon that reported our tip has been down for so long that the network may never learn of that block. */
    boolean isOrphaned(CoinDaemon other) {
        CoinDaemon giver = tip.source();
        return template != null
                && rival != null
                && rival.height() == template.height()
                && giver != null
                && giver != other
                && !giver.probe().isUsable()
                && clock.nanoTime() - rivalSinceNs >= timing.stuckAfter().toNanos();
    }

    /** Returns whether a template on the same tip justifies a new job. */
    boolean isWorthReplacing(BlockTemplate t) {
        BlockTemplate old = template;
        return old == null
                || clock.nanoTime() - sinceNs >= timing.refresh().toNanos()
                || t.coinbaseValue() != old.coinbaseValue()
                || !t.paysAs(old)
                || t.bits() != old.bits()
                || t.version() != old.version()
                || !wtxids(t).equals(wtxids(old));
    }

    /** Returns the wtxids, which identify the transactions and their order without comparing their bytes. */
    private static List<Hash256> wtxids(BlockTemplate of) {
        return of.transactions().stream().map(TemplateTransaction::wtxid).toList();
    }

    /** Records the template that is now sent to miners. */
    void replace(BlockTemplate next, CoinDaemon giver) {
        template = next;
        tip.moveTo(giver, WorkTip.Offer.of(next));
        sinceNs = clock.nanoTime();
    }

    /**
     * Replaces the current template with a coinbase-only one, to be sent to miners while the node builds a template on
     * its new tip. All fields are derived from the new header, the previous template and the
     * {@linkplain Network#rules() chain rules}.
     *
     * @param named the new tip, if a notification included it; null to query the daemon
     * @return null if the tip is unchanged, is not at the current template's height and parent, or something cannot be
     *     derived: the difficulty, the subsidy, or an output or extension block that the next block must have
     * @throws NodeException if the node does not respond
     */
    @Nullable
    BlockTemplate replaceByEmpty(CoinDaemon daemon, @Nullable Hash256 named, Network chain) {
        BlockTemplate work = template;
        if (work == null || !followsFromHeaders(chain, work)) {
            return null;
        }
        long nowSeconds = work.curTime() + TimeUnit.NANOSECONDS.toSeconds(clock.nanoTime() - sinceNs);
        int height = work.height() + 1;
        Hash256 hash = named == null ? daemon.ask(CoinRpc::bestBlock) : named;
        if (hash.equals(work.previousBlock())) {
            return null;
        }
        HeaderState header = daemon.ask(rpc -> rpc.header(hash)).orElse(null);
        if (header == null || !isNext(header, work)) {
            return null;
        }
        boolean sameBits = chain.rules().isLikeTheLast(height);
        OptionalInt bits = sameBits ? OptionalInt.of(work.bits()) : daemon.ask(rpc -> rpc.nextBits(height));
        if (bits.isEmpty()) {
            return null;
        }
        long minTime = Math.max(header.medianTime() + 1, sameBits ? 0 : header.time() - MAX_SECONDS_BACK);
        BlockTemplate empty = BlockTemplate.builder()
                .version(work.version())
                .previousBlock(hash)
                .height(height)
                .bits(bits.getAsInt())
                .minTime(minTime)
                .curTime(Math.max(minTime, nowSeconds))
                .coinbaseValue(chain.subsidy(height))
                .weightLimit(work.weightLimit())
                .coinbaseAux(work.coinbaseAux())
                .witnessCommitment(work.witnessCommitment() == null ? null : WitnessCommitment.of(List.of()))
                .build();
        replace(empty, daemon);
        tip.moveTo(daemon, WorkTip.Offer.of(empty), header);
        return empty;
    }

    private static boolean followsFromHeaders(Network chain, BlockTemplate work) {
        return chain.hasSubsidyRule()
                && chain.rules().retargetBlocks() > 0
                && chain.rules().demands().equals(CoinbaseDemands.NONE)
                && work.mweb() == null
                && work.requiredOutputs().isEmpty();
    }

    private static boolean isNext(HeaderState tip, BlockTemplate work) {
        return tip.confirmations() == 1
                && tip.height() == work.height()
                && tip.medianTime() != 0
                && Objects.equals(tip.previousBlock(), work.previousBlock());
    }

    /** Fetches the header of the current template's parent block. Called after miners have received the job. */
    void lookUpTip(CoinDaemon daemon) {
        tip.lookUp(daemon);
    }

    /**
     * Returns whether the template's difficulty has expired. Test networks allow a minimum-difficulty block after twice
     * the block interval without one, and from that second on a header needs different bits than the template has.
     *
     * @param fetched the latest template from a node
     */
    boolean isDifficultyOver(@Nullable Network network, BlockTemplate fetched, long fetchedNs) {
        if (network == null || !network.test() || tip.time() == 0) {
            return false;
        }
        long changes = tip.time() + 2L * network.rules().blockSeconds();
        long ageSeconds = TimeUnit.NANOSECONDS.toSeconds(clock.nanoTime() - fetchedNs);
        return fetched.curTime() <= changes && fetched.curTime() + ageSeconds > changes;
    }
}
