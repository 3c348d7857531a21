package io.otedama.engine;

import io.otedama.MergedCoin;
import io.otedama.RegionStatus;
import io.otedama.chain.Network;
import io.otedama.coin.CoinAccounting;
import io.otedama.metrics.RejectedLogin;
import io.otedama.region.LedgerIdentity;
import io.otedama.region.MainConfig;
import io.otedama.region.MainLedger;
import io.otedama.region.RecentTips;
import io.otedama.region.RegionIntake;
import io.otedama.region.SharedSettings;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Connects a {@link RegionIntake} to the pool's ledger, health and metrics. */
final class MainPoolRole implements RegionRole {
    private final MainConfig config;
    private final Engine engine;
    private final RecentTips tips;
    private volatile @Nullable RegionIntake intake;

    MainPoolRole(MainConfig config, Engine engine) {
        this.config = config;
        this.engine = engine;
        this.tips = new RecentTips(engine.settings().clock);
    }

    @Override
    public void open(PoolAccounting accounting, PoolOutcomes outcomes) {
        Objects.requireNonNull(engine.settings().node)
                .templates()
                .subscribe(update -> tips.onTip(update.template().previousBlock()));
    }

    @Override
    public void start(PoolAccounting accounting, PoolOutcomes outcomes, Coinbases coinbases) {
        List<CoinAccounting> coins =
                accounting.coins().stream().map(RunningCoin::accounting).toList();
        MainLedger ledger = new MainLedger(accounting.pipeline(), engine.workers(), coins, engine.settings().clock);
        SharedSettings shared =
                sharedSettings(accounting.primary(), coinbases.splits().perOwner());
        RegionIntake started =
                new RegionIntake(config, shared, ledger, tips, engine.meters().sink());
        engine.shutdown().add(ShutdownSequence.Phase.STOP_ACCEPTING_SHARES, started);
        started.start();
        intake = started;
        started.reportTo(engine.health()::add);
        outcomes.watchRegions(started::tallies);
    }

    private SharedSettings sharedSettings(CoinAccounting primary, boolean paysFinder) {
        Network chain = primary.coin().chain();
        PoolSetup settings = engine.settings();
        return new SharedSettings(
                LedgerIdentity.acquire(primary.gate(), config.key().publicKey(), settings.clock),
                chain.name(),
                chain.id(),
                settings.algorithm(chain).name(),
                Objects.requireNonNullElse(settings.config.payoutAddress(), ""),
                settings.merged.stream()
                        .collect(Collectors.toMap(coin -> coin.chain().name(), MergedCoin::address)),
                new SharedSettings.LoginRules(
                        settings.config.accounts().logins(), settings.minerPassword, settings.authenticator != null),
                SharedSettings.PayoutRules.of(settings.config.payout(), paysFinder));
    }

    @Override
    public long currentSinceMillis(String server) {
        return Objects.requireNonNull(intake).currentSinceMillis(server);
    }

    @Override
    public List<RejectedLogin> rejectedLogins() {
        return Objects.requireNonNull(intake).rejectedLogins();
    }

    @Override
    public List<RegionStatus> statuses() {
        RegionIntake started = intake;
        return started == null ? List.of() : started.statuses();
    }
}
