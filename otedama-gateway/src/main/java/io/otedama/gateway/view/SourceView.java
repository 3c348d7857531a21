package io.otedama.gateway.view;

import io.otedama.EarningsReport;
import io.otedama.Pool;
import io.otedama.chain.Difficulty;
import io.otedama.spi.UpstreamVerdict;
import io.otedama.upstream.SourceStatus;
import io.otedama.upstream.WorkSource;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A source of mining jobs (an upstream pool, or the pool's own nodes) as the API returns it. It names no host, user or
 * password, so it can be public.
 *
 * @param problem why it is down or recovering; null if it is healthy
 * @param hashratePercent its share of the hashrate over roughly the last hour
 * @param shares null for the pool's own nodes, to which no share is forwarded
 * @param earnings null unless the pool shares what this upstream pays
 */
public record SourceView(
        String name,
        String state,
        @Nullable String problem,
        int priority,
        int weight,
        double hashratePercent,
        @Nullable BigDecimal difficulty,
        @Nullable Shares shares,
        @Nullable Earnings earnings) {

    /**
     * What an upstream pool has paid, and still has to pay, for the work sent to it. The receiving address is left
     * out.
     *
     * @param unsettled the expected value of the work that it has not paid for, in base units
     * @param yieldPercent its payments relative to the expected value that they settled; null before the first
     * @param sources the names of all upstreams that pay to this account. Each of them reports the same figures
     */
    public record Earnings(long unsettled, @Nullable Double yieldPercent, List<String> sources) {
        /** Defaults {@code sources} to an empty list, because a report from an older pool has none. */
        public Earnings {
            sources = List.copyOf(Objects.requireNonNullElse(sources, List.of()));
        }

        /** Creates the figures of an account whose upstreams are not known. */
        public Earnings(long unsettled, @Nullable Double yieldPercent) {
            this(unsettled, yieldPercent, List.of());
        }

        static Earnings of(EarningsReport.Account account, List<String> sources) {
            Double ratio = account.yieldRatio();
            return new Earnings(
                    account.unsettled(),
                    ratio == null ? null : Double.valueOf(Math.round(ratio * 1_000) / 10.0),
                    sources);
        }
    }

    /**
     * Counts of the shares that were forwarded to an upstream pool since this pool started.
     *
     * @param rejected for any reason, including the three that follow
     * @param unanswered sent without a response
     * @param dropped not sent
     */
    public record Shares(
            long accepted,
            long rejected,
            long stale,
            long duplicate,
            long lowDifficulty,
            long unanswered,
            long dropped) {}

    /** Returns the sources of a running pool. Does not block. */
    static List<SourceView> allOf(Pool pool) {
        return pool.sources().stream()
                .map(source -> withEarnings(
                        source,
                        pool.earningsOf(source.name())
                                .map(account -> Earnings.of(account, sourcesPayingTo(account.address(), pool)))))
                .toList();
    }

    private static List<String> sourcesPayingTo(String address, Pool pool) {
        return pool.sources().stream()
                .map(SourceStatus::name)
                .filter(name -> pool.earningsOf(name)
                        .filter(account -> account.address().equals(address))
                        .isPresent())
                .toList();
    }

    /** Creates the view of a source that does not share its earnings account with another source. */
    public static SourceView of(SourceStatus source, Optional<EarningsReport.Account> account) {
        return withEarnings(source, account.map(own -> Earnings.of(own, List.of(source.name()))));
    }

    private static SourceView withEarnings(SourceStatus source, Optional<Earnings> earnings) {
        Difficulty difficulty = source.difficulty();
        Shares shares = new Shares(
                source.count(UpstreamVerdict.ACCEPTED),
                source.rejected(),
                source.count(UpstreamVerdict.STALE),
                source.count(UpstreamVerdict.DUPLICATE),
                source.count(UpstreamVerdict.LOW_DIFFICULTY),
                source.count(UpstreamVerdict.TIMED_OUT) + source.count(UpstreamVerdict.UNCONFIRMED),
                source.count(UpstreamVerdict.DROPPED));
        return new SourceView(
                source.name(),
                source.state().name(),
                source.problem().isEmpty() ? null : source.problem(),
                source.priority(),
                source.weight(),
                Math.round(source.hashrateShare() * 1_000) / 10.0,
                difficulty == null ? null : new BigDecimal(difficulty.toString()),
                source.name().equals(WorkSource.OWN) ? null : shares,
                earnings.orElse(null));
    }
}
