package io.otedama.pool.check;

import io.otedama.chain.Network;
import io.otedama.family.CoinFamilies;
import io.otedama.operation.Operation;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.PayingWallet;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.watch.trial.TrialFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The precautions that a pool can start without, but should have before it mines for real money. */
record LaunchChecklist(PoolSettings settings, Network network) {

    /** Returns each missing one as {@code NAME: consequence and remedy}; none on a test network. */
    List<String> missing() {
        List<String> missing = new ArrayList<>();
        if (network.test()) {
            return missing;
        }
        if (settings.lacksBackup()) {
            missing.add("backup: a failed disk would lose the miners' balances. Set backup.to");
        }
        if (settings.coin().nodeNames().size() == 1) {
            missing.add("second-node: while the only node is down, no block can be submitted. Add another to nodes");
        }
        if (settings.notifyTargets().isEmpty()) {
            missing.add("notifications: nobody would learn of a block or a health issue. Add a recipient to notify");
        }
        if (settings.wallet() instanceof PayingWallet wallet
                && !wallet.endpoint().isSigner()) {
            missing.add(
                    "signer: whoever breaks into this host can empty the wallet. Move it to a signer on a second host");
        }
        if (canRunTrials() && !hasAcceptedTrial()) {
            missing.add("trial-block: no node has accepted a block from a miner's share yet. "
                    + (settings.engine().trialBlocks().isZero() ? "Turn trialBlocks on, start" : "Start")
                    + " the pool and connect a miner. The node must support block proposals");
        }
        return missing;
    }

    /** Returns what a recovery needs and no check can see, as {@code NAME: question}. A test network is asked only with a backup. */
    List<String> questions() {
        List<String> questions = new ArrayList<>();
        if (network.test() && !settings.backup().hasTarget()) {
            return questions;
        }
        if (settings.backup().key() != null) {
            questions.add("backup-key: where, off this host, are backup.key, the settings and their ${NAME}"
                    + " values kept? Without the key, nothing can be restored. Test that copy with "
                    + Operation.RESTORE.command().with("--verify"));
        }
        if (settings.region() == null
                && (settings.hasWallet()
                        || settings.address() != null
                        || !settings.merged().isEmpty())) {
            questions.add(
                    "wallet-backup: where, off this host, are each wallet's backup and passphrase kept? The pool's"
                            + " backup has neither. A pruned node loads only a recent wallet backup");
        }
        return questions;
    }

    /** Without a data directory there is no record of a trial. */
    private boolean canRunTrials() {
        return settings.data() != null
                && !settings.coin().nodeNames().isEmpty()
                && settings.upstreams().open().usesOwnNodes()
                && CoinFamilies.of(network).isEmpty();
    }

    private boolean hasAcceptedTrial() {
        Path data = settings.data();
        return data != null
                && TrialFiles.hasAcceptedTrial(
                        DataDirectory.BLOCKS.in(data), new TrialFiles.Tried(settings.address(), settings.payout()));
    }
}
