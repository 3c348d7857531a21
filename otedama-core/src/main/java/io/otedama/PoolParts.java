package io.otedama;

import io.otedama.block.BlockMeters;
import io.otedama.block.BlockSubmission;
import io.otedama.block.ProposedBlocks;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Network;
import io.otedama.coin.CoinAccounting;
import io.otedama.coin.DirectSplits;
import io.otedama.coin.MergedBlocks;
import io.otedama.coin.PayoutSchemeChange;
import io.otedama.coin.PoolBlocks;
import io.otedama.error.ErrorHandler;
import io.otedama.event.EventBus;
import io.otedama.family.CoinFamilies;
import io.otedama.host.OwnerScripts;
import io.otedama.host.PoolMeters;
import io.otedama.internal.SafeClose;
import io.otedama.job.CustomJobs;
import io.otedama.job.ExtranonceAllocator;
import io.otedama.job.JobFactory;
import io.otedama.job.JobTable;
import io.otedama.job.TemplateFollower;
import io.otedama.merged.MergedChain;
import io.otedama.merged.MergedMining;
import io.otedama.pipeline.PipelineIngress;
import io.otedama.pipeline.SharePipeline;
import io.otedama.pow.ProofOfWork;
import io.otedama.security.Guard;
import io.otedama.security.GuardKeeper;
import io.otedama.session.FrontEnd;
import io.otedama.session.SessionEvents;
import io.otedama.session.SessionKeeper;
import io.otedama.session.SessionTerms;
import io.otedama.session.WorkerTable;
import io.otedama.spi.CoinNode;
import io.otedama.spi.CoinbaseSplitSource;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.PoolControl;
import io.otedama.upstream.SourceStatus;
import io.otedama.upstream.SourceSwitch;
import io.otedama.upstream.WorkSources;
import io.otedama.watch.AttackWatch;
import io.otedama.watch.NodeWait;
import io.otedama.watch.PortWatch;
import io.otedama.watch.WorkWatch;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates, starts and closes a pool's components in dependency order. It also holds the long-lived components that the
 * others share. {@link Pool} serialises the lifecycle calls.
 */
final class PoolParts {
    /**
     * Stands in for the script of a solo pool without an address. No share is accepted on a coinbase that pays it, because
     * every session then mines one that pays its owner.
     */
    private static final byte OP_RETURN = 0x6a;

    private static final Logger LOG = LoggerFactory.getLogger(Pool.class);
    private static final long DRAIN_MS = 5_000;

    final PoolSetup settings;
    final EventBus events;
    final ErrorHandler errors;
    private final CoinNode node;
    final JobTable jobs;
    final WorkerTable workers;
    private final NodeWait patience;
    private final @Nullable SessionKeeper sessions;
    final PoolMeters meters;
    private final WorkWatch work;
    final PoolHealthCheck health;
    final Guard guard;
    private final @Nullable GuardKeeper guardKeeper;
    final AttackWatch attacks;
    private final PortWatch ports;
    private final PoolRelay relay;

    // Only for close(), which also runs after a start that failed before creating these.
    private @Nullable PoolAccounting books;
    private @Nullable MergedMining merging;
    private @Nullable PipelineIngress ingress;
    private @Nullable BlockSubmission submission;
    private @Nullable TemplateFollower follower;

    private volatile @Nullable SourceSwitch sources;
    private volatile @Nullable PoolEarnings earnings;
    private volatile @Nullable PoolOutcomes outcomes;

    /** Null unless the application authenticates miners whom the coinbase pays. */
    private @Nullable OwnerScripts ownerScripts;

