package io.otedama.coin;

import io.otedama.accounting.Accounting;
import io.otedama.chain.Hash256;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.FundsRecord;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.Collectors;

/** Blocks whose rewards the operator must credit, each until a correction or deposit has its {@link #reference}. Thread-safe. */
final class UncreditedBlocks {
    /** How the remedy of {@code HealthCode.BLOCK_UNCREDITED} and that of a restored block end. */
    static final String ENDING =
            " Give a block's last correction the --reference in the detail, which ends this report."
                    + " To credit nobody, give it to a correction or deposit of 1 base unit to pool:fee.";

    private final CoinContext context;
    private final String cause;
    private final Set<Hash256> blocks = new CopyOnWriteArraySet<>();
    private volatile Set<Hash256> orphaned = Set.of();

    /** @param cause stored with each block, so that the same report lists it after a restart */
    UncreditedBlocks(CoinContext context, String cause) {
        this.context = context;
        this.cause = cause;
    }

    static String reference(Hash256 block) {
        return "block-" + block;
    }

    /** Loads the blocks of earlier runs, before the pipeline owns the ledger. */
    void read(Accounting ledger) {
        ledger.correctionReferences().uncreditedBlocks(cause).forEach(block -> blocks.add(block.hash()));
        update(ledger);
    }

    /** Reports a block, and journals that. A regional server does not, because no correction could end its report. */
    void add(Hash256 block) {
        if (!context.isRegionalServer() && context.gate().ask(Accounting::tracksBlockValues)) {
            context.gate()
                    .write(FundsRecord.blockUncredited(context.clock().epochMillis(), block, cause, reference(block)));
        }
        addUntilRestart(block);
    }

    void addUntilRestart(Hash256 block) {
        blocks.add(block);
    }

    /** Returns the blocks without waiting for the ledger, so a correction may show only in the next call. */
    List<Hash256> list() {
        if (!blocks.isEmpty()) {
            var unused = context.gate().query(ledger -> {
                update(ledger);
                return true;
            });
        }
        return blocks.stream().filter(block -> !orphaned.contains(block)).toList();
    }

    /** An orphaned block has no reward to credit, but may return to the chain. */
    private void update(Accounting ledger) {
        blocks.removeIf(
                block -> ledger.correctionReferences().find(reference(block)) != null || isRecovered(ledger, block));
        orphaned = blocks.stream()
                .filter(block -> ledger.blocks().hasStatus(block, Status.ORPHANED)
                        || ledger.blocks().hasStatus(block, Status.LOST))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** A reward that a wallet has recovered has a report and a remedy of its own. */
    private static boolean isRecovered(Accounting ledger, Hash256 block) {
        return ledger.blocks().find(block) == null && ledger.recoveredRewards().isKnown(block);
    }
}
