package io.otedama.watch.trial;

import io.otedama.spi.TrialStatus.Verdict;
import io.otedama.watch.trial.Trial.Response;
import java.util.List;

/**
 * What the nodes have shown about one block.
 *
 * @param responses of the nodes that were asked, in order of preference
 * @param underpayment describes the part of the reward that the block leaves unclaimed; empty if none was proved
 */
record Verdicts(List<Response> responses, String underpayment) {

    static final Verdicts NONE = new Verdicts(List.of(), "");

    List<String> nodesWith(Verdict verdict) {
        return responses.stream()
                .filter(response -> response.verdict() == verdict)
                .map(Response::node)
                .toList();
    }

    boolean has(Verdict verdict) {
        return !nodesWith(verdict).isEmpty();
    }

    boolean isUnderpaid() {
        return !underpayment.isEmpty();
    }

    boolean hasFailed() {
        return isUnderpaid() || has(Verdict.REJECTED);
    }

    boolean isUnknown() {
        return !has(Verdict.ACCEPTED) && !has(Verdict.REJECTED);
    }

    /** Returns whether the block earns its full reward according to at least one node. */
    boolean earnsReward() {
        return has(Verdict.ACCEPTED) && !isUnderpaid();
    }

    /** Disregards a node that rejects both blocks, because it may reject everything. */
    boolean isAsGoodAs(Verdicts other) {
        return earnsReward() && other.nodesWith(Verdict.REJECTED).containsAll(nodesWith(Verdict.REJECTED));
    }

    boolean isBetterThan(Verdicts other) {
        return isAsGoodAs(other)
                && (other.isUnderpaid()
                        || other.nodesWith(Verdict.REJECTED).stream().anyMatch(nodesWith(Verdict.ACCEPTED)::contains));
    }

    /** Describes why the block has not passed, as the predicate of a sentence. */
    String problem() {
        return isUnderpaid()
                ? underpayment
                : responses.stream()
                        .filter(response -> response.verdict() == Verdict.REJECTED)
                        .map(response -> "is rejected by " + response.node() + ": " + response.reason())
                        .findFirst()
                        .orElse("could not be validated");
    }
}
