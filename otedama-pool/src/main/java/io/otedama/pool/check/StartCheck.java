package io.otedama.pool.check;

import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.payout.PayoutTerms;
import io.otedama.pool.input.Problems;
import io.otedama.pool.replica.ClusterKey;
import io.otedama.pool.replica.ReplicaEngine;
import io.otedama.pool.run.OpenPlugins;
import io.otedama.pool.run.PoolAssembly;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.pool.settings.RequiredLibraries;
import io.otedama.pool.store.SessionStores;
import io.otedama.pow.ProofOfWorks;
import io.otedama.storage.jdbc.SqliteStore;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether a pool with these settings could start and pay miners, without starting it. Used by {@code check},
 * before {@code run --replace} stops the old pool, and by a cluster follower that may have to take over. Blocks up to
 * the RPC timeouts; not thread-safe.
 */
public final class StartCheck {
    private final PoolSettings settings;
    private final Problems problems;
    private final Problems hints;
    private final CoinCheck coin;

    /**
     * @param problems receives what would fail
     * @param hints receives what works but may be unintended
     */
    public StartCheck(PoolSettings settings, Problems problems, Problems hints) {
        this(settings, problems, hints, line -> {});
    }

    /** @param lines receives the lines for scripts about the nodes and the wallet */
    StartCheck(PoolSettings settings, Problems problems, Problems hints, Consumer<String> lines) {
        this.coin = CoinCheck.of(settings, problems, hints, lines);
        this.settings = settings;
        this.problems = problems;
        this.hints = hints;
    }

    /**
     * Runs the checks of {@code check}, except those that a pool can start without: backup nodes, node upgrades and the
     * query store.
     *
     * @param keyNames maps a settings key to the form in which the user wrote it
     * @throws io.otedama.error.ConfigurationException listing every problem
     */
    public static void require(PoolSettings written, UnaryOperator<String> keyNames) {
        Problems problems = new Problems(keyNames);
        Problems hints = new Problems(keyNames);
        RegionCheck regionCheck = new RegionCheck(written, problems, hints);
        regionCheck.checkOffline();
        PoolSettings settings = regionCheck.effectiveSettings();
        StartCheck check = new StartCheck(settings, problems, hints);
        check.checkHost(problems);
        Path data = settings.data();
        // Checked only here, because the check command may run before the cluster is created.
        if (settings.replica() != null && data != null) {
            problems.attempt(key -> key, () -> {
                ReplicaEngine.require();
                return ClusterKey.ofActiveNode(data);
            });
        }
        Network network = check.checkChain(check.coin.checkAnyNode());
        regionCheck.compare(network);
        new BackupCheck(settings, problems, hints).checkSettings();
        var unused = new JournalCheck(settings, problems, hints).check(network);
        problems.throwIfAny();
    }

    /**
     * Checks the host's files and ports.
     *
     * @param portsInUse receives the ports that other programs are currently using
     */
    void checkHost(Problems portsInUse) {
        new FilesCheck(settings, System.getProperty("user.name"), problems, hints).check();
        new ListenCheck(settings).tryPorts(problems, portsInUse);
        try {
            SessionStores.requireAvailable(settings.sessionStore());
            Optional.ofNullable(settings.data()).ifPresent(DataDirectory::requireNoCustomJournal);
            Optional.ofNullable(settings.data()).ifPresent(DataDirectory::requireNoUnfinishedRestore);
        } catch (ConfigurationException e) {
            problems.addAll(e, key -> key);
        }
        problems.attempt(PoolSettings::key, () -> PoolAssembly.stratum(settings).build());
    }

    /** Checks every node, then the settings against their chain. Returns that chain; null if it remains unknown. */
    @Nullable
    Network ofEveryNode() {
        return checkChain(coin.checkEveryNode());
    }

    /** Checks addresses, wallets, merged coins and plug-ins against the chain that the nodes have reported, if any. */
    private @Nullable Network checkChain(@Nullable Network reported) {
        Network network = settings.isWithoutNodes() ? settings.upstreams().chainWithoutNodes() : reported;
        problems.addForNewKeys(settings.problems(network));
        if (network != null && settings.algorithmName() == null) {
            problems.attempt(key -> "chains", () -> ProofOfWorks.of(network));
        }
        checkLatentProblems(network);
        OpenPlugins.check(settings, network, problems, hints);
        return network;
    }

    /** Checks the nodes' block notifications. A pool can start without them, so {@link #require} does not. */
    public void ofNotifications() {
        coin.checkNotifications();
    }

    /** Logs a warning about a node that is on another branch of the chain, as a starting pool would. */
    void compareBranches() {
        coin.compareBranches();
    }

    /**
     * Checks for problems that would surface only hours after the start. They make {@code check} fail, while {@code
     * run} only warns.
     *
     * @param network the nodes' chain; null if no node has reported it
     */
    public void checkLatentProblems(@Nullable Network network) {
        new ListenCheck(settings).checkLoopbackNames(hints);
        new CertificateCheck(settings, problems, hints).check(Instant.now());
        if (settings.data() != null && RequiredLibraries.hasSqlite()) {
            hints.tryStep(
                    "data",
                    SqliteStore::requireLibrary,
                    "Until this is fixed the dashboard shows no history of miners and payments");
        }
        if (network != null) {
            checkAlgorithm(network);
        }
        AmountsCheck amounts = new AmountsCheck(settings, hints);
        amounts.checkReserve(network, coin::nextSubsidy);
        coin.checkWallet(network);
        checkMissingWallets();
        IgnoredLedger.addHint(settings, hints);
        settings.merged().forEach(merged -> new MergedCheck(merged, problems, hints).check());
        coin.checkConnections(network);
        amounts.checkUnits(network);
    }

    /**
     * Warns about missing wallets. Only a scheme that pays the block's finder in the coinbase needs none, because only
     * then does every payee fit into the coinbase.
     */
    private void checkMissingWallets() {
        PayoutTerms terms = settings.payout();
        if (terms == null || settings.engine().manualPayments()) {
            return;
        }
        String remedy = "Set it, or set manualPayments to true if you pay miners yourself";
        if (!settings.hasWallet() && (terms.weighsShares() || !terms.paysInCoinbase())) {
            hints.add(
                    "wallet",
                    terms.paysInCoinbase()
                            ? "is missing, so miners for whom a coinbase has no room stay unpaid; their part goes to the"
                                    + " pool's address"
                            : "is missing, so miners' balances stay unpaid",
                    remedy);
        }
        settings.merged().stream()
                .filter(merged -> merged.wallet() == null)
                .forEach(merged -> hints.add(
                        merged.key() + ".wallet",
                        "is missing, so miners' " + merged.chain().rules().ticker() + " balances stay unpaid",
                        remedy));
    }

    /**
     * Warns if the algorithm is unusual for a test chain. It is only a hint, because some test chains are built for
     * another algorithm than their name suggests.
     */
    private void checkAlgorithm(Network network) {
        String algorithm = settings.algorithmName();
        if (algorithm != null && network.test() && !network.rules().algorithms().contains(algorithm)) {
            hints.add(
                    "algorithm",
                    network.name() + " is mined with " + network.algorithm() + ", not with " + algorithm,
                    "Remove this setting, unless the node's test chain really uses that algorithm");
        }
    }
}
