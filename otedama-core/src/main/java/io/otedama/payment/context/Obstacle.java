package io.otedama.payment.context;

import static io.otedama.operation.Operation.ACCOUNT_SET;
import static io.otedama.operation.Operation.LEDGER_RECONCILE;
import static io.otedama.operation.Operation.LEDGER_REVERSE;
import static io.otedama.operation.Operation.PAYOUT_BOOK;
import static io.otedama.operation.Operation.PAYOUT_CANCEL;
import static io.otedama.operation.Operation.PAYOUT_IGNORE;
import static io.otedama.operation.Operation.PAYOUT_PAID;
import static io.otedama.operation.Operation.PAYOUT_PLAN;
import static io.otedama.operation.Operation.PAYOUT_RAISE;
import static io.otedama.operation.Operation.PAYOUT_RELEASE;

import io.otedama.chain.Network;
import io.otedama.error.JournalException;
import io.otedama.error.NodeException;
import io.otedama.error.PaymentTooDearException;
import io.otedama.error.WalletException;
import io.otedama.health.HealthCode;
import io.otedama.internal.WalletBehindException;
import io.otedama.operation.Reload;
import io.otedama.spi.ComponentHealth;
import java.nio.file.FileSystemException;
import java.util.function.Function;

/**
 * The reasons why payouts can stall, each with the fixed cause and remedy that {@link ComponentHealth#because} reports.
 */