    PoolParts(
            PoolSetup settings,
            EventBus events,
            ErrorHandler errors,
            List<Supplier<@Nullable ComponentHealth>> beside) {
        this.settings = settings;
        this.events = events;
        this.errors = errors;
        this.node = Objects.requireNonNull(settings.node);
        this.jobs = new JobTable(!settings.upstreams.isEmpty());
        this.workers = new WorkerTable(settings.config.maxWorkers());
        workers.publishTo(new SessionEvents(settings.clock, events::publish));
        this.sessions = settings.sessionStore == null
                ? null
                : new SessionKeeper(settings.sessionStore, workers, settings.clock);
        this.meters = new PoolMeters(settings.metrics, errors);
        this.work = new WorkWatch(jobs, settings.clock);
        this.health = new PoolHealthCheck(settings, work, beside);
        this.guard = new Guard(settings.config.guard(), settings.clock, meters.sink(), events::publish);
        this.guardKeeper = settings.guardStore == null ? null : new GuardKeeper(guard, settings.guardStore);
        this.attacks = new AttackWatch(settings.detection, settings.clock, meters.sink(), workers, events, errors);
        this.patience = new NodeWait(node, settings.config.startTimeout());
        this.ports = new PortWatch(settings.config.workTimeout(), health::hasWork, errors);
        this.relay = new PoolRelay(settings, health, attacks);
    }

    RunningPool start() {
        relay.offerLeftBlocks(node, errors);
        Network chain = settings.network == null ? patience.awaitNetwork() : settings.network;
        settings.beginOn(chain);
        ProofOfWork pow = settings.algorithm(chain);
        boolean hasAddress = settings.config.payoutAddress() != null;
        byte[] poolScript = hasAddress ? settings.payoutScript(chain) : new byte[] {OP_RETURN};

        PoolAccounting known = new PoolAccounting(this, chain, pow);
        books = known;
        health.add(known::health);
        PoolOutcomes checks = new PoolOutcomes(this, node, known.pipeline());
        outcomes = checks;
        long boot = known.open();
        startStores();
        known.start(health);
        CoinAccounting own = known.own();
        OwnerScripts scripts = new OwnerScripts(chain, settings.config.maxWorkers(), own.gate(), settings.clock);
        CoinbaseSplitSource splits =
                own.splits(node, poolScript, scripts::forCoinbase).orElse(settings.splits);
        own.checkCoinbases(node, poolScript);
        boolean paysOwners = splits.perOwner() || splits instanceof DirectSplits;
        ownerScripts = settings.authenticator != null && paysOwners ? scripts : null;
        if (!hasAddress && !splits.perOwner() && settings.upstreams.usesOwnNodes()) {
            throw PayoutSchemeChange.addressNeeded();
        }

        PoolEarnings shared = new PoolEarnings(own, settings.upstreams, attacks, settings.clock);
        shared.reportTo(health, meters);
        earnings = shared;

        BlockSubmission blocks = openBlocks(own);
        blocks.useFormatOf(chain);
        relay.attach(node, chain, pow);
        List<CoinAccounting> along =
                known.mergedCoins().stream().map(PoolCoin::books).toList();
        RunningPool pool = new RunningPool(this, pow, known, new MergedBlocks(along, settings.relay, settings.clock));
        JobFactory factory =
                new JobFactory(settings.extranonce, poolScript, settings.config.coinbaseTag(), splits, blocks, boot);
        startWork(pool, factory, splits, blocks);
        relay.start(blocks); // a node may give no work before it has the others' blocks
        awaitFirstJob();
        blocks.resume();
        attacks.start();
        ports.open(settings.frontEnds);
        health.start(errors);
        checks.start(known, sources);
        known.forEachCoin(CoinAccounting::pay);
        meters.gauge(
                "ledger.solvency",
                "Fraction of the miners' payable balances that the wallet covers, at most 1; the lowest of all coins",
                new SolvencyGauge(
                        known.coins().stream()
                                .filter(coin -> coin.payouts().isPresent())
                                .map(PoolCoin::treasury)
                                .toList(),
                        settings.clock));
        return pool;
    }

    private void awaitFirstJob() {
        SourceSwitch upstreams = sources;
        if (upstreams == null) {
            patience.awaitFirstJob(jobs);
        } else {
            patience.awaitFirstJob(jobs, () -> upstreams.health().detail());
        }
    }

    private BlockSubmission openBlocks(CoinAccounting own) {
        meters.watch(own);
        BlockMeters outcomes = new BlockMeters(meters.sink(), settings.clock);
        health.add(outcomes::health);
        BlockSubmission solved = new BlockSubmission(
                node.submitters(),
                settings.blockDirectory(),
                new PoolBlocks(own, events, settings.clock, node.templates()),
                errors,
                outcomes);
        submission = solved;
        health.add(solved::health);
        return solved;
    }

