package io.otedama.payment.context;

import io.otedama.error.JournalException;
import io.otedama.error.NodeException;
import io.otedama.error.PaymentTooDearException;
import io.otedama.error.WalletException;
import io.otedama.spi.ComponentHealth;
import java.nio.file.FileSystemException;

/**
 * The reasons why payouts can stall, each with the fixed cause and remedy that {@link ComponentHealth#because} reports.
 */
public enum Obstacle {
    OPERATOR(
            "PAYMENTS_PAUSED",
            "payments are held by the operator",
            "Release the hold with payout release, or POST admin/payout/release."),
    SAFETY_HOLD(
            "PAYMENTS_HELD_BY_POOL",
            "the pool has stopped its payouts, because they could pay too much",
            "Follow the steps in the detail. Then end the hold with payout release."),
    UNKNOWN_SENDS(
            "PAYMENTS_UNBOOKED",
            "the wallet has sent transactions that may be payments and are not in the journal",
            "Run payout book to count them as payments, or payout ignore if they were not payouts. In an old copy, follow docs/runbooks/restore.md instead."),
    UNKNOWN_PAYEES(
            "PAYMENT_PAYEES_UNKNOWN",
            "the wallet has sent a transaction that is not in the journal, and has no record of its payees",
            "Wait until it is confirmed, or remove it as the detail says. If it paid miners, book their amounts with payout paid. Then run payout ignore. In an old copy, follow docs/runbooks/restore.md instead."),
    RESTORED_SENDS(UNKNOWN_SENDS.code, UNKNOWN_SENDS.cause, Obstacle.RECONCILE),
    RESTORED_UNKNOWN_PAYEES(UNKNOWN_PAYEES.code, UNKNOWN_PAYEES.cause, Obstacle.RECONCILE),
    SHEET_OPEN(SAFETY_HOLD.code, SAFETY_HOLD.cause, Obstacle.RECONCILE),
    LOST_BLOCKS(
            "PAYMENTS_HELD_FOR_LOST_BLOCKS",
            "mature blocks left the chain after miners were credited for them",
            "Run ledger reverse to take back the unpaid credits, or payout ignore to pay them at the pool's"
                    + " expense."),
    LOST_RECEIPTS(
            "PAYMENTS_HELD_FOR_LOST_RECEIPTS",
            "payments from upstream pools left the chain after they were booked",
            "Wait until they are confirmed again, or run payout ignore to pay the miners at the pool's expense."),
    UNVERIFIED_RECEIPTS(
            "EARNINGS_UNVERIFIED",
            "payments from upstream pools cannot be verified, so they are not shared",
            "Restore the connection to a node and to the wallet, and check that both are synced and allow the call in the detail."),
    MISSING_PAYMENTS(
            "WALLET_LACKS_PAYMENTS",
            "the wallet is missing payments that the journal has",
            "If the wallet was restored from a backup, unlock it and run keypoolrefill and rescanblockchain."),
    OTHER_BRANCH(
            "WALLET_ON_OTHER_BRANCH",
            "the wallet is on another branch of the chain than the pool's nodes",
            "Upgrade or reconfigure the daemon that follows the wrong chain, or wait until the nodes have"
                    + " synced."),
    ABANDONED(
            "PAYMENT_ABANDONED",
            "a payment was abandoned in the wallet",
            "Run payout book if you paid its miners manually. Otherwise run payout cancel, or payout raise"
                    + " to send it again. While a restore is open, follow ledger reconcile instead."),
    SPENT_ELSEWHERE(
            "PAYMENT_INPUT_SPENT",
            "an input of a payment was spent elsewhere",
            "When that transaction is final, run payout book if it pays the same miners. Otherwise find out"
                    + " who else has the wallet's keys, and run payout cancel. While a restore is open, follow ledger reconcile"
                    + " instead."),
    COIN_GONE(
            "PAYMENT_INPUT_REORGANISED",
            "a reorganisation removed an input of a payment",
            "When the new branch is deep enough, run payout cancel to return the amounts to the miners'"
                    + " balances."),
    CANCELLED_MAY_CONFIRM(
            "CANCELLED_PAYMENT_MAY_CONFIRM",
            "a cancelled payment could still confirm, and its input cannot be spent yet",
            "Wait for the next blocks to confirm the transaction that created that input. If it has left the mempool,"
                    + " rebroadcast it, or abandon it in the wallet."),
    OTHER_WALLET(
            "PAYMENT_FROM_OTHER_WALLET",
            "a pending payment was made from another wallet",
            "Configure that wallet until the payment is final."),
    UNCONFIRMED(
            "PAYMENT_UNCONFIRMED",
            "a payment is not confirming",
            "Wait for the next blocks, or bump its fee with payout raise. The detail says why the pool could"
                    + " not."),
    STUCK(
            "PAYMENT_STUCK",
            "a payment is stuck in the mempool, and its fee cannot be bumped",
            "Follow the instructions in the detail, which the log repeats."),
    HALF_BOOKED("MANUAL_PAYMENT_INTERRUPTED", "the booking of a manual payment was interrupted", "Repeat payout paid."),
    WRONG_BOOKING(
            "MANUAL_PAYMENT_OVERBOOKED",
            "a manual payment was booked for more than it paid on the chain",
            "Run payout book to correct the ledger, or payout ignore if the miners received the rest in"
                    + " another way."),
    WALLET_BEHIND(
            "WALLET_BEHIND",
            "the wallet has not caught up with the chain tip",
            "Wait until its daemon has finished syncing or rescanning."),
    WALLET_BUSY("WALLET_BUSY", "payouts are waiting for the wallet", "No action is needed; they resume automatically."),
    /**
     * Routine for a wallet with few UTXOs. It ends within {@code PaymentMaker.CHANGE_WAIT}, so health is not degraded.
     */
    CHANGE_PENDING(WALLET_BUSY.code, WALLET_BUSY.cause, WALLET_BUSY.remedy),
    /** Routine after the start of a main pool. If it lasts, the health of the regions says why. */
    LISTENING(WALLET_BUSY.code, WALLET_BUSY.cause, WALLET_BUSY.remedy),
    WALLET_LOCKED(
            "WALLET_LOCKED",
            "the wallet is locked",
            "Give the pool the right passphrase. If the keypool is exhausted, unlock the wallet and run"
                    + " keypoolrefill."),
    WALLET_CANNOT_SIGN(
            "WALLET_CANNOT_SIGN",
            "the wallet cannot sign payments",
            "Give the pool a wallet that has its whole spend key."),
    WALLET_EMPTY(
            "WALLET_INSUFFICIENT_FUNDS",
            "the wallet has insufficient funds to pay all miners",
            "Fund the wallet, or wait until its block rewards mature. If it has the funds, another program may"
                    + " have locked them: release them with lockunspent true, or with thaw on Monero."),
    WALLET_UNREACHABLE(
            "WALLET_UNREACHABLE",
            "the wallet is unreachable",
            "Check that its daemon is running and that the wallet URL is correct."),
    SIGNER_LOCKED(
            WALLET_LOCKED.code,
            WALLET_LOCKED.cause,
            "Give the signer the right passphrase in its settings, and restart it."),
    SIGNER_UNREACHABLE(
            WALLET_UNREACHABLE.code,
            WALLET_UNREACHABLE.cause,
            "Check that the signer and its daemon are running, and that wallet and walletKey are correct. The detail has the reason."),
    SIGNER_REFUSES(
            "SIGNER_REFUSES",
            "the signer refuses some payments",
            "Check that the amounts in the detail are really owed, because a break-in looks the same. Then follow the"
                    + " detail on the signer's host."),
    UNDIVIDED(
            "REWARD_UNDIVIDED",
            "a reward cannot be divided at the signer, so it is not protected yet",
            "Resolve the reason in the detail. The pool retries automatically."),
    WALLET_REJECTS("WALLET_REJECTS_PAYMENT", "the wallet rejects the payment", "See the daemon's error in the detail."),
    PAYEE_REJECTED(
            "PAYEE_REJECTED",
            "the node rejects every payment to some miners",
            "Look up the node's reason in the log, and update the node or its relay policy; the pool retries once a day."
                    + " Or pay the accounts that payout plan skips from another wallet, and book that with payout paid."),
    OWN_ADDRESS(
            "PAYOUT_ADDRESS_IN_WALLET",
            "an account is not paid, because one of its payout addresses belongs to the pool's own wallet",
            "Replace that address with account set. For a commission, set the account's fee instead."),
    NO_ADDRESS(
            "PAYEE_WITHOUT_ADDRESS",
            "some balances belong to accounts whose names are not addresses",
            "Run payout plan to list them. " + Remedies.REGISTER_OWNER),
    FEE_LIMIT(
            "PAYMENT_FEE_TOO_HIGH",
            "the transaction fee is above the configured limit",
            "Wait for lower fees, or raise payments.maxFeeRate or payments.maxFee, whichever the detail names."),
    NODE_UNREACHABLE(
            "WALLET_CHAIN_UNVERIFIED",
            "no node is available to verify the wallet's chain",
            "Restore the connection to a node of that chain."),
    JOURNAL("PAYMENT_JOURNAL_FAILING", "payments cannot be written to the journal", "See the journal's health check."),
    BACKUP(
            "PAYMENTS_AWAIT_BACKUP",
            "payments are waiting for the continuous backup",
            "See the backup's health check; payouts resume by themselves. To pay meanwhile, set another backup.to, or"
                    + " backup: none, and restart."),
    DISK(
            "PAYMENT_FILE_UNWRITABLE",
            "a file that payments need cannot be written",
            "Free disk space in the data directory, and check its permissions."),
    STALLED(
            "PAYMENTS_STALLED",
            "payouts have stalled",
            "Check that the wallet and its daemon respond. If they do and this persists, restart the pool."),
    OTHER("PAYMENTS_FAILING", "payouts are failing", "See the detail. They are retried automatically.");

