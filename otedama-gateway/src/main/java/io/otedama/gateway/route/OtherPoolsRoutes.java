package io.otedama.gateway.route;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.otedama.WorkerSnapshot;
import io.otedama.chain.Difficulty;
import io.otedama.gateway.http.ApiRoute;
import io.otedama.gateway.http.Json;
import io.otedama.gateway.http.Permission;
import io.otedama.gateway.http.Reply;
import io.otedama.gateway.view.MinerTotals;
import io.otedama.gateway.view.PoolPicture;
import io.otedama.gateway.view.PoolView;
import io.otedama.gateway.view.PoolViews;
import io.otedama.metrics.HashrateSnapshot;
import io.otedama.spi.PoolClock;
import io.otedama.spi.StoredRound;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Pool and miner statistics in the formats of ckpool and public-pool, which miners' apps, displays and home automation read.
 * Unlike in ckpool, finding a block does not reset a best share.
 */
public record OtherPoolsRoutes(PoolViews views, PoolClock clock) {
    private static final String UNITS = "KMGTPEZY";
    private static final int DIGITS = 3;

    /** Expected hashes of a SHA-256 share of difficulty 1, whose target is {@code 0xffff << 208}. */
    private static final double HASHES_AT_DIFFICULTY_ONE = 0x1p48 / 0xffff;

    public List<ApiRoute> routes() {
        return List.of(
                ApiRoute.read(
                        "/pool/pool.status",
                        Permission.POOL,
                        request ->
                                Reply.text(new CkpoolStatus().text(clock.epochMillis()), "text/plain; charset=utf-8")),
                ApiRoute.get("/users/{account}", Permission.ACCOUNT, request -> ckpool(request.param("account"))),
                ApiRoute.get(
                        "/api/client/{account}", Permission.ACCOUNT, request -> publicPool(request.param("account"))));
    }

    /** As ckpool writes it; times are seconds since 1970. */
    record User(
            @JsonUnwrapped Rates rates,
            long lastshare,
            int workers,
            long shares,
            long bestshare,
            long bestever,
            long authorised,
            List<UserWorker> worker) {}

    /** One of them. */
    record UserWorker(
            String workername,
            @JsonUnwrapped Rates rates,
            long lastshare,
            long shares,
            long bestshare,
            long bestever) {}

    record Rates(String hashrate1m, String hashrate5m, String hashrate1hr, String hashrate1d, String hashrate7d) {
        static Rates of(HashrateSnapshot all) {
            String day = rate(all.oneDay());
            return new Rates(rate(all.oneMinute()), rate(all.fiveMinutes()), rate(all.oneHour()), day, day);
        }
    }

    private User ckpool(String account) {
        MinerTotals miner = views.coin().picture().miners().get(account);
        if (miner == null) {
            throw MinerRoutes.unknown();
        }

        List<UserWorker> workers = miner.workers().stream().map(this::worker).toList();
        double best = miner.bestShares().ever();
        return new User(
                Rates.of(miner.hashrate()),
                workers.stream().mapToLong(UserWorker::lastshare).max().orElse(0),
                miner.connected(),
                difficultySum(miner.workers()),
                (long) best,
                (long) best,
                firstLoginSeconds(miner.workers()),
                workers);
    }

    /** ckpool's {@code shares} is the sum of the difficulties of accepted shares, not their number. */
    private long difficultySum(List<WorkerSnapshot> workers) {
        double hashes = workers.stream()
                .mapToDouble(worker -> worker.activity().creditedHashes())
                .sum();
        long multiplier = PoolViews.multiplier(views.coin().picture().snapshot().algorithm());
        return Math.round(hashes * multiplier / HASHES_AT_DIFFICULTY_ONE);
    }

    /** Logins are not stored, so a worker that has not returned since a restart counts with its last share. */
    private static long firstLoginSeconds(List<WorkerSnapshot> workers) {
        return workers.stream()
                .flatMapToLong(worker -> LongStream.of(worker.activity().firstLoginMillis(), worker.lastShareMillis()))
                .filter(millis -> millis > 0)
                .map(TimeUnit.MILLISECONDS::toSeconds)
                .min()
                .orElse(0);
    }

    private UserWorker worker(WorkerSnapshot worker) {
        return new UserWorker(
                worker.name(),
                Rates.of(worker.hashrate()),
                TimeUnit.MILLISECONDS.toSeconds(worker.lastShareMillis()),
                difficultySum(List.of(worker)),
                (long) worker.bestShares().ever(),
                (long) worker.bestShares().ever());
    }

    /** {@code 4.87T}: three digits and a unit of a thousand. */
    static String rate(double hashesPerSecond) {
        double value = hashesPerSecond;
        int unit = -1;
        while (value >= 1_000 && unit < UNITS.length() - 1) {
            value /= 1_000;
            unit++;
        }
        return unit < 0
                ? Long.toString((long) value)
                : BigDecimal.valueOf(value)
                                .round(new MathContext(DIGITS))
                                .stripTrailingZeros()
                                .toPlainString()
                        + UNITS.charAt(unit);
    }

    /** As public-pool answers. */
    record Client(double bestDifficulty, int workersCount, Accounting accounting, List<ClientWorker> workers) {}

    /** Of all sessions. */
    record Accounting(long totalAcceptedShares) {}

