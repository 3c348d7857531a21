package io.otedama.error;

/**
 * Thrown if the wallet or its node rejects a specific payment because of an output, its size or its fee. Nothing was
 * sent or locked. Other payments, or the same payees in smaller batches, may succeed.
 */
public class PaymentRefusedException extends WalletException {
    private static final long serialVersionUID = 1L;

    public PaymentRefusedException(String message) {
        super(Reason.REFUSED, message);
    }

    public PaymentRefusedException(String message, Throwable cause) {
        super(Reason.REFUSED, message, cause);
    }
}
