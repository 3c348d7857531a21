package io.otedama.operator;

import io.otedama.Reversal;
import io.otedama.accounting.Accounting;
import io.otedama.activity.Details;
import io.otedama.chain.Network;
import io.otedama.coin.ReversalPlan;
import io.otedama.coin.UnpaidCredits;
import io.otedama.error.NodeException;
import io.otedama.error.PoolException;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.BlockBook;
import io.otedama.operation.Operation;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.ChainView;
import io.otedama.spi.ReversalRecord;
import io.otedama.spi.ReversalRecord.Credit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Takes back the unpaid credits of a lost block, once the pool's node has confirmed the loss. Replays the journal from before the block matured. */
public record ReversalAction(Reversal reversal) implements OperatorAction<Reversal.Report> {
    @Override
    public Operation operation() {
        return Operation.LEDGER_REVERSE;
    }

    @Override
    public String describeArguments(Network chain) {
        return new Details()
                .add("block", reversal.block())
                .add("reason", reversal.reason())
                .toString();
    }

    @Override
    public Reversal.Report preview(CoinLedger ledger) {
        return report(plan(ledger), null);
    }

    @Override
    public Reversal.Report apply(CoinLedger ledger) {
        ReversalPlan plan = plan(ledger);
        if (plan.needsNewerFormat()) {
            JournalFormat.require(ledger.gate().ask(Accounting::tracksRestores), "reversals of such a block");
        }
        ledger.writeAll(plan.returnRecords(ledger.clock().epochMillis()));
        long last = 0;
        for (ReversalRecord record : plan.records(ledger.clock().epochMillis(), reversal.reason())) {
            last = ledger.write(record);
        }
        return report(plan, last);
    }

    private ReversalPlan plan(CoinLedger ledger) {
        BlockBook.Entry block = ledger.gate().ask(this::requireLostBlock);
        if (ledger.node() != null) {
            requireStillLost(block, ledger.node());
        }
        ReversalPlan plan = UnpaidCredits.of(ledger.replay(), reversal.block(), ledger.chain());
        if (plan.isEmpty()) {
            throw new PoolException("block " + reversal.block() + " has no credits left to reverse");
        }
        return plan;
    }

    private BlockBook.Entry requireLostBlock(Accounting accounting) {
        BlockBook.Entry block = accounting.blocks().find(reversal.block());
        if (block == null) {
            throw new PoolException(
                    "block " + reversal.block() + " was not found by this pool. Check the hash and the coin");
        }
        if (block.status() != BlockRecord.Status.LOST) {
            throw new PoolException("block " + reversal.block() + " has the status " + block.status() + ". Only a LOST"
                    + " block can be reversed; a running pool sets that status when a mature block leaves the chain");
        }
        return block;
    }

    /** The ledger's status is only as recent as the tracker's last round. */
    private static void requireStillLost(BlockBook.Entry block, ChainView node) {
        String unconfirmed = "the node cannot confirm that block " + block.hash() + " is lost: ";
        ChainView.State state;
        try {
            state = node.find(block.hash(), block.height()).state();
        } catch (NodeException e) {
            throw new PoolException(unconfirmed + e.problem() + ". Try again when a node is synchronized", e);
        }
        if (state == ChainView.State.IN_CHAIN) {
            throw new PoolException(
                    "block " + block.hash()
                            + " is in the node's best chain again, so there is nothing to reverse. A running pool records that shortly");
        }
        if (state == ChainView.State.UNKNOWN) {
            throw new PoolException(
                    unconfirmed + "it has no other block at height " + block.height() + ". Try again when it has");
        }
    }

    private Reversal.Report report(ReversalPlan plan, @Nullable Long record) {
        List<Credit> miners = plan.credits().stream()
                .filter(credit -> credit.account() >= AccountTable.FIRST_MINER)
                .toList();
        long reversed = miners.stream().mapToLong(Credit::unpaid).sum();
        return new Reversal.Report(
                reversal.block().toString(),
                reversed,
                miners.stream().mapToLong(Credit::credited).sum() - reversed,
                (int) miners.stream().filter(credit -> credit.unpaid() > 0).count(),
                record);
    }
}
