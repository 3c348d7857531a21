package io.otedama.pool.check;

import io.otedama.chain.Network;
import io.otedama.pool.input.Problems;
import io.otedama.pool.replica.GroupKey;
import io.otedama.pool.replica.ReplicaEngine;
import io.otedama.pool.run.OpenPlugins;
import io.otedama.pool.run.PoolAssembly;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.pow.ProofOfWorks;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Looks whether a pool with these settings could start and pay: for {@code check}, before a running pool is replaced, and on a machine that
 * may have to take over. Starts nothing. For one thread; blocks up to the time-outs of the daemons.
 */
public record StartCheck(PoolSettings settings, Problems problems, Problems hints) {
    /**
     * Asks what {@code check} asks, but for what a pool does without: spare daemons, newer versions of them, and the store.
     *
     * @param keyNames how the user wrote a key
     * @throws io.otedama.error.ConfigurationException with every problem
     */
    public static void require(PoolSettings settings, UnaryOperator<String> keyNames) {
        Problems problems = new Problems(keyNames);
        StartCheck check = new StartCheck(settings, problems, new Problems(keyNames));
        check.ofMachine(problems);
        Path data = settings.data();
        if (settings.replica() != null && data != null) { // check may come before the group is founded
            problems.attempt(key -> key, () -> {
                ReplicaEngine.require();
                return GroupKey.ofMember(data);
            });
        }
        List<NodeReport> reports = settings.nodes().stream()
                .map(node -> NodeReport.ask(node, settings.algorithmName()))
                .toList();
        if (reports.stream().noneMatch(NodeReport::givesWork)) {
            NodeReport.addFailures(reports, problems, new Problems(keyNames));
            reports.stream()
                    .map(report -> report.work().none())
                    .filter(Objects::nonNull)
                    .forEach(why -> problems.add("nodes", "no work yet: " + why, "Try again when there is some"));
        }
        var unused = check.ofBooks(check.ofChain(reports));
        problems.throwIfAny();
    }

    /**
     * Files and ports.
     *
     * @param taken for ports that other programs have at the moment
     */
    void ofMachine(Problems taken) {
        new FilesCheck(settings, System.getProperty("user.name"), problems, hints).check();
        new ListenCheck(settings).tryPorts(problems, taken);
        problems.attempt(PoolSettings::key, () -> PoolAssembly.stratum(settings).build());
    }

    /** Addresses, wallets, merged coins and plug-ins. Returns the chain that the daemons are on; null when none has told, or they differ. */
    @Nullable
    Network ofChain(List<NodeReport> reports) {
        Network network = commonChain(reports);
        problems.addFurther(settings.problems(network));
        if (network != null && settings.algorithmName() == null) {
            problems.attempt(key -> "chains", () -> ProofOfWorks.of(network));
        }
        new PoolCheck(settings, problems, hints)
                .find(
                        network,
                        reports.stream()
                                .map(NodeReport::age)
                                .filter(Objects::nonNull)
                                .toList());
        OpenPlugins.check(settings, network, problems, hints);
        return network;
    }

    /** Returns what the start would do to work that is not paid for; empty when nothing. */
    Optional<String> ofBooks(@Nullable Network network) {
        return new JournalCheck(settings, problems, hints).check(network);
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
}