public enum Obstacle {
    OPERATOR(
            HealthCode.PAYMENTS_PAUSED,
            chain -> "Release the hold with " + PAYOUT_RELEASE.command().coin(chain)
                    + ", or POST admin/payout/release."),
    SAFETY_HOLD(
            HealthCode.PAYMENTS_HELD_BY_POOL,
            chain -> "Follow the steps in the detail. Then end the hold with "
                    + PAYOUT_RELEASE.command().coin(chain) + "."),
    UNKNOWN_SENDS(
            HealthCode.PAYMENTS_UNBOOKED,
            chain -> "In an old copy, book nothing and follow docs/appendix/old-copies.md. Otherwise run "
                    + PAYOUT_BOOK.command("all").coin(chain) + " to count them as payments, or "
                    + PAYOUT_IGNORE.command().coin(chain) + " for each that was not a payout."),
    UNSEEN_OUTFLOW(
            UNKNOWN_SENDS.code,
            "If it was your withdrawal, follow the detail. If you did not send it, secure the wallet."
                    + " In an old copy, follow docs/appendix/old-copies.md instead."),
    UNKNOWN_PAYEES(
            HealthCode.PAYMENT_PAYEES_UNKNOWN,
            chain -> "Wait until it is confirmed, or remove it as the detail"
                    + " says. If it paid miners, book their amounts with "
                    + PAYOUT_PAID.command().coin(chain) + ". Then run "
                    + PAYOUT_IGNORE.command().coin(chain)
                    + ". In an old copy, follow docs/appendix/old-copies.md instead."),
    RESTORED_SENDS(UNKNOWN_SENDS.code, Remedies::reconcile),
    RESTORED_UNKNOWN_PAYEES(UNKNOWN_PAYEES.code, Remedies::reconcile),
    SHEET_OPEN(SAFETY_HOLD.code, Remedies::reconcile),
    /** The restore reports this issue itself, so the health of the payments is not degraded. */
    OLD_COPY(HealthCode.RESTORE_OPEN, Remedies::reconcile),
    LOST_BLOCKS(
            HealthCode.PAYMENTS_HELD_FOR_LOST_BLOCKS,
            chain -> "Run " + LEDGER_REVERSE.command().coin(chain) + " to take back the unpaid credits, or "
                    + PAYOUT_IGNORE.command("BLOCK").coin(chain) + " to pay them at the pool's expense."),
    LOST_RECEIPTS(
            HealthCode.PAYMENTS_HELD_FOR_LOST_RECEIPTS,
            chain -> "Wait until they are confirmed again, or run "
                    + PAYOUT_IGNORE.command().coin(chain) + " to pay the miners at the pool's expense."),
    UNVERIFIED_RECEIPTS(
            HealthCode.EARNINGS_UNVERIFIED,
            "Restore the connection to a node and to the wallet, and check that both are synced and allow the call in the detail."),
    MISSING_PAYMENTS(
            HealthCode.WALLET_LACKS_PAYMENTS,
            "If the wallet was restored from a backup, unlock it and run keypoolrefill and rescanblockchain."),
    OTHER_BRANCH(
            HealthCode.WALLET_ON_OTHER_BRANCH,
            "Upgrade or reconfigure the daemon that follows the wrong chain, or wait until the nodes have"
                    + " synced."),
    ABANDONED(
            HealthCode.PAYMENT_ABANDONED,
            chain -> "Run " + PAYOUT_BOOK.command().coin(chain) + " if you paid its miners manually. Otherwise run "
                    + PAYOUT_CANCEL.command().coin(chain) + ", or "
                    + PAYOUT_RAISE.command().coin(chain)
                    + " to send it again. While a restore is open, follow "
                    + LEDGER_RECONCILE.command().coin(chain) + " instead."),
    SPENT_ELSEWHERE(
            HealthCode.PAYMENT_INPUT_SPENT,
            chain -> "When that transaction is final, run "
                    + PAYOUT_BOOK.command().coin(chain)
                    + " if it pays the same miners. Otherwise find out who else has the wallet's keys, and run "
                    + PAYOUT_CANCEL.command().coin(chain) + ". While a restore is open, follow "
                    + LEDGER_RECONCILE.command().coin(chain)
                    + " instead."),
    COIN_GONE(
            HealthCode.PAYMENT_INPUT_REORGANISED,
            chain -> "When the new branch is deep enough, run "
                    + PAYOUT_CANCEL.command().coin(chain) + " to return the amounts to the miners' balances."),
    CANCELLED_MAY_CONFIRM(
            HealthCode.CANCELLED_PAYMENT_MAY_CONFIRM,
            "If the transaction that created that input is unconfirmed, wait for the next blocks; if it has left the"
                    + " mempool, rebroadcast it, or abandon it in the wallet. Otherwise do as the detail says."),
    OTHER_WALLET(
            HealthCode.PAYMENT_FROM_OTHER_WALLET,
            "Configure that wallet until the payment is final, and " + Reload.advice() + "."),
    UNCONFIRMED(
            HealthCode.PAYMENT_UNCONFIRMED,
            chain -> "Wait for the next blocks, or bump its fee with "
                    + PAYOUT_RAISE.command().coin(chain) + ". The detail says why the pool could not."),
    STUCK(HealthCode.PAYMENT_STUCK, "Follow the instructions in the detail, which the log repeats."),
    HALF_BOOKED(
            HealthCode.MANUAL_PAYMENT_INTERRUPTED,
            chain -> "Repeat " + PAYOUT_PAID.command().coin(chain) + "."),
    WRONG_BOOKING(
            HealthCode.MANUAL_PAYMENT_OVERBOOKED,
            chain -> "Run " + PAYOUT_BOOK.command().coin(chain) + " to correct the ledger, or "
                    + PAYOUT_IGNORE.command().coin(chain) + " if the miners received the rest in another way."),
    WALLET_BEHIND(HealthCode.WALLET_BEHIND, "Wait until its daemon has finished syncing or rescanning."),
    WALLET_BUSY(HealthCode.WALLET_BUSY, "No action is needed; they resume automatically."),
    /**
     * Routine for a wallet with few UTXOs. It ends within {@code PaymentMaker.CHANGE_WAIT}, so health is not degraded.
     */
    CHANGE_PENDING(WALLET_BUSY.code, WALLET_BUSY.remedy),
    CHANGE_OVERDUE(WALLET_BUSY.code, "Wait for your transaction to confirm, or bump its fee in the wallet."),
    /** Routine after a restore, or the start of a main pool. If it lasts, the health of the regions, restore or node says why. */
    LISTENING(WALLET_BUSY.code, WALLET_BUSY.remedy),
    WALLET_LOCKED(
            HealthCode.WALLET_LOCKED,
            "Give the pool the right passphrase in walletPassphrase. If the keypool is exhausted, unlock the"
                    + " wallet and run keypoolrefill."),
    WALLET_CANNOT_SIGN(
            HealthCode.WALLET_CANNOT_SIGN,
            "Give the pool a wallet that has its whole spend key, and " + Reload.advice() + "."),
    WALLET_EMPTY(
            HealthCode.WALLET_INSUFFICIENT_FUNDS,
            "Fund the wallet, or wait until its block rewards mature. If it has the funds, another program may"
                    + " have locked them: release them with lockunspent true, or with thaw on Monero."),
    WALLET_UNREACHABLE(
            HealthCode.WALLET_UNREACHABLE, "Check that its daemon is running and that the wallet URL is correct."),
    SIGNER_LOCKED(WALLET_LOCKED.code, "Give the signer the right passphrase in walletPassphrase, and restart it."),
    SIGNER_UNREACHABLE(
            WALLET_UNREACHABLE.code,
            "Check that the signer and its daemon are running, and that wallet and walletKey are correct. The detail has the reason."),
    SIGNER_REFUSES(
            HealthCode.SIGNER_REFUSES,
            "Check that the amounts in the detail are really owed to those addresses, because a break-in looks the same. Then follow the"
                    + " detail on the signer's host."),
    ALLOWANCE_STRANDED(
            HealthCode.SIGNER_ADDRESS_CHANGED,
            "Confirm the new address with the customer, and then follow the detail on the signer's host. If it is not"
                    + " theirs, set the right address in their account instead."),
    UNDIVIDED(HealthCode.REWARD_UNDIVIDED, "Resolve the reason in the detail. The pool retries automatically."),
    WALLET_REJECTS(HealthCode.WALLET_REJECTS_PAYMENT, "See the daemon's error in the detail."),
    PAYEE_REJECTED(
            HealthCode.PAYEE_REJECTED,
            chain -> "Look up the node's reason in the log, and update the node or its relay"
                    + " policy; the pool retries once a day. Or pay the accounts that "
                    + PAYOUT_PLAN.command().coin(chain)
                    + " skips from another wallet, and book that with "
                    + PAYOUT_PAID.command().coin(chain) + "."),
    OWN_ADDRESS(
            HealthCode.PAYOUT_ADDRESS_IN_WALLET,
            chain -> "Replace that address with " + ACCOUNT_SET.command().coin(chain)
                    + ". For a commission, set the account's fee instead."),
    NO_ADDRESS(
            HealthCode.PAYEE_WITHOUT_ADDRESS,
            chain -> "Run " + PAYOUT_PLAN.command().coin(chain) + " to list them. " + Remedies.registerOwner(chain)),
    FEE_LIMIT(
            HealthCode.PAYMENT_FEE_TOO_HIGH,
            "Wait for lower fees, or raise payments.maxFeeRate or payments.maxFee, whichever the detail names."),
    NODE_UNREACHABLE(
            HealthCode.WALLET_CHAIN_UNVERIFIED, "Make sure that a node of that chain is reachable and synchronized."),
    JOURNAL(HealthCode.PAYMENT_JOURNAL_FAILING, "See the journal's health check."),
    BACKUP(
            HealthCode.PAYMENTS_AWAIT_BACKUP,
            "See the backup's health check; payouts resume by themselves. To pay meanwhile, set another backup.to, or"
                    + " backup: none, and " + Reload.advice() + "."),
    DISK(HealthCode.PAYMENT_FILE_UNWRITABLE, "Free disk space in the data directory, and check its permissions."),
    STALLED(
            HealthCode.PAYMENTS_STALLED,
            "Check that the wallet and its daemon respond. If they do and this persists, restart the pool."),
    OTHER(HealthCode.PAYMENTS_FAILING, "See the detail. They are retried automatically.");

