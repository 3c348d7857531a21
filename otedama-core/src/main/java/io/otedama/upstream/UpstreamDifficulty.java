package io.otedama.upstream;

import io.otedama.chain.ShareTarget;
import io.otedama.chain.Work;
import io.otedama.health.HealthCode;
import io.otedama.security.detect.AlarmKind;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.UpstreamPool;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Asks one upstream for the difficulty that the pool needs, and reports while the upstream's difficulty is below a
 * miner's minimum, which caps that miner's credit. Job thread only, unless noted.
 *
 * <p>The request is sent on connecting, at the start of each turn, when the highest minimum changes, when the hashrate
 * has doubled or halved, and every minute while no shares go to the source or credit is capped.
 */
final class UpstreamDifficulty {

    private static final String REMEDY =
            "Raise the difficulty at the upstream to the miner's minimum, through its port,"
                    + " password or account settings, or lower that minimum.";

    private static final long MIN_GAP_NS = TimeUnit.SECONDS.toNanos(2);

    /**
     * The interval at which the request is repeated, because an upstream's vardiff lowers the difficulty of a quiet
     * connection.
     */
    private static final long REPEAT_NS = TimeUnit.SECONDS.toNanos(60);

    /**
     * The delay before an alarm. An upstream that grants a request applies it with its next job, which can take this
     * long.
     */
    private static final long ALARM_DELAY_NS = TimeUnit.SECONDS.toNanos(30);

    /**
     * How long a cap is still reported after the source's turn, so that the health issue does not flap with the turns
     * of a weighted source.
     */
    private static final long BETWEEN_TURNS_NS = TimeUnit.MINUTES.toNanos(10);

    /**
     * The fraction of a share's credit that may be missing without counting as a loss, because upstreams round
     * difficulties.
     */
    private static final double ROUNDING_TOLERANCE = 0.001;

    private final String name;
    private final UpstreamPool pool;
    private final DifficultyDemand demand;
    private final SourceObserver observer;
    private DifficultyDemand.Request announced;
    private long announcedNs;
    private boolean doubled;
    private volatile String cappedWorker = "";

    /** The description of the credit cap for the operator; null while credit is not capped. */
    private @Nullable String capDescription;

    private boolean capAnnounced;
    private long alarmDueNs;
    private long lastInTurnNs;

    UpstreamDifficulty(String name, UpstreamPool pool, DifficultyDemand demand, SourceObserver observer) {
        this.name = name;
        this.pool = pool;
        this.demand = demand;
        this.observer = observer;
        this.announced = demand.request();
    }

    /** Sends the current request. Also called by the starting thread, before the job thread runs. */
    void announce(long nowNs) {
        announce(nowNs, false);
    }

    private void announce(long nowNs, boolean doubleRequest) {
        doubled = doubleRequest;
        announced = demand.request();
        announcedNs = nowNs;
        capAnnounced = capDescription != null;
        pool.announceHashrate(announced.hashrate().shiftLeft(doubleRequest ? 1 : 0), announced.easiest());
    }

    /** Records a share that was credited with less than its work. Pipeline thread only; does not allocate. */
    void onCapped(String worker, Work actual, Work credited) {
        cappedWorker = worker;
        demand.onCapped(actual, credited);
    }

    /**
     * Reports a credit cap and resends the request when due.
     *
     * @param granted the target of the upstream's newest job, or null if there is none
     * @param isFarmAsleep whether no shares arrive, so that a difficulty that has fallen meanwhile costs nothing
     */
    void update(long nowNs, @Nullable ShareTarget granted, boolean inTurn, boolean isFarmAsleep) {
        DifficultyDemand.Request request = demand.request();
        if (inTurn) {
            lastInTurnNs = nowNs;
        }
        boolean recentlyActive =
                (inTurn && !isFarmAsleep) || (capDescription != null && nowNs - lastInTurnNs < BETWEEN_TURNS_NS);
        reportCap(nowNs, recentlyActive ? describeCap(granted, request.minimum()) : null);
        boolean urgent = request.differsMateriallyFrom(announced) || (capDescription != null && !capAnnounced);
        boolean mayDecay = !inTurn || isFarmAsleep || capDescription != null || request.minimum() == null;
        long sinceNs = nowNs - announcedNs;
        if (urgent && sinceNs >= MIN_GAP_NS) {
            announce(nowNs);
        } else if (mayDecay && sinceNs >= REPEAT_NS) {
            // Otedama and ckpool ignore a request that equals the previous one, so every other one is doubled.
            announce(nowNs, !doubled && capDescription == null && isLessThanHalf(granted, request));
        }
    }

    private static boolean isLessThanHalf(@Nullable ShareTarget granted, DifficultyDemand.Request request) {
        double wanted = request.hashrate().doubleValue() * UpstreamPool.SECONDS_PER_SHARE;
        return granted != null && 2 * Hashes.of(granted.work()) < wanted;
    }

    private @Nullable String describeCap(@Nullable ShareTarget granted, @Nullable ShareTarget minimum) {
        if (granted == null || minimum == null) {
            return null;
        }
        double credited = Hashes.of(granted.work()) / Hashes.of(minimum.work());
        if (credited >= 1 - ROUNDING_TOLERANCE) {
            return null;
        }
        return "its difficulty of " + granted.difficulty() + " is below a miner's minimum of " + minimum.difficulty()
                + ", so " + (credited < 0.01 ? "less than 1" : String.valueOf((int) (100 * credited)))
                + "% of that miner's work is credited"
                + (cappedWorker.isEmpty() ? "" : " (last affected worker: " + cappedWorker + ")");
    }

    private void reportCap(long nowNs, @Nullable String current) {
        if (current != null && capDescription == null) {
            capAnnounced = false;
            alarmDueNs = nowNs + ALARM_DELAY_NS;
        } else if (current != null && nowNs - alarmDueNs >= 0) {
            alarmDueNs = nowNs + REPEAT_NS;
            observer.onAlarm(AlarmKind.UPSTREAM_CREDIT_CAPPED, name, current + ". " + REMEDY);
        }
        capDescription = current;
    }

    /** Returns the health issue while credit is capped, otherwise null. */
    @Nullable
    ComponentHealth healthIssue() {
        return capDescription == null
                ? null
                : ComponentHealth.degraded(name, capDescription).dueTo(HealthCode.UPSTREAM_DIFFICULTY_TOO_LOW, REMEDY);
    }
}
