package io.otedama.engine;

import io.otedama.block.BlockSubmission;
import io.otedama.chain.CoinbaseDemands;
import io.otedama.chain.Network;
import io.otedama.coin.CoinAccounting;
import io.otedama.error.ErrorHandler;
import io.otedama.family.CoinFamilies;
import io.otedama.job.JobTable;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.RedundantTemplates;
import io.otedama.spi.TemplateUpdate;
import io.otedama.spi.TrialStatus;
import io.otedama.watch.trial.OutputAudit;
import io.otedama.watch.trial.TrialBlocks;
import io.otedama.watch.trial.TrialFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/** Connects {@link TrialBlocks} to a pool's shares, nodes and ledger, or says why the pool runs none. Thread-safe. */
public final class PoolTrials implements AutoCloseable {

    private final @Nullable TrialBlocks trials;
    private final String whyOff;

    private PoolTrials(@Nullable TrialBlocks trials, String whyOff) {
        this.trials = trials;
        this.whyOff = whyOff;
    }

    /** Starts the trials. Call before the node starts. */
    static PoolTrials start(
            PoolSetup settings,
            PoolAccounting accounting,
            JobTable jobs,
            Coinbases coinbases,
            BlockSubmission submission,
            ErrorHandler errors) {
        Network chain = accounting.primary().coin().chain();
        List<BlockSubmitter> nodes = Objects.requireNonNull(settings.node).submitters();
        if (settings.config.trialBlocks().isZero()) {
            return new PoolTrials(null, "trial blocks are turned off");
        }
        if (CoinFamilies.of(chain).isPresent()) {
            return new PoolTrials(
                    null, "trial blocks do not cover " + chain.name() + ", which is not derived from Bitcoin");
        }
        if (nodes.isEmpty() || !settings.upstreams.usesOwnNodes()) {
            return new PoolTrials(null, "trial blocks do not cover upstream jobs, which are all that this pool mines");
        }
        TrialBlocks.Sources sources = new TrialBlocks.Sources(
                chain,
                accounting.pipeline().sampler(),
                jobs,
                RedundantTemplates.of(settings.node.templates()),
                coinbases.poolScript(),
                nodes,
                submission::isSubmittingTo,
                coinbases.areBooked() ? auditOf(settings, accounting.primary(), coinbases.poolScript()) : null,
                new TrialFiles(
                        settings.blockDirectory(),
                        new TrialFiles.Tried(settings.config.payoutAddress(), settings.config.payout()),
                        errors),
                settings.extranonce.totalSize(),
                untried(settings, chain));
        TrialBlocks trials = new TrialBlocks(sources, settings.config.trialBlocks(), settings.clock, errors);
        trials.start();
        return new PoolTrials(trials, "");
    }

    private static OutputAudit auditOf(PoolSetup settings, CoinAccounting primary, byte[] poolScript) {
        return new OutputAudit(
                primary.coin().chain(),
                poolScript,
                findersPart(settings),
                splitId -> primary.gate().ask(ledger -> ledger.split(splitId)));
    }

    /** A regional server's blocks are booked under the terms of its main pool. */
    private static LongUnaryOperator findersPart(PoolSetup settings) {
        PayoutTerms terms = settings.config.payout();
        return settings.shared()
                .map(main -> main.payout().finderSplit())
                .<LongUnaryOperator>map(split -> split::findersPart)
                .orElse(terms == null ? value -> 0 : terms::minersPart);
    }

    private static List<String> untried(PoolSetup settings, Network chain) {
        List<String> untried = new ArrayList<>();
        // A pool with upstreams accepts no jobs from miners.
        untried.add(settings.upstreams.isEmpty() ? "jobs that miners declare" : "upstream jobs");
        if (!settings.merged.isEmpty()) {
            untried.add("blocks of merge-mined chains");
        }
        if (!chain.rules().demands().equals(CoinbaseDemands.NONE)) {
            untried.add("required payees that a node checks only in a mined block");
        }
        if (!chain.hasSubsidyRule()) {
            untried.add("templates that claim less than the reward");
        }
        return untried;
    }

    /** Receives every template of the pool's own nodes. */
    void onTemplate(TemplateUpdate update) {
        if (trials != null) {
            trials.onTip(update.template().previousBlock());
        }
    }

    boolean isAvoided(String source) {
        return trials != null && trials.isAvoided(source);
    }

    ComponentHealth health() {
        return trials == null ? ComponentHealth.up(TrialBlocks.CHECK, whyOff) : trials.health();
    }

    /** Returns the reward that a found block would lose while trials fail, in base units. */
    long atStake() {
        return Long.parseLong(health().facts().getOrDefault(TrialBlocks.AT_STAKE, "0"));
    }

    public TrialStatus status() {
        return trials == null ? TrialStatus.OFF : trials.status();
    }

    /** Runs a trial that is due now, instead of within a second. */
    public void runIfDue() {
        if (trials != null) {
            trials.runIfDue();
        }
    }

    @Override
    public void close() {
        if (trials != null) {
            trials.close();
        }
    }
}
