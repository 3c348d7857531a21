package io.otedama.pool.check;

import io.otedama.chain.Network;
import io.otedama.coin.PayoutSchemeChange;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.Log;
import io.otedama.p2p.Federation;
import io.otedama.pipeline.HashTrial;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.input.Problems;
import io.otedama.pool.settings.FederationSettings;
import io.otedama.pool.settings.PoolOptions;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.pow.ProofOfWork;
import io.otedama.pow.ProofOfWork.CostClass;
import io.otedama.pow.ProofOfWorks;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Validates the settings against the host, the nodes and the wallet without starting a pool, for {@code check} and
 * {@code init}. Blocks up to the RPC time-outs; not thread-safe.
 */
public final class PoolCheck {
    private static final Log LOG = Log.of(PoolCheck.class);

    private final PoolOptions options;
    private final CommandOutput output;

    public PoolCheck(PoolOptions options, CommandOutput output) {
        this.options = options;
        this.output = output;
    }

    /**
     * Prints the {@code check:} lines, and returns normally if the pool could start.
     *
     * @throws ConfigurationException listing every problem
     */
    public void run() {
        CheckList checks = new CheckList(CheckList.Purpose.COMMAND, options::written, output);
        Problems problems = checks.problems;
        Problems hints = checks.hints;
        Problems portsInUse = checks.portsInUse;
        try {
            CheckList.Result result = checks.run(load(), null);
            // The rest only advises. Whatever can reject the settings belongs in the list, which reloads run too.
            PoolSettings settings = result.settings();
            Network network = result.network();
            if (network != null) {
                settings.warnings(network)
                        .forEach(warning -> hints.add(warning.key(), warning.problem(), warning.remedy()));
            }
            contactPeers(settings.federation(), network);
            result.payoutChange().ifPresent(change -> print("payout: " + change));
            if (network != null && problems.isEmpty()) {
                EarlierDataCheck.warnOfUsedWallet(settings, network, hints);
                new BalanceCheck(hints).check(settings, network);
            }
            PayoutSchemeChange.declaredJobsNotice(settings.payout()).ifPresent(output::printMessage);
            Stream.concat(hints.list().stream(), portsInUse.list().stream())
                    .forEach(hint -> output.printMessage(hint.toString()));
            if (problems.isEmpty()) {
                CoinCheck.of(settings, problems, hints, this::print).compareBranches();
            }
            if (problems.isEmpty() && network != null) {
                benchmarkHashing(
                        Objects.requireNonNullElseGet(settings.engine().algorithm(), () -> ProofOfWorks.of(network)));
            }
            problems.throwIfAny();
            if (network != null) {
                LaunchChecklist checklist = new LaunchChecklist(settings, network);
                checklist.questions().forEach(item -> print("confirm " + item));
                checklist.missing().forEach(item -> print("missing " + item));
            }
        } catch (ConfigurationException e) {
            output.printResult("check: problems=" + e.problems().size());
            throw e;
        }
        output.printResult("check: ok"
                + (portsInUse.isEmpty()
                        ? ""
                        : " portsTaken=" + portsInUse.list().size()));
    }

    private void print(String line) {
        output.printResult("check: " + line);
    }

    /**
     * Loads the settings. An address may be invalid only because its coin is unknown here, so in that case the nodes
     * are queried to report what is missing.
     */
    private PoolSettings load() {
        try {
            return options.load();
        } catch (ConfigurationException e) {
            String address = options.written("address");
            if (e.problems().stream().allMatch(problem -> problem.key().equals(address))) {
                Problems ofNodes = new Problems(options::written);
                List<NodeReport> reports = NodeReport.queryAll(options.nodes(), null, ProposedCoinbase.PLAIN);
                NodeReport.lines(reports).forEach(this::print);
                NodeReport.warnOfTemplates(reports);
                NodeReport.addFailures(reports, ofNodes, new Problems(options::written));
                throw new ConfigurationException(Stream.concat(e.problems().stream(), ofNodes.list().stream())
                        .toList());
            }
            throw e;
        }
    }

    /**
     * Contacts the peer pools, so that a mistyped key or port shows before the pool runs. None of them has to be
     * reachable for the pool to start.
     */
    private void contactPeers(@Nullable FederationSettings federation, @Nullable Network network) {
        if (federation == null || network == null) {
            return;
        }
        try {
            Federation.call(federation.keyFile(), federation.members(), network, federation.name())
                    .forEach((peer, response) -> output.printResult("check: pool " + peer + ": " + response));
        } catch (IOException e) {
            LOG.debug("{}", e.getMessage()); // The file check reports an unreadable key file.
        }
    }

    /** Prints how many hashes of an expensive algorithm are computed together. The speedup is logged. */
    private void benchmarkHashing(ProofOfWork algorithm) {
        if (algorithm.costClass() == CostClass.EXPENSIVE) {
            int lanes = HashTrial.quickest(algorithm).newHasher().lanes();
            output.printResult("check: algorithm=" + algorithm.name() + " hashedTogether=" + lanes);
        }
    }
}
