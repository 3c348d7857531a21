package io.otedama.payment;

import io.otedama.error.ConfigurationException;
import io.otedama.payment.context.Obstacle;
import io.otedama.payment.context.ObstacleException;
import io.otedama.payment.context.ObstacleException.PaymentsWaitException;
import io.otedama.payment.repair.WalletComparison;
import io.otedama.spi.Wallet;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Verifies that the wallet is fit to pay: it can sign, and it agrees with the journal about who has been paid. The
 * comparison reads the wallet's history, so an idle pool makes it only at startup and for as long as the two disagree.
 * Confined to the payment thread, except for {@link #lacksSigningKeys} and {@link #waitFor}.
 */
final class WalletReadiness {
    private enum SigningKeys {
        UNCHECKED,
        MISSING,
        PRESENT
    }

    private enum Comparison {
        REQUIRED,
        PASSED
    }

    private final Wallet wallet;
    private final WalletComparison walletComparison;
    private volatile SigningKeys keys = SigningKeys.UNCHECKED;
    private volatile Supplier<Optional<String>> startupCheck = Optional::empty;
    private Comparison comparison = Comparison.REQUIRED;

    /** Whether the last completed round left a run waiting for approval. That can take days, so it counts as idle. */
    private boolean isAwaitingApproval;

    WalletReadiness(Wallet wallet, WalletComparison walletComparison) {
        this.wallet = wallet;
        this.walletComparison = walletComparison;
    }

    /**
     * Verifies that the wallet can sign. Otherwise only the first payment would reveal that it cannot.
     *
     * @throws ObstacleException if it cannot
     */
    void requireSigningKeys() {
        if (keys != SigningKeys.PRESENT) {
            try {
                wallet.checkCanSign();
            } catch (ConfigurationException e) {
                keys = SigningKeys.MISSING;
                throw new ObstacleException(Obstacle.WALLET_CANNOT_SIGN, String.valueOf(e.getMessage()));
            }
            keys = SigningKeys.PRESENT;
        }
    }

    /** See {@link PayoutRun#lacksSigningKeys}. */
    boolean lacksSigningKeys() {
        return keys == SigningKeys.MISSING;
    }

    /**
     * Compares wallet and journal, unless the pool is idle and the last comparison passed.
     *
     * @throws io.otedama.payment.context.ObstacleException.PaymentsHeldException if the operator must decide something first
     */
    void requireAgreement(boolean isRunDue) {
        if ((isRunDue && !isAwaitingApproval) || walletComparison.sends().isDecisionOverdue()) {
            comparison = Comparison.REQUIRED;
        }
        if (comparison == Comparison.REQUIRED) {
            walletComparison.checkBeforeRun();
            comparison = Comparison.PASSED;
        }
    }

    /** See {@link PayoutHolds#startupCheck}. */
    void waitFor(Supplier<Optional<String>> check) {
        startupCheck = check;
    }

    /** @throws PaymentsWaitException while a check after the start may still forbid a run */
    void requireStartupChecks() {
        startupCheck.get().ifPresent(reason -> {
            throw new PaymentsWaitException(Obstacle.LISTENING, reason);
        });
    }

    /** Notes that a round has paid all that it may, so that a run which is still due lacks only its approval. */
    void onRoundCompleted(boolean isRunStillDue) {
        isAwaitingApproval = isRunStillDue;
    }

    /** Notes that a check before a broadcast or a transfer has put payouts on hold. */
    void onHeld() {
        comparison = Comparison.REQUIRED;
    }
}
