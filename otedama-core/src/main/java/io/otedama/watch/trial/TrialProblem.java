package io.otedama.watch.trial;

import io.otedama.spi.ComponentHealth;

/** The ways in which trial blocks fail, most serious first, each with its public cause and remedy. */
enum TrialProblem {
    OUTPUTS_DIFFER(
            "TRIAL_OUTPUTS_DIFFER",
            "the coinbase of a trial block does not pay what the ledger would book",
            "Restart the pool. If this recurs, send the miners to their backup pool, and report a bug with the block"
                    + " from blocks/trials in the data directory."),
    REJECTED(
            "TRIAL_BLOCK_REJECTED",
            "a node rejects the pool's trial blocks, so a found block would be lost",
            "Run 'check', and look up the node's reason in its debug.log. Upgrade or repair the node that supplied"
                    + " the template, or add another to nodes. If that does not help, send the miners"
                    + " to their backup pool, and report a bug with the block from blocks/trials in the data"
                    + " directory."),
    REWARD_UNCLAIMED(
            "TRIAL_REWARD_UNCLAIMED",
            "the node's templates claim less than the subsidy and fees, so a found block would forfeit the rest",
            "Upgrade or repair the node that supplied the template, and any proxy in front of it, or add another to"
                    + " nodes."),
    NODES_DISAGREE(
            "TRIAL_NODES_DISAGREE",
            "the nodes disagree on whether the pool's trial blocks are valid",
            "Compare the nodes' versions and settings. Update the one that does not follow the network's rules, or"
                    + " remove it from nodes."),
    NO_VERDICT(
            "TRIAL_NO_VERDICT",
            "no node has given a verdict on the pool's trial blocks for three intervals",
            "If node reports an issue, apply its remedy. Otherwise act on the node's response in the detail, or set"
                    + " trialBlocks to 0.");

    private final String code;
    private final String cause;
    private final String remedy;

    TrialProblem(String code, String cause, String remedy) {
        this.code = code;
        this.cause = cause;
        this.remedy = remedy;
    }

    ComponentHealth explain(ComponentHealth health) {
        return health.because(code, cause, remedy);
    }
}
