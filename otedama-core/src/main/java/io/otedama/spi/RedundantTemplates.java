package io.otedama.spi;

import io.otedama.annotation.Internal;
import io.otedama.chain.BlockTemplate;
import io.otedama.health.HealthCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Lets trial blocks choose among the nodes behind a {@link TemplateSource}. They are named as in {@link
 * TemplateUpdate#source}. Thread-safe.
 */
@Internal
public interface RedundantTemplates {

    /** Returns the names of all sources, in order of preference. */
    List<String> sources();

    /**
     * Returns a source's current template without delivering it. Blocks up to the node's time-out.
     *
     * @return empty if the source cannot supply work at the moment
     */
    Optional<BlockTemplate> templateOf(String source);

    /**
     * Replaces the set of sources that are used only while no other one has work.
     *
     * @param reasons for each such source, a sentence for the operator that names it
     */
    void avoid(Map<String, String> reasons);

    /** Adds the cause and remedy to the health of a node that avoids a source. */
    static ComponentHealth explainAvoided(ComponentHealth health) {
        return health.dueTo(
                HealthCode.NODE_TEMPLATES_REJECTED,
                "Upgrade or repair that node, and any proxy in front of it. The pool returns to it once its templates"
                        + " have passed three trials in a row.");
    }

    /** Returns the choice that a template source offers, which may be none. */
    static RedundantTemplates of(TemplateSource templates) {
        if (templates instanceof RedundantTemplates redundant) {
            return redundant;
        }
        return new RedundantTemplates() {
            @Override
            public List<String> sources() {
                return List.of();
            }

            @Override
            public Optional<BlockTemplate> templateOf(String source) {
                return Optional.empty();
            }

            @Override
            public void avoid(Map<String, String> reasons) {}
        };
    }
}
