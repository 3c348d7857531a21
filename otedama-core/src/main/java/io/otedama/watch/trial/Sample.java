package io.otedama.watch.trial;

import io.otedama.job.Job;
import io.otedama.job.Solution;
import io.otedama.spi.ClientClass;
import io.otedama.spi.Owner;

/**
 * A header and coinbase that are assembled into a trial block.
 *
 * @param clientClass the firmware class of the miner that sent the share
 * @param owner who would be credited with the block
 */
record Sample(Solution solution, TrialKind kind, ClientClass clientClass, Owner owner) {

    TrialSubject subject() {
        return new TrialSubject(kind, kind.equals(TrialKind.COINBASE_ONLY_JOB) ? "" : owner.account());
    }

    Job job() {
        return solution.job();
    }
}
