package io.otedama.funds;

import io.otedama.chain.CoinUnit;
import io.otedama.chain.Hash256;
import io.otedama.payment.WalletAccess;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletSend;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Names the transactions that others send from the wallet. Comparing amounts cannot reveal them while coins that belong to no
 * account cover them. The history is read only after the wallet has lost more than the ledger. Confined to the payment thread.
 */
final class OutsideSends {
    private static final Logger LOG = LoggerFactory.getLogger(OutsideSends.class);
    private static final long RECENT_MS = TimeUnit.DAYS.toMillis(1);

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
            for (WalletSend send : sends) {
                if (!seen.contains(send.txid()) && access.wallet().origin(send.txid()) == Wallet.Origin.OTHER) {
                    report(send);
                }
            }
            seen = sends.stream().map(WalletSend::txid).collect(Collectors.toSet());
        }
        lastFunds = funds;
        lastSurplus = surplus;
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
                + " left the wallet in transaction " + send.txid() + ", which the pool did not make";
        latestMillis = send.epochMillis();
        LOG.warn("{}. If you did not send it, secure the wallet", latest);
    }
}
