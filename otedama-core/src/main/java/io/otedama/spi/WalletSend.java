package io.otedama.spi;

import io.otedama.chain.Hash256;
import java.util.List;

/**
 * An outgoing transaction of the wallet, with the outputs that pay others.
 *
 * @param txid the transaction's id
 * @param epochMillis when the wallet first saw it
 * @param outputs the outputs that do not belong to the wallet. The pool disregards any others that {@link
 *     Wallet#recognisesAddress} reveals
 * @param height its block's height, or {@link #WAITS} or {@link #UNTOLD}
 * @param payeesUnknown whether the wallet knows only that it paid somebody, as on a chain that hides recipients. If the
 *     journal has no record of such a transaction, payouts are suspended until the operator decides
 */
public record WalletSend(
        Hash256 txid, long epochMillis, List<PaymentOutput> outputs, int height, boolean payeesUnknown) {
    /** The height of an unconfirmed transaction. */
    public static final int WAITS = 0;

    /** The height used if the wallet does not report heights. */
    public static final int UNTOLD = -1;

    public WalletSend {
        outputs = List.copyOf(outputs);
    }

    /** Creates a transaction whose payees are known. */
    public WalletSend(Hash256 txid, long epochMillis, List<PaymentOutput> outputs, int height) {
        this(txid, epochMillis, outputs, height, false);
    }

    /** Creates a transaction with an unknown height. */
    public WalletSend(Hash256 txid, long epochMillis, List<PaymentOutput> outputs) {
        this(txid, epochMillis, outputs, UNTOLD);
    }
}