    /** The key of a fact that is true if an issue waits for a reconciliation sheet, instead of its usual remedy. */
    public static final String AWAITS_SHEET = "awaitsSheet";

    private final HealthCode code;
    private final Function<Network, String> remedy;

    Obstacle(HealthCode code, String remedy) {
        this(code, chain -> remedy);
    }

    Obstacle(HealthCode code, Function<Network, String> remedy) {
        this.code = code;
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

    public ComponentHealth explain(ComponentHealth health, Network chain) {
        boolean awaitsSheet = this == RESTORED_SENDS || this == RESTORED_UNKNOWN_PAYEES || this == SHEET_OPEN;
        return (awaitsSheet ? health.with(AWAITS_SHEET, true) : health).dueTo(code, remedy.apply(chain));
    }

    /** Returns this obstacle with the remedy for a wallet behind a signer. */
    public Obstacle behindSigner() {
        return switch (this) {
            case WALLET_LOCKED -> SIGNER_LOCKED;
            case WALLET_UNREACHABLE -> SIGNER_UNREACHABLE;
            default -> this;
        };
    }

    /** Returns whether the failure ends by itself once the wallet is reachable and synchronised. */
    public static boolean isWalletOutage(Throwable failure) {
        Obstacle found = of(failure);
        return found == WALLET_UNREACHABLE || found == WALLET_BEHIND;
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
        if (failure instanceof WalletBehindException) {
            return WALLET_BEHIND;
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
