package io.otedama.node.wallet;

import io.otedama.error.PaymentRefusedException;
import io.otedama.error.PaymentTooDearException;
import io.otedama.error.PaymentTooLargeException;
import io.otedama.error.WalletException;
import io.otedama.error.WalletException.Reason;
import io.otedama.node.rpc.RpcException;

/** Translates the daemon's RPC errors into {@link WalletException}s that name a remedy. */
final class WalletErrors {
    /**
     * {@code RPC_WALLET_ERROR}, which covers insufficient funds, dust outputs and more; the message tells them apart.
     */
    static final int WALLET = -4;

    static final int WRONG_ENCRYPTION_STATE = -15;
    static final int VERIFY = -25;
    static final int VERIFY_REJECTED = -26;
    static final int ALREADY_IN_CHAIN = -27;

    /** From "Transaction too large for fee policy", which means that the fee rate is too low. */
    private static final String FEE_POLICY = "fee policy";

    /** From "Fee exceeds maximum configured by user", the daemon's {@code maxtxfee}. */
    private static final String ABOVE_MAX_TX_FEE = "exceeds maximum";

    private static final int INSUFFICIENT_FUNDS = -6;
    private static final int KEYPOOL_EMPTY = -12;
    private static final int UNLOCK_NEEDED = -13;
    private static final int WRONG_PASSPHRASE = -14;
    private static final int WALLET_NOT_FOUND = -18;
    private static final int WALLET_NOT_SPECIFIED = -19;

    private WalletErrors() {}

    static WalletException translate(RpcException e) {
        return switch (e.code()) {
            case RpcException.WARM_UP -> exception(Reason.UNREACHABLE, e, "the daemon is still starting");
            case WALLET -> exception(Reason.REFUSED, e, remedy(e.nodeMessage()));
            case INSUFFICIENT_FUNDS ->
                exception(Reason.INSUFFICIENT_FUNDS, e, "fund the wallet, or wait until its block rewards mature");
            case UNLOCK_NEEDED -> exception(Reason.LOCKED, e, "the wallet is encrypted: set walletPassphrase");
            case WRONG_PASSPHRASE -> exception(Reason.LOCKED, e, "correct walletPassphrase");
            case KEYPOOL_EMPTY ->
                exception(Reason.LOCKED, e, "the keypool is exhausted: unlock the wallet and run keypoolrefill");
            case WALLET_NOT_FOUND ->
                exception(
                        Reason.UNREACHABLE,
                        e,
                        "load the wallet, and add wallet=NAME to the node's configuration so that it loads at startup");
            case WALLET_NOT_SPECIFIED -> exception(Reason.REFUSED, e, "add the wallet's name to the URL: /wallet/NAME");
            case RpcException.UNKNOWN_METHOD ->
                exception(Reason.REFUSED, e, "the node runs without wallet support, or is too old");
            default -> exception(Reason.REFUSED, e, "");
        };
    }

    /** Like {@link #translate}, for a wallet whose passphrase and URL are the signer's settings. */
    static WalletException translateFromSigner(RpcException e) {
        return switch (e.code()) {
            case UNLOCK_NEEDED, WRONG_PASSPHRASE ->
                exception(Reason.LOCKED, e, "set the right walletPassphrase in signer.yaml, and restart the signer");
            case WALLET_NOT_SPECIFIED ->
                exception(Reason.REFUSED, e, "add the wallet's name to the URL in signer.yaml: /wallet/NAME");
            case RpcException.UNKNOWN_METHOD ->
                exception(Reason.REFUSED, e, "the signer does not allow this call, or its daemon lacks it");
            default -> translate(e);
        };
    }

    /** Translates an error that {@link #isPaymentSpecific is specific to the payment}. */
    static PaymentRefusedException toPaymentRejection(RpcException e) {
        String message = String.valueOf(translate(e).getMessage());
        if (isTooLarge(e.nodeMessage())) {
            return new PaymentTooLargeException(message, e);
        }
        return e.nodeMessage().contains(ABOVE_MAX_TX_FEE)
                ? new PaymentTooDearException(message)
                : new PaymentRefusedException(message, e);
    }

    /**
     * Returns whether the daemon rejected this particular transaction, as opposed to a problem with the whole wallet.
     */
    static boolean isPaymentSpecific(RpcException e) {
        return switch (e.code()) {
            case WALLET ->
                !isKeyUnavailable(e.nodeMessage()) && !e.nodeMessage().contains(FEE_POLICY);
            case RpcException.NOT_FOUND,
                    RpcException.BAD_PARAMETER,
                    RpcException.DECODE_FAILED,
                    VERIFY,
                    VERIFY_REJECTED -> true;
            default -> false;
        };
    }

    /**
     * Returns whether the message reports an oversized transaction. Bitcoin Core has two wordings, depending on the
     * step that detects it.
     */
    private static boolean isTooLarge(String message) {
        return message.contains("too large") || message.contains("exceeds the maximum weight");
    }

    private static boolean isKeyUnavailable(String message) {
        return message.contains("change address") || message.contains("keypool") || message.contains("rivate keys");
    }

    /** Derives the remedy from the message text, because the daemon uses one code for all wallet errors. */
    private static String remedy(String message) {
        if (isKeyUnavailable(message)) {
            return "the wallet cannot create a change address: unlock it and run keypoolrefill";
        }
        if (message.contains(FEE_POLICY)) {
            return "the fee rate is below the node's minimum: set a higher feeRate";
        }
        if (isTooLarge(message)) {
            return "the transaction has too many inputs or outputs";
        }
        if (message.contains(ABOVE_MAX_TX_FEE)) {
            return "wait for lower fees, set a lower feeRate, or raise the node's maxtxfee";
        }
        if (message.contains("too small") || message.contains("dust")) {
            return "an output is below the dust limit: raise the payout threshold";
        }
        return message.contains("mempool chain") ? "wait for the next block" : "";
    }

    private static WalletException exception(Reason reason, RpcException e, String remedy) {
        String message = e.getMessage() + (remedy.isEmpty() ? "" : "; " + remedy);
        return new WalletException(reason, message, e);
    }

    /** Returns whether the selected UTXOs do not cover the payment and its fee. */
    static boolean isInsufficientFunds(RpcException e) {
        String text = e.nodeMessage();
        return e.code() == INSUFFICIENT_FUNDS
                || (e.code() == WALLET && (text.contains("nsufficient funds") || text.contains("preselected coins")));
    }
}
