package io.otedama.coin;

import io.otedama.chain.Network;
import io.otedama.internal.Log;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payout.PayoutTerms;
import io.otedama.security.WorkerNames;
import io.otedama.spi.ChainView;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.Wallet;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of one coin that a pool earns, either its primary coin or a merge-mined one.
 *
 * @param label the text that marks log messages and health components as belonging to this coin
 * @param view looks up blocks on its node
 * @param maturity confirmations after which a block can be spent
 * @param terms the payout scheme; null if the pool keeps all rewards
 * @param hasAddresses whether accounts are addresses of the chain; an application with its own authenticator may use
 *     any names
 * @param wallet pays miners; null if balances stay owed or coinbases pay them
 * @param keepsRewards whether the operator has confirmed that there is no payout scheme
 * @param manualPayments whether the operator pays the balances if there is no wallet
 * @param rewardAddress the address that receives the pool's block rewards; null if coinbases pay only miners
 */
public record MinedCoin(
        Network chain,
        Label label,
        ChainView view,
        int maturity,
        @Nullable PayoutTerms terms,
        boolean hasAddresses,
        @Nullable Wallet wallet,
        PaymentPolicy payments,
        boolean keepsRewards,
        boolean manualPayments,
        @Nullable String rewardAddress) {
    /**
     * Marks text as belonging to one coin: a prefix for its messages, and a suffix for the names of its health
     * components.
     */
    public record Label(String prefix, String suffix) {
        /** The empty label of the primary coin, whose health components have their plain names. */
        public static final Label NONE = new Label("", "");

        public static Label of(String ticker) {
            return new Label(ticker + ": ", " " + ticker);
        }
    }

    /** Returns the account that receives a merge-mined coin's block rewards, and so needs no wallet; otherwise empty. */
    public String paidByBlocks() {
        return label.equals(Label.NONE) || rewardAddress == null ? "" : WorkerNames.canonical(rewardAddress, chain);
    }

    /** Returns the name of a per-coin component, with this coin's suffix. */
    String labelled(String name) {
        return name + label.suffix;
    }

    /** Prefixes a message with this coin's label. */
    String message(Object text) {
        return label.prefix + text;
    }

    void warn(Log log, String text) {
        log.warn("{}", message(text));
    }

    public @Nullable ComponentHealth labelled(@Nullable ComponentHealth health) {
        return health == null ? null : health.named(labelled(health.component()));
    }
}
