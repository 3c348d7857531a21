package io.otedama.node;

import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.chain.TemplateTransaction;
import io.otedama.error.NodeException;
import io.otedama.spi.PoolClock;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The work that miners have, who gave it, and what may take its place. Feed thread. */
final class CurrentTemplate {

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

    /** Who gave us our tip has been away for so long that nobody may ever hear of it. */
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
     * The node has a new block, and no template for the next one yet: work without transactions, which goes to the miners now. Null
     * where there is nothing new, or such work cannot be made.
     *
     * @param named the new block, if anybody has named it
     * @throws NodeException when the node does not answer
     */
    @Nullable
    BlockTemplate replaceByEmpty(CoinDaemon daemon, @Nullable Hash256 named, Network chain) {
        BlockTemplate old = template;
        if (old == null) {
            return null;
        }
        long ageSeconds = TimeUnit.NANOSECONDS.toSeconds(clock.nanoTime() - sinceNs);
        EmptyBlock.Next next = EmptyBlock.after(daemon, named, old, chain, old.curTime() + ageSeconds);
        if (next == null) {
            return null;
        }
        replace(next.template(), daemon);
        tip.moveTo(daemon, WorkTip.Offer.of(next.template()), next.tip());
        return next.template();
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
