package io.otedama.watch.trial;

import io.otedama.chain.BlockTemplate;
import io.otedama.internal.Log;
import io.otedama.spi.RedundantTemplates;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Moves the pool away from a source of templates that fail their trials, and back once it is repaired.
 *
 * <p>A failed trial alone does not show that the source is at fault. The pool's coinbase may be wrong, or the judging
 * node, and then a change would only lead to the next one. The sources' current templates are therefore tried with one
 * plain coinbase, and the pool moves only if that fails on its own source and does better on another.
 *
 * <p>Confined to the trial thread, except for {@link #isAvoided}.
 */
final class SourceChoice {

    /** Returning to a source whose fault comes and goes risks a block, while staying on the standby costs nothing. */
    private static final int PASSES_TO_RETURN = 3;

    private static final Log LOG = Log.of(SourceChoice.class);

    private final RedundantTemplates templates;
    private final Function<BlockTemplate, Verdicts> judge;
    private final Map<String, Integer> passes = new HashMap<>();
    private volatile Map<String, String> avoided = Map.of();

    enum Outcome {
        MOVED,
        STAYED,

        /** Rewards are at risk, and a verdict was missing. */
        UNDECIDED
    }

    SourceChoice(RedundantTemplates templates, Function<BlockTemplate, Verdicts> judge) {
        this.templates = templates;
        this.judge = judge;
    }

    boolean isAvoided(String source) {
        return avoided.containsKey(source);
    }

    /** Looks for a better source than the one whose trial blocks have failed twice. */
    Outcome leave(String suspect) {
        List<String> sources = templates.sources();
        if (sources.size() < 2 || !sources.contains(suspect)) {
            return Outcome.STAYED;
        }
        Verdicts ofSuspect = tryTemplateOf(suspect);
        if (!ofSuspect.hasFailed()) {
            return ofSuspect.isUnknown() ? Outcome.UNDECIDED : Outcome.STAYED;
        }
        passes.remove(suspect);
        Map<String, String> reasons = new HashMap<>(avoided);
        reasons.put(suspect, describe(suspect, ofSuspect));
        boolean isVerdictMissing = false;
        for (String source : sources) {
            Verdicts verdicts = source.equals(suspect) ? ofSuspect : tryTemplateOf(source);
            if (verdicts.isBetterThan(ofSuspect)) {
                reasons.remove(source);
                if (reasons.keySet().equals(avoided.keySet())) {
                    return Outcome.UNDECIDED; // The move has been ordered already.
                }
                LOG.warn("Failing over to {}, whose template has passed a trial: {}", source, reasons.get(suspect));
                avoid(reasons);
                return Outcome.MOVED;
            }
            // Otherwise it would be preferred to a later source that passes.
            reasons.putIfAbsent(source, describe(source, verdicts));
            // One that passes without being better had other judges, as when the nodes are on different tips.
            isVerdictMissing |= verdicts.isUnknown() || verdicts.isAsGoodAs(ofSuspect);
        }
        return isVerdictMissing && !ofSuspect.earnsReward() ? Outcome.UNDECIDED : Outcome.STAYED;
    }

    /**
     * Tries each avoided source again.
     *
     * @param current the verdicts on what the pool is mining
     */
    void retryAvoided(Verdicts current) {
        for (String source : avoided.keySet()) {
            Verdicts verdicts = tryTemplateOf(source);
            if (!verdicts.isAsGoodAs(current)) {
                if (verdicts.hasFailed()) {
                    passes.remove(source);
                }
            } else if (passes.merge(source, 1, Integer::sum) >= PASSES_TO_RETURN) {
                LOG.info("The templates of {} pass their trials again", source);
                Map<String, String> reasons = new HashMap<>(avoided);
                reasons.remove(source);
                avoid(reasons);
            }
        }
    }

    private Verdicts tryTemplateOf(String source) {
        return templates.templateOf(source).map(judge).orElse(Verdicts.NONE);
    }

    private static String describe(String source, Verdicts verdicts) {
        return "a block on the template of " + source + " " + verdicts.problem();
    }

    private void avoid(Map<String, String> reasons) {
        avoided = Map.copyOf(reasons);
        passes.keySet().retainAll(reasons.keySet());
        templates.avoid(avoided);
    }
}
