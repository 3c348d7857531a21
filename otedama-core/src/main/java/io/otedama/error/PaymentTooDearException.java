package io.otedama.error;

import java.util.function.LongFunction;

/**
 * Thrown if the fee of a payment would exceed a limit of its plan or of the daemon. No payee is at fault, and splitting
 * the payment would only cost more in total, so the pool retries it unchanged until fees fall or the limit is raised.
 */
public class PaymentTooDearException extends PaymentRefusedException {
    private static final long serialVersionUID = 1L;

    /**
     * @param fee the fee that the payment needs, in base units
     * @param maxFee the fee that the plan allows, in base units
     */
    public PaymentTooDearException(long fee, long maxFee) {
        this(fee, maxFee, amount -> amount + " base units");
    }

    /** @param coins formats base units for the message */
    public PaymentTooDearException(long fee, long maxFee, LongFunction<String> coins) {
        super("the payment needs a fee of " + coins.apply(fee) + ", more than the " + coins.apply(maxFee)
                + " allowed; wait for lower fees or raise maxFee");
    }

    /**
     * @param message names the limit and how to change it
     */
    public PaymentTooDearException(String message) {
        super(message);
    }
}
