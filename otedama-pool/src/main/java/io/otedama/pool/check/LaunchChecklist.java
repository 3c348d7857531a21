package io.otedama.pool.check;

import io.otedama.chain.Network;
import io.otedama.family.CoinFamilies;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.trial.TrialFiles;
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
        if (canRunTrials() && !hasAcceptedTrial()) {
            missing.add("trial-block: no node has accepted a block from a miner's share yet. "
                    + (settings.engine().trialBlocks().isZero() ? "Turn trialBlocks on, start" : "Start")
                    + " the pool and connect a miner. The node must support block proposals");
        }
        return missing;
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