    private void startStores() {
        if (sessions != null) {
            sessions.start();
            health.add(sessions::health);
        }
        if (guardKeeper != null) {
            guardKeeper.start(); // who is banned is known before the first miner comes
            health.add(guardKeeper::health);
        }
    }

    private void startWork(RunningPool pool, JobFactory factory, CoinbaseSplitSource splits, BlockSubmission solved) {
        CoinAccounting own = pool.books().own();
        Network network = own.coin().chain();
        ProofOfWork pow = pool.algorithm();
        SharePipeline ring = pool.books().pipeline();
        factory.keepVersionsOf(network);
        JobPublishing publishing = new JobPublishing(pool, splits);
        TemplateFollower templates =
                new TemplateFollower(factory, jobs, publishing, settings.follower, settings.clock, errors);
        follower = templates;
        SessionTerms terms = terms(network, pow, splits.perOwner(), templates);
        PipelineIngress entry = new PipelineIngress(
                ring, terms, jobs, new ExtranonceAllocator(settings.extranonce), pow, meters.sink());
        ingress = entry;
        entry.protect(guard);
        CoinFamilies.of(network)
                .ifPresent(family -> entry.serveFamily(
                        family.protocol(), settings.config.pipeline().validators()));
        health.attach(ring, entry);
        meters.watch(ring, entry, workers, jobs, settings.clock);
        CustomJobs custom = null;
        if (settings.upstreams.isEmpty()) {
            custom = factory.customJobs(jobs, ProposedBlocks.at(node.submitters(), solved, pow));
        } else {
            entry.refuseWideExtranonces(); // like a miner's own job, they would alter an upstream's coinbase
        }
        Runnable refresh = () -> templates.refreshEarly(node.templates());
        publishing.attach(entry, custom == null ? null : custom.withRefresh(refresh));
        settings.frontEnds.forEach(frontEnd -> frontEnd.attach(entry));

        node.templates().subscribe(update -> {
            templates.onTemplate(update); // first: miners wait for it
            outcomes().onTemplate(update);
            publishing.onTemplate(update.template());
            solved.onTip(update.template().previousBlock());
            work.onTemplate(update.template());
            own.onTip(update.template().height() - 1, update.reorg());
            if (settings.relay != null) {
                settings.relay.onTemplate(update.template());
            }
        });
        startMerging(pool, factory, templates);
        if (!settings.upstreams.isEmpty()) {
            startUpstreams(
                    new PoolUpstreams(pool, templates, factory, publishing, terms.versionMask(), entry.clients()));
        }
        templates.start();
        pool.books().forEachCoin(CoinAccounting::follow);
        node.start();
    }

    private void startUpstreams(PoolUpstreams upstreams) {
        SourceSwitch all = upstreams.sources();
        sources = all;
        health.attach(all);
        node.templates().subscribe(update -> all.onNodeTip(update.template().previousBlock()));
        upstreams.start();
    }

    Optional<EarningsReport.Account> earningsOf(String source) {
        return Optional.ofNullable(earnings).flatMap(shared -> shared.accountOf(source));
    }

    /** Call only once {@link #start} has opened the ledger. */
    PoolOutcomes outcomes() {
        return Objects.requireNonNull(outcomes);
    }

    List<SourceStatus> sources() {
        SourceSwitch upstreams = sources;
        return upstreams == null ? List.of() : upstreams.statuses();
    }

    /** Enables merged mining. Call before the first job is built. */
    private void startMerging(RunningPool pool, JobFactory factory, TemplateFollower templates) {
        if (settings.merged.isEmpty()) {
            return;
        }
        List<MergedChain> chains =
                settings.merged.stream().map(MergedCoin::chainToMine).toList();
        MergedMining mining = new MergedMining(
                chains,
                pool.algorithm(),
                pool.mergedBlocks(),
                settings.mergedDirectory(),
                settings.clock,
                meters.sink(),
                errors);
        merging = mining;
        health.add(mining::health);
        factory.mergeWith(mining::commitment);
        mining.start(templates::onMergedChange);
    }

