package io.otedama.payment;

import io.otedama.error.JournalException;
import io.otedama.error.NodeException;
import io.otedama.error.PaymentTooDearException;
import io.otedama.error.WalletException;
import io.otedama.spi.ComponentHealth;

/** What keeps payments from going on, in the fixed words of {@link ComponentHealth#because}. */
enum Obstacle {
    OPERATOR("payments are held by the operator", "End the hold with POST admin/payout/release."),
    UNKNOWN_SENDS(
            "the wallet has paid miners, and the journal does not know of it",
            "Count those transactions as paid with payout book, or as no payments with payout ignore."),
    LOST_BLOCKS(
            "mature blocks left the chain, and their miners are still owed them",
            "Pay them at the pool's expense with payout ignore and the id of each block."),
    MISSING_PAYMENTS(
            "the wallet is missing payments that the journal has",
            "If the wallet was restored from a backup, unlock it and run keypoolrefill and rescanblockchain."),
    OTHER_BRANCH(
            "the wallet is on another branch of the chain than the pool's nodes",
            "Correct the daemon that enforces other rules than you want, or wait until the nodes have caught up."),
    ABANDONED(
            "a payment was abandoned in the wallet",
            "Use payout book if you have paid its miners by hand; else payout cancel, or payout raise to send it anew."),
    SPENT_ELSEWHERE(
            "a coin of a payment was spent elsewhere",
            "When that transaction is final, use payout book if it pays the same miners; else find out who has the"
                    + " wallet's keys, and use payout cancel."),
    COIN_GONE(
            "a reorganisation took the coin of a payment away",
            "When the new branch is deep enough, payout cancel owes its miners their amounts again."),
    OTHER_WALLET("an open payment was made out of another wallet", "Name that wallet until the payment is final."),
    UNCONFIRMED(
            "a payment does not get into a block",
            "Wait for the next blocks; the detail says what keeps payout raise from making it dearer."),
    HALF_BOOKED("a payment by hand is booked by half", "Stop the pool, and repeat payout paid."),
    WRONG_BOOKING(
            "a payment by hand was booked for more than the chain has",
            "Correct the books with payout book; use payout ignore if its miners got the rest in another way."),
    WALLET_BEHIND("the wallet is behind its chain", "Wait until its daemon has read all blocks."),
    WALLET_BUSY("payments wait for the wallet", "Wait: they go on by themselves."),
    WALLET_LOCKED(
            "the wallet is locked",
            "Give the pool the right passphrase; if the wallet has no key left, unlock it and call keypoolrefill."),
    WALLET_EMPTY("the wallet has too little to pay everybody", "Fund the wallet, or wait until its blocks are mature."),
    WALLET_AWAY("the wallet does not answer", "See whether its daemon runs, and check the address of the wallet."),
    WALLET_REFUSES("the wallet refuses to pay", "Do what the detail says: it has the daemon's words."),
    TOO_DEAR("a payment would cost more than it may", "Raise payments.maxFee, or wait for lower fees."),
    NODE_AWAY("no node tells where the wallet's blocks are", "Bring a node of that chain back."),
    JOURNAL("the journal does not take payments", "Do what the health of the journal says."),
    OTHER("payments fail", "Read the detail; they are tried again with every check.");

    private final String cause;
    private final String remedy;

    Obstacle(String cause, String remedy) {
        this.cause = cause;
        this.remedy = remedy;
    }

    /**
     * One case of it.
     *
     * @param detail with the ids and amounts
     */
    record Found(Obstacle obstacle, String detail) {}

    Found found(String detail) {
        return new Found(this, detail);
    }

    ComponentHealth explain(ComponentHealth health) {
        return health.because(cause, remedy);
    }

    static Obstacle of(Throwable failure) {
        if (failure instanceof ObstacleException known) {
            return known.obstacle();
        }
        if (failure instanceof PaymentTooDearException) {
            return TOO_DEAR;
        }
        if (failure instanceof WalletException wallet) {
            return switch (wallet.reason()) {
                case LOCKED -> WALLET_LOCKED;
                case INSUFFICIENT_FUNDS -> WALLET_EMPTY;
                case UNREACHABLE, NOT_ASKED -> WALLET_AWAY;
                case REFUSED -> WALLET_REFUSES;
            };
        }
        if (failure instanceof NodeException) {
            return NODE_AWAY;
        }
        return failure instanceof JournalException ? JOURNAL : OTHER;
    }
}
