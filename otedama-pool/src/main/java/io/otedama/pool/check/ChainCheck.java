package io.otedama.pool.check;

import io.otedama.chain.Network;
import io.otedama.node.DaemonAge;
import io.otedama.pool.check.NodeReport.Failure;
import io.otedama.pool.input.Problems;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.pow.ProofOfWorks;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares the settings with what the daemons said. */
record ChainCheck(PoolSettings settings, Problems problems) {
    private static final Logger LOG = LoggerFactory.getLogger(ChainCheck.class);

    /** Returns the chain that they are on; null when none has told, or they differ. */
    @Nullable
    Network check(List<NodeReport> reports) {
        Network network = commonChain(reports);
        problems.addFurther(settings.problems(network));
        if (network != null && settings.algorithmName() == null) {
            problems.attempt(key -> "chains", () -> ProofOfWorks.of(network));
        }
        return network;
    }

    private @Nullable Network commonChain(List<NodeReport> reports) {
        List<Network> networks = reports.stream()
                .map(NodeReport::network)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        if (networks.size() > 1) {
            problems.add(
                    "nodes",
                    "are of different chains: "
                            + networks.stream().map(Network::name).toList(),
                    "Name nodes of one chain");
            return null;
        }
        return networks.isEmpty() ? null : networks.get(0);
    }

    /** Says which daemons cannot be used, and why. */
    @SuppressWarnings("removal")
    static void addFailures(List<NodeReport> reports, Problems problems, Problems hints) {
        for (int i = 0; i < reports.size(); i++) {
            NodeReport report = reports.get(i);
            Failure failure = report.failure();
            if (failure != null) {
                String problem = failure.problem();
                problems.add(
                        "nodes[" + i + "]",
                        problem.startsWith(report.name()) ? problem : report.name() + ": " + problem,
                        failure.remedy());
            } else if (report.work().none() != null) {
                LOG.warn("no work yet: {}", report.work().none());
            } else if (!report.work().note().isEmpty()) {
                LOG.warn("{}: {}", report.name(), report.work().note());
            }
            addAge(report.age(), "nodes[" + i + "]", report.name(), problems, hints);
        }
    }

    /** A daemon that is too old is a problem; what is still to come, or not known, is a hint. */
    @SuppressWarnings("removal")
    static void addAge(DaemonAge.@Nullable Doubt doubt, String key, String daemon, Problems problems, Problems hints) {
        if (doubt != null) {
            Problems list = doubt.kind() == DaemonAge.Kind.TOO_OLD ? problems : hints;
            list.add(key, daemon + " " + doubt.problem(), doubt.kind().remedy());
        }
    }
}
