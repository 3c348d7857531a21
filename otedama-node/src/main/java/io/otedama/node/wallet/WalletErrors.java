package io.otedama.node.wallet;

import io.otedama.error.PaymentRefusedException;
import io.otedama.error.PaymentTooDearException;
import io.otedama.error.WalletException;
import io.otedama.error.WalletException.Reason;
import io.otedama.node.rpc.RpcException;

/** What the daemon's error codes mean to a payer. */
final class WalletErrors {
    /** {@code RPC_WALLET_ERROR}: too few coins, too small outputs; the text says which. */
    static final int WALLET = -4;

    static final int WRONG_ENCRYPTION_STATE = -15;
    static final int VERIFY = -25;
    static final int VERIFY_REJECTED = -26;
    static final int ALREADY_IN_CHAIN = -27;

    /** Of "Transaction too large for fee policy", which is about the rate. */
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

    static WalletException meaning(RpcException e) {
        return switch (e.code()) {
            case RpcException.WARM_UP -> exception(Reason.UNREACHABLE, e, "try again when it runs");
            case WALLET -> exception(Reason.REFUSED, e, remedy(e.nodeMessage()));
            case INSUFFICIENT_FUNDS -> exception(Reason.INSUFFICIENT_FUNDS, e, "wait until blocks have matured");
            case UNLOCK_NEEDED -> exception(Reason.LOCKED, e, "the wallet is encrypted: give its passphrase");
            case WRONG_PASSPHRASE -> exception(Reason.LOCKED, e, "give the right passphrase");
            case KEYPOOL_EMPTY ->
                exception(
                        Reason.LOCKED,
                        e,
                        "the wallet has no key left for the change: unlock it and call keypoolrefill");
            case WALLET_NOT_FOUND ->
                exception(Reason.REFUSED, e, "load the wallet, and let the node load it at every start (wallet=NAME)");
            case WALLET_NOT_SPECIFIED ->
                exception(Reason.REFUSED, e, "name the wallet: the path of the URL is /wallet/NAME");
            case RpcException.UNKNOWN_METHOD ->
                exception(Reason.REFUSED, e, "the node runs without wallet support, or is too old");
            default -> exception(Reason.REFUSED, e, "");
        };
    }

    /** The daemon refused what we asked it to pay: not the call, not us. */
    static PaymentRefusedException refused(RpcException e) {
        String message = String.valueOf(meaning(e).getMessage());
        return e.nodeMessage().contains(ABOVE_MAX_TX_FEE)
                ? new PaymentTooDearException(message)
                : new PaymentRefusedException(message, e);
    }

    /** True when the answer is about the transaction that was given and not about the wallet as a whole. */
    static boolean isAboutPayment(RpcException e) {
        return switch (e.code()) {
            case WALLET -> !isKeyless(e.nodeMessage()) && !e.nodeMessage().contains(FEE_POLICY);
            case RpcException.NOT_FOUND,
                    RpcException.BAD_PARAMETER,
                    RpcException.DECODE_FAILED,
                    VERIFY,
                    VERIFY_REJECTED -> true;
            default -> false;
        };
    }

    private static boolean isKeyless(String words) {
        return words.contains("change address") || words.contains("keypool") || words.contains("rivate keys");
    }

    /** One code for everything that a wallet refuses: only its words tell what to do. */
    private static String remedy(String words) {
        if (isKeyless(words)) {
            return "the wallet has no key for the change: unlock it and call keypoolrefill";
        }
        if (words.contains(FEE_POLICY)) {
            return "offer a higher fee rate: the node would not pass it on";
        }
        if (words.contains("too large")) {
            return "pay fewer at a time";
        }
        if (words.contains(ABOVE_MAX_TX_FEE)) {
            return "offer a lower fee rate, or raise the node's maxtxfee";
        }
        if (words.contains("too small") || words.contains("dust")) {
            return "an output that is too small to be passed on is dust: pay more";
        }
        return words.contains("mempool chain") ? "wait for the next block" : "";
    }

    private static WalletException exception(Reason reason, RpcException e, String remedy) {
        String message = e.getMessage() + (remedy.isEmpty() ? "" : "; " + remedy);
        return new WalletException(reason, message, e);
    }

    /** True when the chosen coins do not cover the payment and its fee. */
    static boolean isTooLittle(RpcException e) {
        String text = e.nodeMessage();
        return e.code() == INSUFFICIENT_FUNDS
                || (e.code() == WALLET && (text.contains("nsufficient funds") || text.contains("preselected coins")));
    }
}