    public static final String RECONCILE = "Run ledger reconcile, and approve its sheet.";

    private final String code;
    private final String cause;
    private final String remedy;

    Obstacle(String code, String cause, String remedy) {
        this.code = code;
        this.cause = cause;
        this.remedy = remedy;
    }

    /**
     * One occurrence of an obstacle.
     *
     * @param detail a message with the ids and amounts involved
     */
    public record Occurrence(Obstacle obstacle, String detail) {
        /** Returns this obstacle with the details of both. */
        public Occurrence and(Occurrence other) {
            return new Occurrence(obstacle, detail + "; " + other.detail);
        }
    }

    public Occurrence withDetail(String detail) {
        return new Occurrence(this, detail);
    }

    public ComponentHealth explain(ComponentHealth health) {
        return health.because(code, cause, remedy);
    }

    /** Returns this obstacle with the remedy for a wallet behind a signer. */
    public Obstacle behindSigner() {
        return switch (this) {
            case WALLET_LOCKED -> SIGNER_LOCKED;
            case WALLET_UNREACHABLE -> SIGNER_UNREACHABLE;
            default -> this;
        };
    }

    public static Obstacle of(Throwable failure) {
        if (failure instanceof ObstacleException obstacleException) {
            return obstacleException.obstacle();
        }
        if (failure instanceof PaymentTooDearException) {
            return FEE_LIMIT;
        }
        if (failure.getCause() instanceof FileSystemException) {
            return DISK;
        }
        if (failure instanceof WalletException wallet) {
            return switch (wallet.reason()) {
                case LOCKED -> WALLET_LOCKED;
                case INSUFFICIENT_FUNDS -> WALLET_EMPTY;
                case UNREACHABLE, NOT_ASKED -> WALLET_UNREACHABLE;
                case REFUSED -> WALLET_REJECTS;
            };
        }
        if (failure instanceof NodeException) {
            return NODE_UNREACHABLE;
        }
        return failure instanceof JournalException ? JOURNAL : OTHER;
    }
}
