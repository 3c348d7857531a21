package io.otedama.node.rpc;

import io.otedama.chain.BlockTemplate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A node's answer to {@code getblocktemplate}.
 *
 * @param longPollId what to wait for changes with, or null when the node has no long poll
 * @param unknownFields names of fields that say something which this pool does not understand
 * @param rules that the node says are in force
 * @param unknownBits of the version, which the node has set without naming them as votes, and which the chain's file gives to miners
 */
public record NodeTemplate(
        BlockTemplate template,
        @Nullable String longPollId,
        List<String> unknownFields,
        List<String> rules,
        int unknownBits) {
    public NodeTemplate {
        unknownFields = List.copyOf(unknownFields);
        rules = List.copyOf(rules);
    }

    /** One that says nothing of rules. */
    public NodeTemplate(BlockTemplate template, @Nullable String longPollId, List<String> unknownFields) {
        this(template, longPollId, unknownFields, List.of(), 0);
    }

    /** One in which the pool understands everything. */
    public NodeTemplate(BlockTemplate template, @Nullable String longPollId) {
        this(template, longPollId, List.of());
    }
}
