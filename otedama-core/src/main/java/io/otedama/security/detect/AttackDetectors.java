package io.otedama.security.detect;

import io.otedama.annotation.Internal;
import io.otedama.spi.PoolControl.Alarm;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs all attack detectors over periodic samples of the workers. Each round first totals all samples, so that every
 * worker is judged against the rest of the pool. Repeated alarms are suppressed by {@link AlarmLog}, not here.
 *
 * <p>It tracks at most {@code maxWorkers} workers and their accounts, and drops those missing from a round. Not
 * thread-safe, except for {@link #logins()}.
 */
@Internal
public final class AttackDetectors {
    /**
     * The alarm kind of each storm test. This list and {@code stormTests} are in the order of the counters in
     * {@link WorkerWatch}.
     */
    private static final List<AlarmKind> STORMS = List.of(
            AlarmKind.STALE_STORM,
            AlarmKind.DUPLICATE_STORM,
            AlarmKind.LOW_DIFFICULTY_STORM,
            AlarmKind.EXTRANONCE_PROBING);

    private final DetectionConfig config;
    private final LoginEnumeration logins;
    private final Map<String, WorkerWatch> workers = new HashMap<>();
    private final Map<String, AccountWatch> accounts = new HashMap<>();
    private final List<StormTest> storms;
    private final double[] pool = new double[WorkerWatch.COUNTS];
    private long round;

    public AttackDetectors(DetectionConfig config) {
        this.config = config;
        this.logins = new LoginEnumeration(config.logins());
        this.storms = List.of(config.stale(), config.duplicate(), config.lowDifficulty(), config.malformed());
    }

    /** Returns the detector to which logins are reported. Thread-safe. */
    public LoginEnumeration logins() {
        return logins;
    }

    /**
     * Runs one round of detection.
     *
     * @param samples one sample of each worker that is still present
     * @param alarms receives the alarms raised
     */
    public void sample(long nowMillis, Iterator<WorkerSample> samples, Consumer<Alarm> alarms) {
        round++;
        List<WorkerWatch> seen = new ArrayList<>();
        while (samples.hasNext()) {
            WorkerSample sample = samples.next();
            WorkerWatch watch = watch(sample, nowMillis);
            if (watch != null) {
                watch.round = round;
                seen.add(watch);
            }
        }
        workers.values().removeIf(watch -> watch.round != round);
        sumUp(seen);
        for (WorkerWatch watch : seen) {
            judgeShares(watch, nowMillis, alarms);
            judgeBlocks(watch, nowMillis, alarms);
        }
        accounts.entrySet().removeIf(e -> e.getValue().round != round);
        accounts.forEach((name, account) -> account.judge(name, nowMillis, alarms));
        for (LoginEnumeration.Suspect suspect : logins.suspects(nowMillis)) {
            alarms.accept(alarm(
                    nowMillis,
                    AlarmKind.LOGIN_ENUMERATION,
                    suspect.address(),
                    "%d accounts tried that were rejected or never mined, compared with %d sessions that mine",
                    suspect.accounts(),
                    suspect.miningSessions()));
        }
    }

    private @Nullable WorkerWatch watch(WorkerSample sample, long nowMillis) {
        WorkerWatch known = workers.get(sample.name());
        if (known != null) {
            known.advance(sample, nowMillis, config.jump());
            return known;
        }
        if (workers.size() >= config.maxWorkers()) {
            return null;
        }
        WorkerWatch watch = new WorkerWatch(sample, config.newWithholdingTest(), nowMillis, round);
        workers.put(sample.name(), watch);
        return watch;
    }

    private void sumUp(List<WorkerWatch> seen) {
        for (int i = 0; i < pool.length; i++) {
            pool[i] = 0;
            for (WorkerWatch watch : seen) {
                pool[i] += watch.recent[i];
            }
        }
    }

    private void judgeShares(WorkerWatch watch, long nowMillis, Consumer<Alarm> alarms) {
        String name = watch.last.name;
        double all = watch.recent[WorkerWatch.ALL];
        double othersAll = pool[WorkerWatch.ALL] - all;
        for (int i = 0; i < storms.size(); i++) {
            double refused = watch.recent[i];
            double othersRefused = pool[i] - refused;
            if (storms.get(i).isStorm(refused, all, watch.connections, othersRefused, othersAll)) {
                alarms.accept(alarm(
                        nowMillis,
                        STORMS.get(i),
                        name,
                        "%.0f of %.0f recent shares, compared with %.0f of %.0f for all other workers",
                        refused,
                        all,
                        othersRefused,
                        othersAll));
            }
        }
        if (config.flood().isFlood(watch.floodShares, watch.connections)) {
            alarms.accept(alarm(
                    nowMillis,
                    AlarmKind.SHARE_FLOOD,
                    name,
                    "%.1f shares a second over %.0f connections",
                    watch.floodShares * 1e3 / ShareFlood.WINDOW_MS,
                    watch.connections));
        }
        if (watch.jumped > 0) {
            alarms.accept(
                    alarm(nowMillis, AlarmKind.HASHRATE_JUMP, name, "%.1f times its usual hashrate", watch.jumped));
            watch.jump.accept();
        }
    }

    private void judgeBlocks(WorkerWatch watch, long nowMillis, Consumer<Alarm> alarms) {
        double expected = watch.newExpected;
        long blocks = watch.newBlocks;
        judge(watch.withholding, expected, blocks, watch.last.name, nowMillis, alarms);
        AccountWatch account = accounts.computeIfAbsent(
                watch.last.account, name -> new AccountWatch(config.newWithholdingTest(), round));
        account.round = round;
        boolean isBack = watch.firstRound == round && watch.last.seenBefore;
        // Otherwise the account already counted this work before the worker's absence.
        if (!isBack || account.firstRound == round) {
            account.expected += expected;
            account.blocks += blocks;
        }
    }

    private static void judge(
            WithholdingTest test, double expected, long blocks, String subject, long now, Consumer<Alarm> alarms) {
        int guilty = test.observe(expected, blocks);
        if (guilty != WithholdingTest.NONE) {
            alarms.accept(alarm(
                    now,
                    AlarmKind.BLOCK_WITHHOLDING,
                    subject,
                    "%d blocks found where %.1f were expected; consistent with recently withholding %.0f %% "
                            + "of blocks",
                    test.foundBlocks(),
                    test.expectedBlocks(),
                    100 * test.withheld(guilty)));
        }
    }

    private static Alarm alarm(long nowMillis, AlarmKind kind, String subject, String detail, Object... numbers) {
        return new Alarm(nowMillis, kind.name(), subject, String.format(Locale.ROOT, detail, numbers));
    }

    int watchedWorkers() {
        return workers.size();
    }

    int watchedAccounts() {
        return accounts.size();
    }

    /** The block withholding test of one account, fed with the combined work of its workers. */
    private static final class AccountWatch {
        private final WithholdingTest test;
        private final long firstRound;
        private double expected;
        private long blocks;
        private long round;

        AccountWatch(WithholdingTest test, long firstRound) {
            this.test = test;
            this.firstRound = firstRound;
        }

        void judge(String name, long nowMillis, Consumer<Alarm> alarms) {
            AttackDetectors.judge(test, expected, blocks, name, nowMillis, alarms);
            expected = 0;
            blocks = 0;
        }
    }
}
