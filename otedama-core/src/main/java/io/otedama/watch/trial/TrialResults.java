package io.otedama.watch.trial;

import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.internal.Log;
import io.otedama.internal.RecentMap;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.TrialStatus;
import io.otedama.spi.TrialStatus.AcceptedBlock;
import io.otedama.spi.TrialStatus.Verdict;
import io.otedama.watch.trial.Rejections.Rejection;
import io.otedama.watch.trial.Trial.Response;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns the results of the trials so far into health and status. Not thread-safe. */
final class TrialResults {

    /** The number of intervals with shares but without a verdict that degrades health. */
    static final int MAX_MISSED_INTERVALS = 3;

    private static final Log LOG = Log.of(TrialResults.class);

    private final Network chain;
    private final Rejections ofAudit = new Rejections();
    private final Rejections ofValue = new Rejections();
    private final Map<String, Rejections> byNode = new LinkedHashMap<>();
    private final Map<String, Map<Verdict, Long>> counts = new LinkedHashMap<>();
    private final Set<String> unsupportedNodes = new HashSet<>();
    private final Map<String, AcceptedBlock> byOwner = RecentMap.byAge(SampleSelector.MAX_OWNERS);
    private @Nullable Verdict lastVerdict;
    private long lastMillis;
    private @Nullable AcceptedBlock lastAccepted;
    private int missedIntervals;
    private String missReason = "";

    /** @param nodes the names of all nodes, whose counters start at 0 */
    TrialResults(Network chain, List<String> nodes) {
        this.chain = chain;
        nodes.forEach(node -> byNode.put(node, new Rejections()));
        nodes.forEach(node -> counts.put(node, new EnumMap<>(Verdict.class)));
    }

    /** Records a trial of a share, or of the coinbase-only job that accompanies it. */
    void add(Trial trial, long nowMillis) {
        if (trial.hasWrongOutputs()) {
            String detail = "in " + trial.describe() + ", " + trial.difference();
            reject(ofAudit, trial, TrialProblem.OUTPUTS_DIFFER, detail);
        } else if (trial.difference() != null) {
            ofAudit.onPassed(trial.sample().subject());
        }
        if (trial.verdicts().isUnderpaid()) {
            reject(
                    ofValue,
                    trial,
                    TrialProblem.REWARD_UNCLAIMED,
                    trial.describe() + " " + trial.verdicts().underpayment());
        } else if (trial.has(Verdict.ACCEPTED)) {
            ofValue.onPassed(trial.sample().subject());
        }
        trial.responses().forEach(response -> add(trial, response));
        if (trial.has(Verdict.ACCEPTED) || trial.has(Verdict.REJECTED)) {
            forgetMisses();
        }
        boolean isShare = !trial.sample().kind().equals(TrialKind.COINBASE_ONLY_JOB);
        if (isShare || trial.verdict() == Verdict.REJECTED) {
            lastVerdict = trial.verdict();
            lastMillis = nowMillis;
        }
        if (isShare && trial.verdict() == Verdict.ACCEPTED) {
            addAccepted(trial, nowMillis);
        }
    }

    private void add(Trial trial, Response response) {
        String node = response.node();
        Objects.requireNonNull(counts.get(node)).merge(response.verdict(), 1L, Long::sum);
        Rejections rejections = Objects.requireNonNull(byNode.get(node));
        switch (response.verdict()) {
            case ACCEPTED -> unsupportedNodes.remove(node);
            case REJECTED -> {
                String detail = node + " rejects " + trial.describe() + ": " + response.reason();
                List<String> accepting = trial.nodesWith(Verdict.ACCEPTED);
                if (accepting.isEmpty()) {
                    reject(rejections, trial, TrialProblem.REJECTED, detail);
                } else {
                    String others = "; the nodes disagree, because it is accepted by " + String.join(", ", accepting);
                    reject(rejections, trial, TrialProblem.NODES_DISAGREE, detail + others);
                }
            }
            case UNSUPPORTED -> {
                if (unsupportedNodes.add(node)) {
                    LOG.info("{} does not support block proposals, so it validates no trial blocks", node);
                }
            }
            case INCONCLUSIVE, UNANSWERED ->
                LOG.debug("{} gave no verdict on {}: {}", node, trial.describe(), response.reason());
        }
        if (response.verdict() != Verdict.REJECTED && trial.has(Verdict.ACCEPTED)) {
            // Also for a node without a verdict, whose earlier rejections would otherwise stand for as long as it is
            // down.
            rejections.onPassed(trial.sample().subject());
        }
    }

