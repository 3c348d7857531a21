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
    /** After a change of difficulty a header may be at most so many seconds older than the one before (BIP 54, BIP 94). */
    private static final long MAX_SECONDS_BACK = 600;

    private final WorkTip tip;
    private final NodeTiming timing;
    private final PoolClock clock;

    private @Nullable BlockTemplate template;

    private long sinceNs;
    private @Nullable BlockTemplate rival; // older work that is offered in its place, null: none is
    private long rivalSinceNs;

    CurrentTemplate(List<CoinDaemon> daemons, NodeTiming timing, PoolClock clock) {
        this.tip = new WorkTip(daemons);
        this.timing = timing;
        this.clock = clock;
    }

    /**
     * Compares it with what a node offers.
     *
     * @throws NodeException when the node must be asked and does not answer, or contradicts itself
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

    /** The last node that was asked offered older work, which was not taken. */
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

    /** True when a template on the same block is worth a new job. */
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

    /** They tell the transactions and their order, without a look at their bytes. */
    private static List<Hash256> wtxids(BlockTemplate of) {
        return of.transactions().stream().map(TemplateTransaction::wtxid).toList();
    }

    /** This goes to the miners now. */
    void replace(BlockTemplate next, CoinDaemon giver) {
        template = next;
        tip.moveTo(giver, WorkTip.Offer.of(next));
        sinceNs = clock.nanoTime();
    }

    /**
     * The node has a new block, and no template for the next one yet: work without transactions, which goes to the miners now.
     * Everything in it follows from the new header, the work before it, and the {@linkplain Network#rules() rules of the chain}.
     *
     * @param named the new block, if anybody has named it; null: the daemon is asked
     * @return null where there is nothing new, the node's tip does not follow the work, or something is left open: difficulty,
     *     subsidy, or an output or extension block that the next block must have
     * @throws NodeException when the node does not answer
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

    /** Asks what the work builds on, after the miners have it. */
    void lookUpTip(CoinDaemon daemon) {
        tip.lookUp(daemon);
    }

    /**
     * Test networks allow an easy block when none came for twice the usual time: from that second on, a header needs other bits than
     * the template has.
     *
     * @param fetched the last template of a node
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
