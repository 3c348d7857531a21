package io.otedama.pool.check;

import io.otedama.chain.Network;
import io.otedama.internal.SafeClose;
import io.otedama.pool.input.Problems;
import io.otedama.pool.run.LeaderChecks;
import io.otedama.pool.settings.MergedSettings;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.pool.settings.WalletSettings;
import io.otedama.spi.Wallet;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The checks of a cluster node that may have to lead.
 *
 * @param keyNames maps a settings key to the form in which the user wrote it
 */
public record ClusterNodeCheck(PoolSettings settings, UnaryOperator<String> keyNames) implements LeaderChecks {
    /** The newest blocks may still be on their way to this node's daemon. */
    private static final int MAX_BLOCKS_BEHIND = 2;

    @Override
    public Daemon requireDaemon(int clusterHeight) {
        if (settings.isWithoutNodes()) {
            return new Daemon(settings.upstreams().chainWithoutNodes(), 0);
        }
        Problems problems = new Problems(keyNames);
        StartCheck check = new StartCheck(settings, problems, new Problems(keyNames));
        Network chain = check.ofAnyNode(false);
        if (problems.isEmpty() && check.bestHeight() < clusterHeight - MAX_BLOCKS_BEHIND) {
            // Without the heights, because each new text is logged.
            problems.add(
                    "nodes",
                    "are more than " + MAX_BLOCKS_BEHIND + " blocks behind the cluster's last job",
                    "Check that the daemon has peers and follows the same chain as the leader's, and let it catch up");
        }
        problems.throwIfAny();
        return new Daemon(chain, check.bestHeight());
    }

    @Override
    public void requireWallets(@Nullable Network chain, boolean isThorough) {
        Problems problems = new Problems(keyNames);
        if (isThorough) {
            new StartCheck(settings, problems, new Problems(keyNames)).checkWalletsAndMergedCoins(chain, false);
            problems.throwIfAny();
        }
        // Those checks pass a wallet that is still loading, is behind or lacks the pool's address.
        askWallet("wallet", settings.wallet(), settings.address(), chain, problems);
        for (MergedSettings coin : settings.merged()) {
            askWallet(coin.key() + ".wallet", coin.wallet(), coin.address(), coin.chain(), problems);
        }
        problems.throwIfAny();
    }

    private static void askWallet(
            String key,
            @Nullable WalletSettings named,
            @Nullable String address,
            @Nullable Network chain,
            Problems problems) {
        if (named == null || chain == null) {
            return;
        }
        Wallet wallet = named.open(null, chain);
        Runnable questions = () -> {
            var unused = wallet.spendable();
            wallet.lag(null, 0).ifPresent(reason -> problems.add(key, reason, "Let the wallet catch up"));
            if (address != null && !named.policy().externalAddress() && !wallet.ownsAddress(address)) {
                problems.add(
                        key,
                        "does not own the pool's address " + address,
                        "Replace it with a copy of the leader's wallet. If you fund the wallet yourself, set payments.externalAddress to true");
            }
        };
        try {
            problems.tryStep(key, questions, "Start its daemon or signer, and load the wallet");
        } finally {
            SafeClose.close(wallet instanceof AutoCloseable closeable ? closeable : null);
        }
    }

    @Override
    public void requireFiles() {
        Problems problems = new Problems(keyNames);
        Problems hints = new Problems(keyNames);
        new FilesCheck(settings, System.getProperty("user.name"), problems, hints).checkInputs();
        new CertificateCheck(settings, problems, hints).checkReadable();
        problems.throwIfAny();
    }

    @Override
    public void requirePorts(IntPredicate selected) {
        Problems problems = new Problems(keyNames);
        new ListenCheck(settings).tryLeadersPorts(selected, problems);
        problems.throwIfAny();
    }

    @Override
    public void requireStart() {
        StartCheck.require(settings, keyNames);
    }
}
