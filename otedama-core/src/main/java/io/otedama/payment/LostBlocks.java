package io.otedama.payment;

import io.otedama.chain.Hash256;
import io.otedama.ledger.BlockBook;
import io.otedama.spi.ChainView;
import io.otedama.spi.ChainView.State;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds blocks that miners were credited for and that left the chain after they were mature: the wallet never gets their coins. */
final class LostBlocks {
    private final PaymentContext context;
    private final PaymentLedger ledger;
    private final Set<Hash256> accepted = new HashSet<>();

    /** Lost blocks for which the journal was read. */
    private final Set<Hash256> searched = new HashSet<>();

    /** The newest mature block when all were in the chain: while it is, they are. */
    private @Nullable Hash256 newest;

    LostBlocks(PaymentContext context) {
        this.context = context;
        this.ledger = context.ledger();
    }

    /** Those that nobody has decided about, the lowest first. */
    List<BlockBook.Entry> find() {
        List<BlockBook.Entry> mature = ledger.matureBlocks();
        Hash256 last = newest;
        int known = last == null || isLost(last)
                ? 0
                : mature.stream().map(BlockBook.Entry::hash).toList().indexOf(last) + 1;
        List<BlockBook.Entry> lost = new ArrayList<>(mature.subList(known, mature.size()));
        lost.removeIf(block -> accepted.contains(block.hash()) || !isLost(block.hash()));
        readDecisions(lost);
        lost.removeIf(block -> accepted.contains(block.hash()));
        newest = lost.isEmpty() && !mature.isEmpty()
                ? mature.get(mature.size() - 1).hash()
                : null;
        return lost;
    }

    /** Notes of earlier starts name blocks as they do transactions. One that only the journal has is written again, for the books. */
    private void readDecisions(List<BlockBook.Entry> lost) {
        List<Hash256> blocks = lost.stream().map(BlockBook.Entry::hash).toList();
        if (searched.containsAll(blocks)) {
            return;
        }
        for (Hash256 block : blocks.stream()
                .filter(ledger.transactionsSince(0).whole()::contains)
                .toList()) {
            if (ledger.lacksDecision(block)) {
                ledger.ignored(block, "as decided before");
            }
            accepted.add(block);
        }
        searched.addAll(blocks);
    }

    /** Its miners are paid all the same. */
    void accept(Hash256 block, String reason) {
        ledger.ignored(block, reason);
        accepted.add(block);
    }

    private boolean isLost(Hash256 block) {
        ChainView chain = context.chain();
        return chain == null
                ? context.wallet().isOrphaned(block)
                : chain.find(block).state() == State.STALE;
    }

    static String explain(List<BlockBook.Entry> lost) {
        BlockBook.Entry first = lost.get(0);
        return "a reorganisation took " + lost.size() + " mature blocks of this pool out of the chain, the first is "
                + first.hash() + " at height " + first.height()
                + ". The wallet never receives those rewards, so payments are held until you decide: 'ledger reverse BLOCK'"
                + " takes back the unpaid credits, and 'payout ignore BLOCK' pays them at the pool's expense";
    }
}
