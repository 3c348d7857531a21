package io.otedama.gateway.view;

import io.otedama.BlockForecast;
import io.otedama.CoinOutlook;
import io.otedama.account.Account;
import io.otedama.account.RegisteredAccount;
import io.otedama.metrics.BestShares;
import io.otedama.payment.PayoutStatus;
import io.otedama.payment.Standing;
import org.jspecify.annotations.Nullable;

/**
 * A forecast for the whole pool or for one account in one coin: the expected time to a block, the expected earnings
 * and the next payout, based on the average hashrate of the last five minutes. If the pool supplies no forecast data,
 * every field except the best share is null.
 *
 * @param blockSeconds the expected time to one of the pool's own blocks
 * @param dayEarnings the expected earnings per day from the pool's own work, in base units; null without a scheme
 * @param scheme the payout scheme; empty if every reward goes to the pool's address
 * @param maturity the confirmations after which a block reward can be spent
 * @param nextBlock null for the pool, and for an account without work in the window or round
 * @param upstreamPercent the part of the hashrate that goes to upstream pools, which the estimates leave out
 * @param unsettled the expected value of the account's work that upstream pools have not paid for, in base units; null
 *     for the pool, and if there is no such work
 */
public record Prospects(
        Best bestShare,
        @Nullable Double blockSeconds,
        @Nullable Long dayEarnings,
        @Nullable String scheme,
        @Nullable Integer maturity,
        @Nullable Payout nextPayout,
        @Nullable NextBlock nextBlock,
        @Nullable Double upstreamPercent,
        @Nullable Long unsettled) {

    /**
     * What an account would earn if the pool found a block now.
     *
     * @param percent its part of all miners' work in the window or round
     * @param amount what the block would credit to it, in base units
     * @param windowFilledPercent below 100 while a PPLNS window is not full and the rest of the block stays in the
     *     reserve
     * @param windowDays as in {@link CoinView}
     */
    public record NextBlock(
            double percent,
            long amount,
            double windowFilledPercent,
            @Nullable Double windowDays) {
        static @Nullable NextBlock of(BlockForecast forecast, @Nullable Double windowDays, String account) {
            BlockForecast.Portion portion = forecast.accounts().get(account);
            return portion == null
                    ? null
                    : new NextBlock(100 * portion.fraction(), portion.amount(), 100 * forecast.filled(), windowDays);
        }
    }

    /** Best share difficulties; null where there is no share. Days start at midnight UTC. */
    public record Best(
            @Nullable Double today,
            @Nullable Double ever,
            @Nullable Long everAt) {
        static Best of(BestShares best, long nowMillis) {
            return new Best(orNull(best.today(nowMillis)), orNull(best.ever()), EpochMillis.orNull(best.everMillis()));
        }

        static @Nullable Double orNull(double difficulty) {
            return difficulty > 0 ? difficulty : null;
        }
    }

    /** How miners are paid. */
    public enum Payer {
        /** Directly in the coinbase; credits that do not fit into it become an unpaid balance. */
        COINBASE,
        WALLET,
        /** Manually: the pool has no wallet, and no coinbase is guaranteed to pay the balance. */
        OPERATOR,
        NOBODY
    }

    /**
     * The next payout. Without a wallet, only {@code by} is set.
     *
     * @param at the time of the next run; null if runs need a request or an approval
     * @param missing the amount still needed to reach the threshold; null for the pool, or if the balance is unknown
     */
    public record Payout(
            Payer by,
            @Nullable String state,
            @Nullable Long at,
            @Nullable Long threshold,
            @Nullable Long missing,
            boolean needsApproval) {
        /** Describes the next payout of the whole pool, whose miners are owed {@code payable} in total. */
        public static Payout ofPool(CoinOutlook coin, long payable) {
            return of(coin, payer(coin, payable), "", null);
        }

        /**
         * Describes the next payout to one account.
         *
         * @param account empty for any account that uses the default threshold
         */
        static Payout of(CoinOutlook coin, String account, MinerView.@Nullable Balance balance) {
            return of(coin, payer(coin, balance == null ? 0 : balance.payable()), account, balance);
        }

        /**
         * Describes the next payout to a registered account.
         *
         * @param earliestMillis the time before which the account is not paid
         */
        static Payout ofRegistered(
                CoinOutlook coin, RegisteredAccount account, MinerView.@Nullable Balance balance, long earliestMillis) {
            Account settings = account.settings();
            boolean hasAddress = account.isAddress()
                    || !settings.payout(coin.ticker()).payTo().isEmpty();
            Payout usual = of(coin, account.name(), balance);
            if (usual.threshold == null && account.isAddress()) {
                return usual;
            }
            if (usual.threshold == null || !hasAddress) {
                return new Payout(Payer.OPERATOR, null, null, null, null, false);
            }
            long threshold = Standing.of(account).threshold(coin.ticker(), usual.threshold);
            return new Payout(
                    account.isAddress() ? usual.by : Payer.WALLET, // No coinbase pays a name.
                    settings.held() ? PayoutStatus.State.HELD.name() : usual.state,
                    settings.held() || usual.at == null ? null : Long.valueOf(Math.max(usual.at, earliestMillis)),
                    threshold,
                    balance == null ? null : Long.valueOf(Math.max(0, threshold - balance.payable())),
                    usual.needsApproval);
        }

        private static Payout of(CoinOutlook coin, Payer payer, String account, MinerView.@Nullable Balance balance) {
            PayoutStatus.Next next = coin.nextPayout();
            if (next == null) {
                return new Payout(payer, null, null, null, null, false);
            }
            long threshold = next.thresholdOf(account);
            Long missing = balance == null ? null : Math.max(0, threshold - balance.payable());
            // Nothing is sent at the scheduled time unless the operator approves.
            Long at = coin.needsApproval() ? null : EpochMillis.orNull(next.atMillis());
            return new Payout(payer, next.state().name(), at, threshold, missing, coin.needsApproval());
        }

        private static Payer payer(CoinOutlook coin, long payable) {
            // A later coinbase pays a balance only from the pool's own output, which may be empty or years away.
            if (payable > 0 && coin.nextPayout() == null) {
                return Payer.OPERATOR;
            }
            if (coin.coinbasePays() && coin.findsBlocks()) {
                return Payer.COINBASE;
            }
            if (coin.nextPayout() != null) {
                return Payer.WALLET;
            }
            return coin.scheme().isEmpty() ? Payer.NOBODY : Payer.OPERATOR;
        }
    }

    /** An account's part of the next block reveals the pool's hashrate. */
    public Prospects withoutNextBlock() {
        return new Prospects(
                bestShare, blockSeconds, dayEarnings, scheme, maturity, nextPayout, null, upstreamPercent, unsettled);
    }

    static Prospects of(
            @Nullable CoinOutlook coin,
            BlockForecast forecast,
            @Nullable Double windowDays,
            MinerTotals miner,
            @Nullable Payout nextPayout,
            long nowMillis) {
        Best best = Best.of(miner.bestShares(), nowMillis);
        double rate = PoolPicture.displayedHashrate(miner.hashrate());
        return coin == null
                ? new Prospects(best, null, null, null, null, null, null, null, null)
                : new Prospects(
                        best,
                        coin.blockSeconds(rate),
                        coin.scheme().isEmpty() ? null : coin.dayEarnings(rate),
                        coin.scheme(),
                        coin.maturity(),
                        nextPayout,
                        coin.findsBlocks() ? NextBlock.of(forecast, windowDays, miner.account()) : null,
                        100 * coin.upstreamFraction(),
                        forecast.unsettled().get(miner.account()));
    }
}
