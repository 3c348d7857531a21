package io.otedama.watch.outcome;

import io.otedama.coin.SuspendedTransfers;
import io.otedama.payment.context.Remedies;
import io.otedama.spi.AccountIssue.Kind;
import io.otedama.spi.ComponentHealth;

/**
 * The ways in which an outcome check can fail, each with its public cause and remedy. A check sees the effect only, so
 * its remedy defers to the component that can name the reason.
 */
enum Problem {
    REJECTED(
            Kind.UNCREDITED_WORK,
            "CREDIT_SHARES_REJECTED",
            "the pool rejects valid shares",
            "If pipeline, journal or reserve reports an issue, apply its remedy. Otherwise make sure that the pool's"
                    + " data directory is writable, and restart the pool."),
    DROPPED(
            Kind.UNCREDITED_WORK,
            "CREDIT_SHARES_DROPPED",
            "valid shares are dropped because they arrive too fast",
            "If pipeline or upstreams reports an issue, apply its remedy. Otherwise raise the share difficulty of the"
                    + " workers that the detail names."),
    EXPIRED(
            Kind.UNCREDITED_WORK,
            "CREDIT_SHARES_STALE",
            "shares on the miners' newest jobs are rejected as stale",
            "If work, node or upstreams reports an issue, apply its remedy. Otherwise restart the pool."),
    INVALID_HEADER(
            Kind.UNCREDITED_WORK,
            "CREDIT_INVALID_HEADERS",
            "shares with valid proof of work are rejected for their time or version bits",
            "If clock reports an issue, apply its remedy. Otherwise update the firmware of the workers that the detail"
                    + " names, or widen versionMask."),
    CAPPED(
            Kind.UNCREDITED_WORK,
            "CREDIT_CAPPED",
            "shares for an upstream are credited below their difficulty",
            "Raise the difficulty at the upstream to the minimum of the workers that the detail names, or lower that"
                    + " minimum."),
    NOT_IN_LEDGER(
            Kind.UNCREDITED_WORK,
            "CREDIT_NOT_IN_LEDGER",
            "accepted shares are not fully credited in the ledger",
            "Restart the pool, which rebuilds the ledger from the journal. If this recurs, report a bug."),
    NOT_BOOKED(
            Kind.UNCREDITED_WORK,
            "CREDIT_REGION_UNBOOKED",
            "shares that a regional server has accepted are not in the main pool's ledger",
            "If a component for the regions or the main pool reports an issue, apply its remedy. Otherwise keep that server's data directory, and report a bug."),
    HARDWARE_FLOOR(
            Kind.HARDWARE_FLOOR,
            "CREDIT_HARDWARE_FLOOR",
            "miners submit only shares far above their assigned difficulty, so part of their work is not credited",
            "Give the workers that the detail names a difficulty at or above their hardware's minimum: remove a fixed"
                    + " difficulty or raise it, and raise the pool's maximum if that is lower."),
    NO_SCHEME(
            Kind.UNCREDITED_WORK,
            "CREDIT_NO_SCHEME",
            "new shares count for no payout scheme",
            "Set payout again and restart the pool. To end payouts on purpose, set payout to none."),
    NOT_ACCEPTED_UPSTREAM(
            Kind.UNCREDITED_WORK,
            "CREDIT_REJECTED_UPSTREAM",
            "an upstream accepts less work than miners are credited with",
            "If upstreams reports an issue or an alarm names a worker, act on that. Otherwise look up the upstream's"
                    + " reasons in the log, and remove it from upstreams until it accepts shares again."),
    STALE_TIP(
            Kind.STALE_TIP,
            "TIP_OUTDATED",
            "miners work on an outdated block",
            "If node, upstreams or federation reports an issue, apply its remedy. Otherwise restart the daemon that is"
                    + " behind or remove the upstream that is, and restart the pool."),
    NO_WALLET(
            Kind.UNPAYABLE,
            "UNPAYABLE_NO_WALLET",
            "miners are earning a coin that the pool has no wallet to pay",
            "Set wallet for that coin and restart the pool. If you pay miners yourself, set manualPayments to true."),
    NO_COINBASE_ROOM(
            Kind.UNPAYABLE,
            "UNPAYABLE_COINBASE_FULL",
            "the coinbase cannot pay all that miners have earned, and the pool has no wallet",
            "Set wallet, fund it with what the pool's address has received for miners, and restart the pool. If you"
                    + " pay the rest yourself, set manualPayments to true."),
    CANNOT_SIGN(
            Kind.UNPAYABLE,
            "UNPAYABLE_CANNOT_SIGN",
            "miners are earning a coin that the wallet cannot sign payments for",
            "Set wallet to one that has its private keys, and restart the pool."),
    NO_ADDRESS(
            Kind.UNPAYABLE,
            "UNPAYABLE_NO_ADDRESS",
            "some earnings belong to accounts that have no address to pay",
            Remedies.REGISTER_OWNER),
    SCHEME_REMOVED(
            Kind.UNPAYABLE,
            "UNPAYABLE_SCHEME_REMOVED",
            "no payout scheme will pay for the miners' earlier work",
            "Set payout again and restart the pool. To end payouts on purpose, set payout to none."),
    COIN_REMOVED(
            Kind.UNPAYABLE,
            "UNPAYABLE_COIN_REMOVED",
            "miners have balances in a coin that the pool no longer pays",
            "Add the coin to merged again until they are paid, or stop the pool and use payout run or payout paid with"
                    + " --coin."),
    UNASSIGNED(
            Kind.UNPAYABLE,
            "UNPAYABLE_UNASSIGNED",
            "money from upstream pools has not reached the miners' balances",
            "List it with ledger earnings. Share the oldest payment with ledger assign, or close days that will never"
                    + " be paid with ledger write-off."),
    UPSTREAM_OVERDUE(
            Kind.UNPAYABLE,
            "UNPAYABLE_UPSTREAM_OVERDUE",
            "the payment for work at an upstream is overdue",
            "If earnings reports an issue, apply its remedy. But if the wallet has received a payment that ledger"
                    + " earnings does not list, restart the pool instead of writing that work off."),
    OVERDUE(
            Kind.OVERDUE,
            "OVERDUE_BALANCES",
            "due balances have not been paid for several payout intervals",
            "If payments reports an issue, apply its remedy. Otherwise check that the wallet has spendable funds, and"
                    + " restart the pool."),
    NOT_APPROVED(
            Kind.OVERDUE,
            "OVERDUE_APPROVAL",
            "due balances have been waiting for approval for several payout intervals",
            "If payments reports an issue, apply its remedy. Then approve the run with POST admin/payout/approve."
                    + " If you approve runs less often than they are due, raise payments.interval."),
    TRANSFERS_SUSPENDED(Kind.OVERDUE, SuspendedTransfers.CODE, SuspendedTransfers.CAUSE, SuspendedTransfers.REMEDY),
    ADDRESS_DELAY_TOO_LONG(
            Kind.OVERDUE,
            "OVERDUE_ADDRESS_DELAY",
            "an address delay ends later than any setting allows, so the clock is or was wrong",
            "Check the host's clock. If it is right, set the account's previous payout addresses and then the new ones again, which restarts the delay."),
    UNCONFIRMED(
            Kind.OVERDUE,
            "OVERDUE_CONFIRMATION",
            "a payment has been unconfirmed for several payout intervals",
            "If payments reports an issue, apply its remedy. Otherwise check that the wallet which made the payment is"
                    + " configured and synchronised, and restart the pool."),
    LEDGER_UNRESPONSIVE(
            Kind.OVERDUE,
            "LEDGER_UNRESPONSIVE",
            "the ledger does not respond, so credit and payments cannot be verified",
            "If journal or pipeline reports an issue, apply its remedy. Otherwise restart the pool."),
    SHORTFALL(
            Kind.UNPAYABLE,
            "FUNDS_SHORTFALL",
            "the wallet does not cover the miners' balances and the reserve",
            "If blocks reports an issue, pool:unassigned has money, or the wallet has made payments that are not booked,"
                    + " resolve that first. Otherwise find out where the coins went, and send the missing amount to the wallet. If you keep coins"
                    + " outside it, declare them in payments.coldStorage."),
    UNSPENDABLE(
            Kind.UNPAYABLE,
            "FUNDS_UNSPENDABLE",
            "the wallet has the coins that the ledger expects, but the pool cannot spend them",
            "Make them spendable as the detail says. If you have set your own fees aside, book them with ledger withdraw."),
    OUTFLOW_UNBOOKED(
            Kind.UNPAYABLE,
            "FUNDS_OUTFLOW_UNBOOKED",
            "coins have left the wallet without a booking, although it still covers the miners' balances",
            "If blocks or payments reports an issue, or you have paid miners by hand, resolve or book that first. Unless you sent the"
                    + " coins or a reorganisation removed them, secure the wallet. Then book the amount with ledger withdraw, and add --from pool:settled for settled coins."),
    REWARDS_MISSING(
            Kind.UNPAYABLE,
            "FUNDS_REWARDS_MISSING",
            "miners are credited with rewards that the wallet has not received",
            "Check that address belongs to the wallet, and rescan the wallet if it does. Otherwise correct address or wallet, and fund the wallet"
                    + " before these blocks mature, which ends this report. If you always fund it yourself, set payments.externalAddress to true."),
    FUNDS_UNVERIFIED(
            Kind.UNPAYABLE,
            "FUNDS_UNVERIFIED",
            "the wallet has not been compared with the ledger for several minutes",
            "If payments or wallet reports an issue, apply its remedy. Otherwise make sure that the wallet is loaded and synchronised, and that"
                    + " its daemon permits the pool's calls."),
    REWARDS_UNASSIGNED(
            Kind.UNPAYABLE,
            "FUNDS_REWARDS_UNASSIGNED",
            "rewards of blocks that the ledger lacks have not reached the miners",
            "While a restore is open, its reconciliation sheet divides them. Otherwise wait until any regional servers have caught up."
                    + " Then list the rewards with ledger rewards, and share them or write them off with ledger share."),
    REWARDS_UNBOOKED(
            Kind.UNPAYABLE,
            "FUNDS_REWARDS_UNBOOKED",
            "the wallet has rewards of blocks that the ledger lacks",
            "Wait until they mature. While a restore is open, its reconciliation sheet divides them. Otherwise they go to"
                    + " pool:unassigned, from where you can share them, once no wallet transaction is unbooked.");

    private final Kind effect;
    private final String code;
    private final String cause;
    private final String remedy;

    Problem(Kind effect, String code, String cause, String remedy) {
        this.effect = effect;
        this.code = code;
        this.cause = cause;
        this.remedy = remedy;
    }

    /** Returns how the problem affects a miner. */
    Kind effect() {
        return effect;
    }

    ComponentHealth explain(ComponentHealth health) {
        return health.because(code, cause, remedy);
    }
}
