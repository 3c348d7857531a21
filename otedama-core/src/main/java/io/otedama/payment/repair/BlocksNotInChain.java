package io.otedama.payment.repair;

import static io.otedama.operation.Operation.LEDGER_REVERSE;
import static io.otedama.operation.Operation.PAYOUT_IGNORE;

import io.otedama.chain.Hash256;
import io.otedama.internal.Plurals;
import io.otedama.ledger.BlockBook;
import io.otedama.payment.context.PaymentContext;
import io.otedama.payment.context.PaymentLedger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds blocks that left the chain after they had matured and miners had been credited for them. The wallet never
 * receives their rewards, so payouts are held until the operator decides who bears the loss. Confined to the payment
 * thread.
 */
public final class BlocksNotInChain {
    private final PaymentContext context;
    private final PaymentLedger ledger;
    private final Set<Hash256> accepted = new HashSet<>();

    /** Lost blocks for which the journal has been searched for a decision. */
    private final Set<Hash256> searched = new HashSet<>();

    /**
     * The newest mature block at the last check that found none lost. While it is in the chain, so are all older ones.
     */
    private BlockBook.@Nullable Entry newestVerified;

    BlocksNotInChain(PaymentContext context) {
        this.context = context;
        this.ledger = context.ledger();
    }

    /** Returns the lost blocks that await a decision, lowest first. */
    List<BlockBook.Entry> find() {
        List<BlockBook.Entry> mature = ledger.matureBlocks();
        BlockBook.Entry lastVerified = newestVerified;
        int verifiedCount = lastVerified == null || isLost(lastVerified)
                ? 0
                : mature.stream().map(BlockBook.Entry::hash).toList().indexOf(lastVerified.hash()) + 1;
        List<BlockBook.Entry> lost = new ArrayList<>(mature.subList(verifiedCount, mature.size()));
        lost.removeIf(block -> accepted.contains(block.hash()) || !isLost(block));
        readDecisions(lost);
        lost.removeIf(block -> accepted.contains(block.hash()));
        newestVerified = lost.isEmpty() && !mature.isEmpty() ? mature.get(mature.size() - 1) : null;
        return lost;
    }

    /**
     * Loads decisions made before the pool started. One that the journal has but the ledger state lacks is journaled
     * again, so that it survives pruning.
     */
    private void readDecisions(List<BlockBook.Entry> lost) {
        List<Hash256> blocks = lost.stream().map(BlockBook.Entry::hash).toList();
        if (searched.containsAll(blocks)) {
            return;
        }
        for (Hash256 block : blocks.stream()
                .filter(ledger.history().transactionsSince(0).accounted()::contains)
                .toList()) {
            if (ledger.lacksDecision(block)) {
                ledger.recordIgnored(block, "as decided before");
            }
            accepted.add(block);
        }
        searched.addAll(blocks);
    }

    /** Records the decision to pay the block's miners anyway. */
    void accept(BlockBook.Entry block, String reason) {
        recordAccepted(ledger, block, reason);
        accepted.add(block.hash());
    }

    public static void recordAccepted(PaymentLedger ledger, BlockBook.Entry block, String reason) {
        // Reissue first, so that an interrupted command leaves payouts on hold.
        new CoinbaseReissue(ledger).reissue(block);
        ledger.recordIgnored(block.hash(), reason);
    }

    private boolean isLost(BlockBook.Entry block) {
        return context.isOrphaned(block.hash(), block.height());
    }

    String explain(List<BlockBook.Entry> lost) {
        BlockBook.Entry first = lost.get(0);
        return "payouts are on hold: a reorganisation removed " + Plurals.count(lost.size(), "mature block")
                + " of this pool, starting with " + first.hash() + " at height " + first.height()
                + ", and the wallet will never receive those coins. "
                + LEDGER_REVERSE
                        .command(first.hash())
                        .with("--reason", "lost-block")
                        .coin(ledger.network()) + " takes back the unpaid credits; "
                + PAYOUT_IGNORE
                        .command(first.hash())
                        .with("--reason", "lost-block")
                        .coin(ledger.network()) + " pays them at the pool's expense";
    }
}