    private SessionTerms terms(Network network, ProofOfWork pow, boolean perOwner, TemplateFollower templates) {
        int rollable = MergedCoin.rollable(network, settings.merged);
        if (!settings.upstreams.isEmpty()) {
            rollable &= WorkSources.versionMask(pow) & settings.config.versionMask();
        }
        MinerAuthenticator authenticator = settings.authenticator(network, errors);
        SessionTerms terms = new SessionTerms(
                settings.vardiff,
                pow.shareMultiplier(),
                settings.floor(),
                settings.maxDifficulty,
                settings.config.versionMask() & rollable,
                settings.extranonce.extranonce1Size(),
                settings.extranonce.extranonce2Size(),
                ownerScripts == null ? authenticator : ownerScripts.around(authenticator),
                perOwner,
                workers,
                settings.clock,
                templates::requestRedifficulty);
        return terms.rolling(rollable).on(pow.name(), settings.firmware);
    }

    /** Aborts a start that is still waiting for the node. Thread-safe. */
    void abandon() {
        patience.abandon();
    }

    PoolControl control() {
        return new LiveControl(workers, settings.frontEnds, guard, attacks);
    }

    /**
     * Shuts down in a fixed order: stop accepting shares, drain the pipeline so that every miner gets its response,
     * then disconnect the miners. A block can arrive until the last connection closes, so block submission and the
     * ledger stop only after that.
     */
    void close() {
        SafeClose.close(settings.relay == null ? null : settings.relay::onDraining);
        if (ingress != null) {
            ingress.stopAccepting();
        }
        SafeClose.close(attacks);
        SafeClose.close(health);
        SafeClose.close(outcomes);
        meters.close();
        if (books != null) {
            books.forEachCoin(CoinAccounting::stopPaying);
        }
        SafeClose.close(ports);
        SafeClose.close(follower);
        if (ingress != null) {
            ingress.awaitUnparked(DRAIN_MS);
        }
        drainRing();
        settings.frontEnds.forEach(SafeClose::close);
        if (ingress != null) {
            ingress.stopVerifying(DRAIN_MS);
        }
        drainRing(); // a miner that left has no answer, but an expensive hash of its last share may be a block
        SafeClose.close(submission);
        SafeClose.close(merging);
        SafeClose.close(settings.relay);
        if (books != null) {
            books.forEachCoin(SafeClose::close);
        }
        drainRing(); // the records of the last blocks
        if (books != null && follower != null) {
            books.finish();
        }
        SafeClose.close(books);
        SafeClose.close(books == null ? null : books.pipeline());
        SafeClose.together(sessions, guardKeeper, node, books == null ? null : books::stopFilling);
        settings.closeParts();
    }

    private void drainRing() {
        if (books != null && !books.pipeline().drain(DRAIN_MS)) {
            LOG.warn("Timed out draining the share pipeline during shutdown; some queued shares or records may"
                    + " not have been processed");
        }
    }

    /** Implements the operator's controls (bans, fixed difficulty, draining) for a running pool. Thread-safe. */
    private static final class LiveControl implements PoolControl {
        private final WorkerTable workers;
        private final List<FrontEnd> frontEnds;
        private final Guard guard;
        private final AttackWatch attacks;

        LiveControl(WorkerTable workers, List<FrontEnd> frontEnds, Guard guard, AttackWatch attacks) {
            this.workers = workers;
            this.frontEnds = frontEnds;
            this.guard = guard;
            this.attacks = attacks;
        }

        @Override
        public List<Ban> bans() {
            return guard.bans(MAX_LISTED_BANS);
        }

        @Override
        public Ban ban(String network, Duration duration, String reason) {
            return guard.ban(network, duration, reason);
        }

        @Override
        public boolean unban(String network) {
            return guard.unban(network);
        }

        @Override
        public Optional<Standing> standing(String addressOrWorker) {
            return guard.standing(addressOrWorker);
        }

        @Override
        public List<Alarm> alarms() {
            return attacks.alarms();
        }

        @Override
        public boolean fixDifficulty(String name, @Nullable Difficulty difficulty) {
            return workers.fixDifficulty(name, difficulty);
        }

        @Override
        public void drain() {
            frontEnds.forEach(FrontEnd::drain);
        }
    }
}
