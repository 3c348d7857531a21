package io.otedama.watch.trial;

import io.otedama.block.BlockProposal;
import io.otedama.block.RawCoinbase;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.error.NodeException;
import io.otedama.error.PoolException;
import io.otedama.internal.Log;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.CoinbaseSplitSource.CoinbaseSplit;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.SubmitResult;
import io.otedama.spi.TrialStatus.Verdict;
import io.otedama.watch.trial.Trial.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Has one assembled block judged by the output audit and by each node in turn. Blocks up to the nodes' time-outs. */
final class TrialRunner {

    private static final Log LOG = Log.of(TrialRunner.class);

    private final TrialBlocks.Sources sources;

    TrialRunner(TrialBlocks.Sources sources) {
        this.sources = sources;
    }

    /** Asks no node that is receiving a found block, and none after the tip has changed. */
    Trial run(Sample sample, BlockProposal.Assembled assembled) {
        byte[] rawBlock = assembled.bytes();
        List<PaymentOutput> outputs = new RawCoinbase(rawBlock, BlockHeader.BYTES).outputs();
        BlockTemplate template = Objects.requireNonNull(sample.job().template());
        Verdicts verdicts = judge(template, rawBlock, () -> sources.jobs().isCurrent(sample.job()));
        return new Trial(sample, assembled.block(), outputs, differenceOf(sample, outputs), verdicts);
    }

    /** Tries a template with a coinbase that pays only the pool. */
    Verdicts run(BlockTemplate template) {
        byte[] rawBlock;
        try {
            rawBlock = plainBlock(template);
        } catch (IllegalArgumentException e) {
            LOG.warn("No trial block can be built from {}: {}", template, e.getMessage());
            return Verdicts.NONE;
        }
        return judge(template, rawBlock, () -> true);
    }

    private byte[] plainBlock(BlockTemplate template) {
        return BlockProposal.of(template, sources.poolScript(), CoinbaseSplit.POOL_ONLY);
    }

    /**
     * Nodes accept a block that claims too little, so its value is compared with the subsidy and the fees. The pool's
     * idea of those may be wrong, as on a chain that burns fees or has changed its schedule. A shortfall therefore counts
     * only if a node also accepts the block that claims it.
     */
    private Verdicts judge(BlockTemplate template, byte[] rawBlock, BooleanSupplier isCurrent) {
        Verdicts verdicts = proposeToAll(rawBlock, isCurrent);
        long shortfall = shortfallOf(template);
        if (shortfall <= 0 || !verdicts.has(Verdict.ACCEPTED)) {
            return verdicts;
        }
        BlockTemplate claimingAll = template.withCoinbaseValue(template.coinbaseValue() + shortfall);
        Verdicts ofFullClaim = proposeToAll(plainBlock(claimingAll), isCurrent);
        if (ofFullClaim.isUnknown()) {
            return ofFullClaim;
        }
        // One of the nodes may be outdated, and allow a subsidy that the others no longer do.
        if (ofFullClaim.isAsGoodAs(verdicts)) {
            Network chain = sources.chain();
            String amount = CoinUnit.of(chain).format(shortfall, chain.rules().ticker());
            return new Verdicts(verdicts.responses(), "leaves " + amount + " of the subsidy and fees unclaimed");
        }
        return verdicts;
    }

    /** Returns a lower bound, because a Template Provider reports no fees. */
    private long shortfallOf(BlockTemplate template) {
        if (!sources.chain().hasSubsidyRule()) {
            return 0;
        }
        long toPayees = template.requiredPayments().stream()
                .mapToLong(BlockTemplate.Payment::value)
                .sum();
        return sources.chain().subsidy(template.height()) + template.fees() - toPayees - template.coinbaseValue();
    }

    private Verdicts proposeToAll(byte[] rawBlock, BooleanSupplier isCurrent) {
        List<Response> responses = new ArrayList<>();
        for (BlockSubmitter node : sources.nodes()) {
            if (isCurrent.getAsBoolean() && !sources.isSubmitting().test(node)) {
                responses.add(propose(node, rawBlock));
            }
        }
        return new Verdicts(responses, "");
    }

    private static Response propose(BlockSubmitter node, byte[] rawBlock) {
        Optional<SubmitResult> result;
        try {
            result = node.propose(rawBlock);
        } catch (NodeException e) {
            return new Response(node.name(), Verdict.UNANSWERED, String.valueOf(e.getMessage()));
        }
        return result.map(response -> new Response(node.name(), verdictOf(response), response.reason()))
                .orElseGet(() -> new Response(node.name(), Verdict.UNSUPPORTED, ""));
    }

    private static Verdict verdictOf(SubmitResult response) {
        return switch (response.outcome()) {
            case ACCEPTED -> Verdict.ACCEPTED;
            case REJECTED -> Verdict.REJECTED;
            case DUPLICATE, INCONCLUSIVE -> Verdict.INCONCLUSIVE;
        };
    }

    private @Nullable String differenceOf(Sample sample, List<PaymentOutput> outputs) {
        OutputAudit audit = sources.audit();
        try {
            return audit == null ? null : audit.differenceOf(sample, outputs).orElse("");
        } catch (PoolException e) {
            // The payment check reports a ledger that does not respond.
            LOG.debug("The outputs of a trial block were not compared with the ledger: {}", e.getMessage());
            return null;
        }
    }
}