    /**
     * One that is connected.
     *
     * @param hashRate hashes per second
     * @param lastSeen ISO 8601
     */
    record ClientWorker(
            String sessionId,
            String name,
            String bestDifficulty,
            double hashRate,
            @Nullable String lastSeen) {}

    /** Nobody is unknown there: an address without machines has none. */
    private Client publicPool(String account) {
        MinerTotals miner = views.coin().picture().miner(account);
        List<ClientWorker> connected = miner.workers().stream()
                .filter(WorkerSnapshot::connected)
                .map(worker -> client(account, worker))
                .toList();
        return new Client(miner.bestShares().ever(), connected.size(), new Accounting(miner.accepted()), connected);
    }

    private static ClientWorker client(String account, WorkerSnapshot worker) {
        String name = worker.name();
        long seen = worker.lastShareMillis();
        return new ClientWorker(
                Integer.toHexString(worker.id()),
                name.startsWith(account + ".") ? name.substring(account.length() + 1) : "worker",
                String.format(Locale.ROOT, "%.2f", worker.bestShares().ever()),
                worker.hashrate().fiveMinutes(),
                seen == 0 ? null : Instant.ofEpochMilli(seen).toString());
    }

    /**
     * The pool as ckpool's file {@code pool.status} tells it: three lines of JSON. A window that is not kept here has the figure of the next
     * shorter one.
     */
    private final class CkpoolStatus {
        /** Of a share of difficulty 1 in SHA-256, as ckpool counts. */
        private static final double HASHES = 0x1p32;

        private final PoolPicture picture = views.coin().picture();
        private final List<WorkerSnapshot> workers = picture.snapshot().workers();
        private final double hashesOfOne =
                HASHES / PoolViews.multiplier(picture.snapshot().algorithm());

        /** Times are seconds. */
        record Presence(
                long runtime,
                long lastupdate,
                @JsonProperty("Users") int users,
                @JsonProperty("Workers") int workers,
                @JsonProperty("Idle") long idle,
                @JsonProperty("Disconnected") int disconnected) {}

        record PoolRates(
                String hashrate1m,
                String hashrate5m,
                String hashrate15m,
                String hashrate1hr,
                String hashrate6hr,
                String hashrate1d,
                String hashrate7d) {}

        /**
         * @param diff the round's work in percent of what a block takes
         * @param accepted sum of difficulties in this round; without a store, of all rounds
         * @param rejected the same of all refused shares, each by its worker's last difficulty
         */
        record Shares(
                double diff,
                long accepted,
                long rejected,
                long bestshare,
                @JsonProperty("SPS1m") double oneMinute,
                @JsonProperty("SPS5m") double fiveMinutes,
                @JsonProperty("SPS15m") double fifteenMinutes,
                @JsonProperty("SPS1h") double oneHour) {}

        String text(long nowMillis) {
            return Stream.of(presence(nowMillis), rates(picture.snapshot().hashrate()), shares())
                    .map(line -> Json.text(line) + "\n")
                    .collect(Collectors.joining());
        }

        private Presence presence(long nowMillis) {
            PoolView pool = views.pool();
            long idle = workers.stream()
                    .filter(worker ->
                            worker.connected() && nowMillis - worker.lastShareMillis() > TimeUnit.MINUTES.toMillis(1))
                    .count();
            return new Presence(
                    TimeUnit.MILLISECONDS.toSeconds(nowMillis - pool.startedAt()),
                    TimeUnit.MILLISECONDS.toSeconds(nowMillis),
                    pool.connectedMiners(),
                    pool.connectedWorkers(),
                    idle,
                    pool.workers() - pool.connectedWorkers());
        }

        private static PoolRates rates(HashrateSnapshot all) {
            String minutes = rate(all.fiveMinutes());
            String hour = rate(all.oneHour());
            return new PoolRates(
                    rate(all.oneMinute()), minutes, minutes, hour, hour, rate(all.oneDay()), rate(all.oneDay()));
        }

        private Shares shares() {
            double work = views.coin().rounds().stream()
                    .findFirst()
                    .map(StoredRound::work)
                    .orElse(picture.snapshot().creditedWork())
                    .toBigInteger()
                    .doubleValue();
            double percent = views.coin()
                    .outlook()
                    .filter(coin -> coin.blockHashes() > 0)
                    .map(coin -> 100 * work / coin.blockHashes())
                    .orElse(0.0);
            double rejected = workers.stream()
                    .mapToDouble(worker -> worker.rejectedShares() * difficulty(worker))
                    .sum();
            double minutes = perSecond(HashrateSnapshot::fiveMinutes);
            return new Shares(
                    Math.round(percent * 100) / 100.0,
                    (long) (work / hashesOfOne),
                    (long) rejected,
                    (long) picture.all().bestShares().ever(),
                    perSecond(HashrateSnapshot::oneMinute),
                    minutes,
                    minutes,
                    perSecond(HashrateSnapshot::oneHour));
        }

        /** Shares, from each worker's hash rate and its last difficulty. */
        private double perSecond(ToDoubleFunction<HashrateSnapshot> window) {
            return workers.stream()
                    .filter(worker -> difficulty(worker) > 0)
                    .mapToDouble(worker -> window.applyAsDouble(worker.hashrate()) / hashesOfOne / difficulty(worker))
                    .sum();
        }

        private static double difficulty(WorkerSnapshot worker) {
            Difficulty last = worker.difficulty();
            return last == null ? 0 : last.toBigDecimal().doubleValue();
        }
    }
}
