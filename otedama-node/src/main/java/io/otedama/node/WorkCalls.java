package io.otedama.node;

import io.otedama.chain.Network;
import io.otedama.error.NodeException;
import io.otedama.node.rpc.NodeTemplate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks daemons for work. Where a template says more than the pool understands, the daemon judges a block before miners work on one: a
 * newer daemon may only be more talkative, or want others to be paid. Feed thread.
 */
@SuppressWarnings("removal")
final class WorkCalls {
    private static final Logger LOG = LoggerFactory.getLogger(TemplateFeed.class);

    /** Unknown fields with which blocks were taken, or not judged. */
    private final Map<CoinDaemon, Set<String>> tried = new HashMap<>();

    /**
     * @throws NodeException when the daemon gives no work, or none that the pool can use
     */
    NodeTemplate ask(CoinDaemon daemon, Network network) {
        NodeTemplate answer = daemon.ask(rpc -> rpc.template(network));
        Set<String> known = tried.computeIfAbsent(daemon, d -> new HashSet<>());
        List<String> unknown = BlockTrial.unknownParts(answer);
        if (!known.containsAll(unknown)) {
            BlockTrial trial = daemon.ask(rpc -> BlockTrial.of(rpc, answer));
            if (trial.outcome() == BlockTrial.Outcome.REFUSED) {
                throw new NodeException(daemon + ": " + trial.about(answer));
            }
            LOG.warn("{}: {}", daemon, trial.about(answer));
            known.addAll(unknown);
        }
        return answer;
    }
}