    private void reject(Rejections rejections, Trial trial, TrialProblem problem, String detail) {
        byOwner.remove(trial.sample().owner().account());
        LOG.warn("Trial block failed: {}", detail);
        rejections.onRejected(trial.sample().subject(), new Rejection(problem, detail, trial.value()));
    }

    private void addAccepted(Trial trial, long nowMillis) {
        AcceptedBlock block = new AcceptedBlock(
                nowMillis, trial.block().height(), trial.value(), trial.weight(), trial.paidToOwner());
        if (lastAccepted == null) {
            LOG.info(
                    "First trial block accepted by {}: height {}, weight {}",
                    String.join(", ", trial.nodesWith(Verdict.ACCEPTED)),
                    block.height(),
                    block.weight());
        }
        lastAccepted = block;
        if (block.paidToOwner() > 0) {
            String account = trial.sample().owner().account();
            byOwner.remove(account); // Makes it the newest entry.
            byOwner.put(account, block);
        }
    }

    /** Records an interval that had a share, but ended without a verdict. */
    void addMiss(String reason) {
        missedIntervals++;
        missReason = reason;
    }

    /** Returns whether there were any. */
    boolean forgetMisses() {
        boolean hadMisses = missedIntervals > 0;
        missedIntervals = 0;
        return hadMisses;
    }

    /** Forgets the rejections that were due to a source which the pool has left. */
    void onSourceLeft() {
        ofValue.clear();
        byNode.values().forEach(Rejections::clear);
    }

    private Stream<Rejections> allRejections() {
        return Stream.concat(Stream.of(ofAudit, ofValue), byNode.values().stream());
    }

    Set<TrialSubject> rejectedSubjects() {
        return allRejections()
                .flatMap(rejections -> rejections.subjects().stream())
                .collect(Collectors.toSet());
    }

    /** Returns whether the latest trial has brought a first rejection, which a second share must confirm. */
    boolean awaitsConfirmation() {
        return allRejections().anyMatch(Rejections::awaitsConfirmation);
    }

    /** Returns the rejections that degrade health, most serious first. */
    List<Rejection> confirmedRejections() {
        return allRejections()
                .flatMap(rejections -> rejections.confirmed().stream())
                .sorted(Comparator.comparing(Rejection::problem))
                .toList();
    }

    /** @param scope what the check says about the work that it does not cover */
    ComponentHealth health(String scope) {
        List<Rejection> rejections = confirmedRejections();
        if (!rejections.isEmpty()) {
            Rejection worst = rejections.get(0);
            String detail = rejections.stream().map(Rejection::detail).collect(Collectors.joining(". "))
                    + ". A block is worth " + CoinUnit.of(chain).format(worst.value()) + " "
                    + CoinUnit.symbolOf(chain);
            return worst.problem()
                    .explain(ComponentHealth.degraded(TrialBlocks.CHECK, detail))
                    .with(TrialBlocks.AT_STAKE, worst.value());
        }
        if (missedIntervals >= MAX_MISSED_INTERVALS) {
            return TrialProblem.NO_VERDICT.explain(ComponentHealth.degraded(TrialBlocks.CHECK, missReason));
        }
        String unsupported = byNode.keySet().stream()
                .filter(unsupportedNodes::contains)
                .map(node -> "; " + node + " does not support block proposals")
                .collect(Collectors.joining());
        AcceptedBlock accepted = lastAccepted;
        if (accepted == null) {
            return ComponentHealth.up(TrialBlocks.CHECK, "no trial block has been accepted yet" + unsupported + scope);
        }
        return ComponentHealth.up(
                        TrialBlocks.CHECK,
                        "a trial block was accepted at height " + accepted.height() + unsupported + scope)
                .with("acceptedAtMillis", accepted.atMillis())
                .with("height", accepted.height())
                .with("weight", accepted.weight());
    }

    TrialStatus status() {
        Map<String, Map<Verdict, Long>> countsCopy = new LinkedHashMap<>();
        counts.forEach((node, verdicts) -> countsCopy.put(node, Map.copyOf(verdicts)));
        Verdict verdict = confirmedRejections().isEmpty() ? lastVerdict : Verdict.REJECTED;
        return new TrialStatus(true, verdict, lastMillis, lastAccepted, countsCopy, byOwner);
    }
}
