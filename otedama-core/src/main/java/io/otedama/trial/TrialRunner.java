package io.otedama.trial;

import io.otedama.block.BlockProposal;
import io.otedama.block.RawCoinbase;
import io.otedama.chain.BlockHeader;
import io.otedama.error.NodeException;
import io.otedama.error.PoolException;
import io.otedama.job.Job;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.SubmitResult;
import io.otedama.spi.TrialStatus.Verdict;
import io.otedama.trial.Trial.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Has one assembled block judged by the output audit and by each node in turn. Blocks up to the nodes' time-outs. */
final class TrialRunner {

    private static final Logger LOG = LoggerFactory.getLogger(TrialRunner.class);

    private final List<BlockSubmitter> nodes;
    private final Predicate<BlockSubmitter> isSubmitting;
    private final Predicate<Job> isCurrent;
    private final @Nullable OutputAudit audit;

    TrialRunner(
            List<BlockSubmitter> nodes,
            Predicate<BlockSubmitter> isSubmitting,
            Predicate<Job> isCurrent,
            @Nullable OutputAudit audit) {
        this.nodes = nodes;
        this.isSubmitting = isSubmitting;
        this.isCurrent = isCurrent;
        this.audit = audit;
    }

    /** Asks no node that is receiving a found block, and none after the tip has changed. */
    Trial run(Sample sample, BlockProposal.Assembled assembled) {
        byte[] rawBlock = assembled.bytes();
        List<PaymentOutput> outputs = new RawCoinbase(rawBlock, BlockHeader.BYTES).outputs();
        List<Response> responses = new ArrayList<>();
        for (BlockSubmitter node : nodes) {
            if (isCurrent.test(sample.job()) && !isSubmitting.test(node)) {
                responses.add(propose(node, rawBlock));
            }
        }
        return new Trial(sample, assembled.block(), outputs, differenceOf(sample, outputs), responses);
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
        try {
            return audit == null ? null : audit.differenceOf(sample, outputs).orElse("");
        } catch (PoolException e) {
            // The payment check reports a ledger that does not respond.
            LOG.debug("The outputs of a trial block were not compared with the ledger: {}", e.getMessage());
            return null;
        }
    }
}
