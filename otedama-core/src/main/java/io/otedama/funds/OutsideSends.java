package io.otedama.funds;

import io.otedama.chain.CoinUnit;
import io.otedama.chain.Hash256;
import io.otedama.internal.Log;
import io.otedama.payment.WalletAccess;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletSend;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Names the transactions that others send from the wallet. Comparing amounts cannot reveal them while coins that belong to no
 * account cover them. The history is read only after the wallet has lost more than the ledger. Confined to the payment thread.
 */
final class OutsideSends {
    private static final Log LOG = Log.of(OutsideSends.class);
    private static final long RECENT_MS = TimeUnit.DAYS.toMillis(1);

    /** A wallet may date a transaction by its block, whose time can be this far ahead of the pool's clock. */
    private static final long BLOCK_TIME_MARGIN_MS = TimeUnit.HOURS.toMillis(2);

    private final AuditedCoin coin;
    private Set<Hash256> seen = Set.of();
    private long lastFunds;
    private long lastSurplus;
    private String latest = "";
    private long latestMillis;

    OutsideSends(AuditedCoin coin) {
        this.coin = coin;
    }

    /** @param surplus the wallet's funds less the ledger's total, in base units */
    void update(WalletAccess access, long funds, long surplus) {
        if (funds < lastFunds && surplus < lastSurplus) {
            List<WalletSend> sends = access.recentSends().stream()
                    .filter(send -> isRecent(send.epochMillis()))
                    .toList();
            List<WalletSend> foreign = sends.stream()
                    .filter(send -> !seen.contains(send.txid()))
                    .filter(send -> access.wallet().origin(send.txid()) == Wallet.Origin.OTHER)
                    .toList();
            withoutForgottenPayments(access, foreign).forEach(this::report);
            seen = sends.stream().map(WalletSend::txid).collect(Collectors.toSet());
        }
        lastFunds = funds;
        lastSurplus = surplus;
    }

    /** A wallet that was restored from its seed knows neither whom it has paid, nor that the pool made those payments. */
    private static List<WalletSend> withoutForgottenPayments(WalletAccess access, List<WalletSend> sends) {
        Set<Hash256> recorded = sends.stream()
                .filter(WalletSend::payeesUnknown)
                .map(WalletSend::epochMillis)
                .min(Long::compare)
                .map(oldest -> access.recordedSince(oldest - BLOCK_TIME_MARGIN_MS))
                .orElse(Set.of());
        return sends.stream()
                .filter(send -> !send.payeesUnknown() || !recorded.contains(send.txid()))
                .toList();
    }

    /** Describes the latest such transaction for a day; otherwise empty. */
    String latest() {
        return isRecent(latestMillis) ? latest : "";
    }

    private boolean isRecent(long epochMillis) {
        return coin.clock().epochMillis() - epochMillis < RECENT_MS;
    }

    private void report(WalletSend send) {
        String ticker = coin.chain().rules().ticker();
        long amount = send.outputs().stream().mapToLong(PaymentOutput::amount).sum();
        latest = (amount == 0 ? "" : CoinUnit.of(coin.chain()).format(amount) + " ") + ticker
                + " left the wallet in transaction " + send.txid()
                + (send.payeesUnknown() ? ", which the journal lacks" : ", which the pool did not make");
        latestMillis = send.epochMillis();
        LOG.warn("{}. If you did not send it, secure the wallet", latest);
    }
}
