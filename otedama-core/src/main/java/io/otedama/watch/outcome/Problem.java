package io.otedama.watch.outcome;

import static io.otedama.operation.Operation.LEDGER_ASSIGN;
import static io.otedama.operation.Operation.LEDGER_EARNINGS;
import static io.otedama.operation.Operation.LEDGER_REWARDS;
import static io.otedama.operation.Operation.LEDGER_SHARE;
import static io.otedama.operation.Operation.LEDGER_WITHDRAW;
import static io.otedama.operation.Operation.LEDGER_WRITE_OFF;
import static io.otedama.operation.Operation.PAYOUT_APPROVE;
import static io.otedama.operation.Operation.PAYOUT_PAID;
import static io.otedama.operation.Operation.PAYOUT_RUN;

import io.otedama.chain.Network;
import io.otedama.coin.SuspendedTransfers;
import io.otedama.health.HealthCode;
import io.otedama.operation.Reload;
import io.otedama.payment.context.Remedies;
import io.otedama.spi.AccountIssue.Kind;
import io.otedama.spi.ComponentHealth;
import java.util.function.Function;

/**
 * The ways in which an outcome check can fail, each with its public cause and remedy. A check sees the effect only, so
 * its remedy defers to the component that can name the reason.
 */
enum Problem {
    REJECTED(
            Kind.UNCREDITED_WORK,
            HealthCode.CREDIT_SHARES_REJECTED,
            "If pipeline, journal or reserve reports an issue, apply its remedy. Otherwise"
                    + " make sure that the pool's data directory is writable, and " + Reload.advice() + "."),
    DROPPED(
            Kind.UNCREDITED_WORK,
            HealthCode.CREDIT_SHARES_DROPPED,
            "If pipeline or upstreams reports an issue, apply its remedy. Otherwise"
                    + " raise the share difficulty of the workers that the detail names."),
    EXPIRED(
            Kind.UNCREDITED_WORK,
            HealthCode.CREDIT_SHARES_STALE,
            "If work, node or upstreams reports an issue, apply its remedy. Otherwise " + Reload.advice() + "."),
    INVALID_HEADER(
            Kind.UNCREDITED_WORK,
            HealthCode.CREDIT_INVALID_HEADERS,
            "If clock reports an issue, apply its remedy. Otherwise update the"
                    + " firmware of the workers that the detail names, or widen versionMask."),
    CAPPED(
            Kind.UNCREDITED_WORK,
            HealthCode.CREDIT_CAPPED,
            "Raise the difficulty at the upstream to the minimum of the"
                    + " workers that the detail names, or lower that minimum."),
    NOT_IN_LEDGER(
            Kind.UNCREDITED_WORK,
            HealthCode.CREDIT_NOT_IN_LEDGER,
            "To rebuild the ledger from the journal, " + Reload.advice() + ". If this recurs, report a bug."),
    NOT_BOOKED(
            Kind.UNCREDITED_WORK,
            HealthCode.CREDIT_REGION_UNBOOKED,
            "If a component for the regions or the main pool reports an issue, apply its remedy. Otherwise keep that server's data directory, and report a bug."),
    HARDWARE_FLOOR(
            Kind.HARDWARE_FLOOR,
            HealthCode.CREDIT_HARDWARE_FLOOR,
            "Give the workers that the detail names a difficulty at or above their hardware's minimum:"
                    + " remove a fixed difficulty or raise it, and raise the pool's maximum if that is lower."),
    NO_SCHEME(
            Kind.UNCREDITED_WORK,
            HealthCode.CREDIT_NO_SCHEME,
            "Set payout again and " + Reload.advice() + ". To end payouts on purpose, set payout to none."),
    NOT_ACCEPTED_UPSTREAM(
            Kind.UNCREDITED_WORK,
            HealthCode.CREDIT_REJECTED_UPSTREAM,
            "If upstreams reports an issue or an alarm names a worker, act on"
                    + " that. Otherwise look up the upstream's reasons in the log, and"
                    + " remove it from upstreams until it accepts shares again."),
    STALE_TIP(
            Kind.STALE_TIP,
            HealthCode.TIP_OUTDATED,
            "If node, upstreams or federation reports an issue, apply its remedy. Otherwise restart"
                    + " the daemon that is behind or remove the upstream that is, and " + Reload.advice() + "."),
    NO_WALLET(
            Kind.UNPAYABLE,
            HealthCode.UNPAYABLE_NO_WALLET,
            chain -> "Set wallet for that coin and " + Reload.advice()
                    + ". If you pay miners yourself, set manualPayments to true. If blocks have paid the account as a"
                    + " former merged[].address, record each coinbase transaction with "
                    + PAYOUT_PAID.command().coin(chain) + " instead."),
    NO_COINBASE_ROOM(
            Kind.UNPAYABLE,
            HealthCode.UNPAYABLE_COINBASE_FULL,
            "Set wallet, fund it with what the pool's address has received for miners, and" + " " + Reload.advice()
                    + ". If you pay the rest yourself, set manualPayments to true."),
    CANNOT_SIGN(
            Kind.UNPAYABLE,
            HealthCode.UNPAYABLE_CANNOT_SIGN,
            "Set wallet to one that has its private keys, and " + Reload.advice() + "."),
    NO_ADDRESS(Kind.UNPAYABLE, HealthCode.UNPAYABLE_NO_ADDRESS, Remedies::registerOwner),
    SCHEME_REMOVED(
            Kind.UNPAYABLE,
            HealthCode.UNPAYABLE_SCHEME_REMOVED,
            "Set payout again and " + Reload.advice() + ". To end payouts on purpose, set payout to none."),
    COIN_REMOVED(
            Kind.UNPAYABLE,
            HealthCode.UNPAYABLE_COIN_REMOVED,
            chain -> "Add the coin to merged again until they are paid, and " + Reload.advice()
                    + ". Or stop the pool and use "
                    + PAYOUT_RUN.command().coin(chain).with("--wallet", "URL") + " or "
                    + PAYOUT_PAID.command().coin(chain) + ". Lower the minimum payout to pay small balances."),
    UNASSIGNED(
            Kind.UNPAYABLE,
            HealthCode.UNPAYABLE_UNASSIGNED,
            "List it with " + LEDGER_EARNINGS.command() + ". Share the oldest payment with " + LEDGER_ASSIGN.command()
                    + ", or close days that will never be paid with " + LEDGER_WRITE_OFF.command() + "."),
    UPSTREAM_OVERDUE(
            Kind.UNPAYABLE,
            HealthCode.UNPAYABLE_UPSTREAM_OVERDUE,
            "If earnings reports an issue, apply its remedy. But if the wallet has received a payment that "
                    + LEDGER_EARNINGS.command() + " does not list, " + Reload.advice()
                    + " instead of writing that work off."),
    OVERDUE(
            Kind.OVERDUE,
            HealthCode.OVERDUE_BALANCES,
            "If payments reports an issue, apply its remedy. Otherwise check"
                    + " that the wallet has spendable funds, and " + Reload.advice() + "."),
    NOT_APPROVED(
            Kind.OVERDUE,
            HealthCode.OVERDUE_APPROVAL,
            chain -> "If payments reports an issue, apply its remedy. Then approve the run with "
                    + PAYOUT_APPROVE.command().coin(chain)
                    + ". If you approve runs less often than they are due, raise payments.interval."),
    TRANSFERS_SUSPENDED(Kind.OVERDUE, HealthCode.TRANSFERS_SUSPENDED, SuspendedTransfers.REMEDY),
    ADDRESS_DELAY_TOO_LONG(
            Kind.OVERDUE,
            HealthCode.OVERDUE_ADDRESS_DELAY,
            "Check the host's clock. If it is right, set the account's previous payout addresses and then the new ones again, which restarts the delay."),
    ADDRESS_UNWARNED(
            Kind.OVERDUE,
            HealthCode.OVERDUE_ADDRESS_WARNING,
            "If customer alerts reports an issue, apply its remedy. Otherwise confirm the new address with the customer, and"
                    + " approve it with the command in the detail. No warning is sent unless a recipient under notify has"
                    + " `customers: true`. To stop offering alerts, set that again, erase the customers' contacts, and then remove it."),
    UNCONFIRMED(
            Kind.OVERDUE,
            HealthCode.OVERDUE_CONFIRMATION,
            "If payments reports an issue, apply its remedy. Otherwise check that the wallet"
                    + " which made the payment is configured and synchronised, and " + Reload.advice() + "."),
    LEDGER_UNRESPONSIVE(
            Kind.OVERDUE,
            HealthCode.LEDGER_UNRESPONSIVE,
            "If journal or pipeline reports an issue, apply its remedy. Otherwise restart the pool."),
    SHORTFALL(
            Kind.UNPAYABLE,
            HealthCode.FUNDS_SHORTFALL,
            "If blocks reports an issue, pool:unassigned has money, or the wallet has"
                    + " made payments that are not booked, resolve that first. Unless the pool's own accounts are overdrawn,"
                    + " as by transaction fees, find out where the coins went. Then send the missing amount to the wallet. If you"
                    + " keep coins outside it, declare them in payments.coldStorage."),
    UNSPENDABLE(
            Kind.UNPAYABLE,
            HealthCode.FUNDS_UNSPENDABLE,
            chain -> "Make them spendable as the detail says. If you have set your own fees aside, book them with "
                    + LEDGER_WITHDRAW.command().coin(chain) + "."),
    OUTFLOW_UNBOOKED(
            Kind.UNPAYABLE,
            HealthCode.FUNDS_OUTFLOW_UNBOOKED,
            "If blocks or payments reports an issue, or you have paid miners by hand,"
                    + " resolve or book that first. Unless you sent the coins or a"
                    + " reorganisation removed them, secure the wallet. Then run the command in the detail."
                    + " If there is none, book the amount with " + LEDGER_WITHDRAW.mention()
                    + ", and add --from pool:settled for settled coins."),
    OUTFLOW_UNEXPLAINED(
            Kind.UNPAYABLE,
            HealthCode.FUNDS_OUTFLOW_UNBOOKED,
            "If you did not send it, secure the wallet. If it went to cold storage, add the amount that the detail"
                    + " names for payments.coldStorage, and " + Reload.advice()
                    + ". Otherwise run the command in the detail; for settled coins, change its --from to pool:settled."),
    REWARDS_MISSING(
            Kind.UNPAYABLE,
            HealthCode.FUNDS_REWARDS_MISSING,
            "Check that address belongs to the wallet, and rescan the wallet if it does. Otherwise"
                    + " correct address or wallet, and fund the wallet before these blocks mature, which ends"
                    + " this report. If you always fund it yourself, set payments.externalAddress to true."),
    FUNDS_UNVERIFIED(
            Kind.UNPAYABLE,
            HealthCode.FUNDS_UNVERIFIED,
            "If payments or wallet reports an issue, apply its remedy. Otherwise make sure that the"
                    + " wallet is loaded and synchronised, and that its daemon permits the pool's calls."),
    REWARDS_UNASSIGNED(
            Kind.UNPAYABLE,
            HealthCode.FUNDS_REWARDS_UNASSIGNED,
            chain -> "While a restore is open, its reconciliation sheet divides them. Otherwise wait"
                    + " until any regional servers have caught up. Then list the rewards with "
                    + LEDGER_REWARDS.command().coin(chain) + ", and share them with "
                    + LEDGER_SHARE.command().coin(chain)
                    + ". To write them off, replace --by-scheme with --write-off."),
    REWARDS_UNBOOKED(
            Kind.UNPAYABLE,
            HealthCode.FUNDS_REWARDS_UNBOOKED,
            "Wait until they mature. While a restore is open, its reconciliation"
                    + " sheet divides them. Otherwise they go to pool:unassigned, from where"
                    + " you can share them, once no wallet transaction is unbooked.");

    private final Kind effect;
    private final HealthCode code;
    private final Function<Network, String> remedy;

    Problem(Kind effect, HealthCode code, String remedy) {
        this(effect, code, chain -> remedy);
    }

    Problem(Kind effect, HealthCode code, Function<Network, String> remedy) {
        this.effect = effect;
        this.code = code;
        this.remedy = remedy;
    }

    /** Returns how the problem affects a miner. */
    Kind effect() {
        return effect;
    }

    ComponentHealth explain(ComponentHealth health, Network chain) {
        return health.dueTo(code, remedy.apply(chain));
    }
}
