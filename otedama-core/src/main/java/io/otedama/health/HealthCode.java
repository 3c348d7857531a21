package io.otedama.health;

import static io.otedama.health.Topics.COMPONENTS;
import static io.otedama.health.Topics.COMPONENTS_BLOCKS;
import static io.otedama.health.Topics.COMPONENTS_BLOCKS_PAYMENTS;
import static io.otedama.health.Topics.COMPONENTS_PAYMENTS;
import static io.otedama.health.Topics.PAYMENTS;

import io.otedama.operation.Operation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The catalogue of Otedama's own health issues. An entry gives the area that explains it, its notification topics, its cause
 * and the operations that remedy it. The remedy's text belongs to the reporting site, which knows the circumstances.
 * The manual's list and the console's explanations are generated from both.
 *
 * <p>A constant's name is the published code, so it never changes, and a released code may only gain topics.
 */
@SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
public enum HealthCode {
    NODE_BEHIND(Area.NODES, COMPONENTS, "a node lacks blocks whose headers it has"),
    NODE_BEHIND_UPSTREAM(Area.NODES, COMPONENTS, "the nodes are at a lower block height than an upstream"),
    NODE_CLOSED(Area.NODES, COMPONENTS, "the connection to the nodes is closed"),
    NODE_NO_TEMPLATES(Area.NODES, COMPONENTS, "no node provides block templates"),
    NODE_STALE_TEMPLATES(Area.NODES, COMPONENTS, "the node provides no new block templates"),
    NODE_UNAVAILABLE(Area.NODES, COMPONENTS, "one of the nodes is unavailable"),
    NO_WORK(Area.NODES, COMPONENTS, "miners have no work"),
    POOL_STARTING(Area.NODES, COMPONENTS, "the pool is still starting"),
    TEMPLATES_UNPUBLISHED(Area.NODES, COMPONENTS, "block templates cannot be published"),

    NODE_CHAIN_SPLIT(Area.CHAIN_SPLITS, COMPONENTS, "a node may be on another chain"),
    NODE_SOON_TOO_OLD(Area.CHAIN_SPLITS, COMPONENTS, "a node will soon be too old for its network"),
    NODE_TOO_OLD(Area.CHAIN_SPLITS, COMPONENTS, "a node is too old for its network"),

    CLOCK_SKEW(Area.CLOCK, COMPONENTS, "the clocks of the pool's host and the node differ"),

    CHAIN_DEFINITION_MISSING(Area.CHAINS, COMPONENTS, "the definition of a chain in the ledger is missing"),
    CHAIN_DEFINITION_OUTDATED(Area.CHAINS, COMPONENTS, "a chain definition file is too old"),

    TEMPLATE_PROVIDER_DOWN(Area.TEMPLATE_PROVIDER, COMPONENTS, "the Template Provider is not delivering templates"),

    MERGED_BLOCKS_REJECTED(
            Area.MERGED,
            COMPONENTS_BLOCKS,
            "a merge-mined chain is not accepting the pool's blocks",
            "A merge-mined chain has not accepted three blocks in a row, the last of them within a day"),
    MERGED_NODE_ISOLATED(Area.MERGED, COMPONENTS, "a merge-mined chain's daemon may be disconnected from its network"),
    MERGED_NO_WORK(Area.MERGED, COMPONENTS, "a merge-mined chain has no work"),

    MONERO_HARD_FORK(Area.MONERO, COMPONENTS, "Monero has hard-forked to rules that this pool does not support"),

    COINBASE_TOO_LARGE(
            Area.FIRMWARE, COMPONENTS, "this block needs a larger coinbase than most miner firmware supports"),

    JOBS_DROPPED_EARLY(
            Area.MEMORY,
            COMPONENTS,
            "the heap is too small for the recent jobs, so a block on one of them could be lost",
            "The heap is too small for the recent jobs, so a block on one of them could be lost."
                    + " Enlarge the heap with `-Xmx`, in `jvm.options` or on the `java` command line"),
    MEMORY_FULL(
            Area.MEMORY,
            COMPONENTS,
            "clients were closed or rejected because the memory budget is full",
            "The memory budget was full within the last five minutes, so the clients with the most memory and the least"
                    + " work were closed or rejected"),
    MEMORY_NEARLY_FULL(Area.MEMORY, COMPONENTS, "the memory budget is nearly full"),
    NAMES_NEARLY_FULL(
            Area.MEMORY,
            COMPONENTS,
            "the memory for worker names is nearly full",
            "The memory for worker names is at least 70% full. From 80%, the addresses that have added most names can add no"
                    + " more. Known names always log in"),
    SIZE_OUTGROWN(Area.MEMORY, COMPONENTS, "the pool has outgrown its size setting"),

    DUPLICATE_FILTER_FULL(Area.LOAD, COMPONENTS, "too many shares on this block"),
    PIPELINE_FULL(Area.LOAD, COMPONENTS, "shares arrive faster than the pool can record them"),
    VERIFICATION_OVERLOADED(Area.LOAD, COMPONENTS, "shares arrive faster than the pool can verify them"),
    CREDIT_SHARES_DROPPED(Area.LOAD, COMPONENTS, "valid shares are dropped because they arrive too fast"),

    CREDIT_HARDWARE_FLOOR(
            Area.FLOORS,
            COMPONENTS,
            "miners submit only shares far above their assigned difficulty, so part of their work is not credited",
            Operation.WORKER_PIN),

    STRATUM_DRAINED(Area.PORTS, COMPONENTS, "the pool accepts no more miners"),
    STRATUM_NOT_RUNNING(Area.PORTS, COMPONENTS, "the Stratum server is not running"),
    STRATUM_PORTS_CLOSED(Area.PORTS, COMPONENTS, "the Stratum ports are closed"),

    TLS_CERTIFICATE_EXPIRING(Area.TLS, COMPONENTS, "the TLS certificate expires soon"),
    TLS_CERTIFICATE_INVALID(
            Area.TLS, COMPONENTS, "the TLS certificate is not valid", "The TLS certificate is not valid at this time"),
    TLS_RELOAD_FAILING(Area.TLS, COMPONENTS, "the new TLS certificate cannot be used"),

    NAME_LOGINS_DISABLED(Area.LOGINS, COMPONENTS, "miners of a named account cannot log in"),

    BLOCK_ARCHIVE_UNWRITABLE(Area.BLOCKS, COMPONENTS_BLOCKS, "found blocks cannot be saved to disk"),
    BLOCK_AWAITS_UPGRADE(
            Area.BLOCKS,
            COMPONENTS_BLOCKS,
            "a previously found block cannot be recorded until the cluster is upgraded"),
    BLOCK_FILE_UNREADABLE(Area.BLOCKS, COMPONENTS_BLOCKS, "the file of a found block cannot be read"),
    BLOCK_REJECTED(
            Area.BLOCKS,
            COMPONENTS_BLOCKS,
            "every node rejected a found block",
            "Every node rejected the latest found block, within the last day",
            Operation.CHECK),
    BLOCK_STATUS_UNKNOWN(Area.BLOCKS, COMPONENTS_BLOCKS, "the confirmations of a found block cannot be determined"),
    BLOCK_UNCREDITED(
            Area.BLOCKS,
            COMPONENTS_BLOCKS_PAYMENTS,
            "a previously found block was not credited to any miner",
            Operation.LEDGER_CORRECT),
    BLOCK_UNRECORDED(
            Area.BLOCKS,
            COMPONENTS_BLOCKS,
            "a previously found block cannot be recorded in the journal",
            Operation.LEDGER_VERIFY),
    BLOCK_UNSUBMITTED(
            Area.BLOCKS,
            COMPONENTS_BLOCKS,
            "a found block could not be submitted",
            "A found block could not be built, or was neither accepted nor rejected within ten minutes. The issue ends when a resubmission gets a response, or after a day"),

    NODE_TEMPLATES_REJECTED(
            Area.TRIALS, COMPONENTS, "a node's block templates fail their trials, so the pool prefers another node"),
    TRIAL_BLOCK_REJECTED(
            Area.TRIALS,
            COMPONENTS_BLOCKS,
            "a node rejects the pool's trial blocks, so a found block would be lost",
            Operation.CHECK),
    TRIAL_NODES_DISAGREE(Area.TRIALS, COMPONENTS, "the nodes disagree on whether the pool's trial blocks are valid"),
    TRIAL_NO_VERDICT(
            Area.TRIALS, COMPONENTS, "no node has given a verdict on the pool's trial blocks for three intervals"),
    TRIAL_OUTPUTS_DIFFER(
            Area.TRIALS, COMPONENTS_BLOCKS, "the coinbase of a trial block does not pay what the ledger would book"),
    TRIAL_REWARD_UNCLAIMED(
            Area.TRIALS,
            COMPONENTS_BLOCKS,
            "the node's templates claim less than the subsidy and fees, so a found block would forfeit the rest"),

    BLOCKS_LOST(
            Area.LOST_BLOCKS,
            COMPONENTS_BLOCKS_PAYMENTS,
            "mature blocks were lost to a chain reorganisation",
            Operation.LEDGER_REVERSE,
            Operation.PAYOUT_IGNORE),
    PAYMENTS_HELD_FOR_LOST_BLOCKS(
            Area.LOST_BLOCKS,
            PAYMENTS,
            "mature blocks left the chain after miners were credited for them",
            Operation.LEDGER_REVERSE,
            Operation.PAYOUT_IGNORE),

    CREDIT_INVALID_HEADERS(
            Area.OUTCOMES, COMPONENTS, "shares with valid proof of work are rejected for their time or version bits"),
    CREDIT_NOT_IN_LEDGER(Area.OUTCOMES, COMPONENTS, "accepted shares are not fully credited in the ledger"),
    CREDIT_REGION_UNBOOKED(
            Area.OUTCOMES, COMPONENTS, "shares that a regional server has accepted are not in the main pool's ledger"),
    CREDIT_REJECTED_UPSTREAM(Area.OUTCOMES, COMPONENTS, "an upstream accepts less work than miners are credited with"),
    CREDIT_SHARES_REJECTED(Area.OUTCOMES, COMPONENTS, "the pool rejects valid shares"),
    CREDIT_SHARES_STALE(Area.OUTCOMES, COMPONENTS, "shares on the miners' newest jobs are rejected as stale"),
    LEDGER_UNRESPONSIVE(
            Area.OUTCOMES, PAYMENTS, "the ledger does not respond, so credit and payments cannot be verified"),
    OUTCOME_CHECKS_FAILING(Area.OUTCOMES, COMPONENTS_PAYMENTS, "the outcome checks cannot run"),
    TIP_OUTDATED(Area.OUTCOMES, COMPONENTS, "miners work on an outdated block"),

    LEDGER_IGNORED(
            Area.SCHEMES,
            COMPONENTS_PAYMENTS,
            "the payout scheme was removed while miners are unpaid",
            "Neither `payout` nor `data` is set, so the pool ignores a ledger with unpaid balances"),
    SCHEME_REMOVED(Area.SCHEMES, COMPONENTS_PAYMENTS, "the payout scheme was removed while miners have unpaid work"),
    SCHEME_DEBTS_UNPAID(
            Area.SCHEMES,
            COMPONENTS_PAYMENTS,
            "an earlier payout scheme has left debts to miners",
            Operation.LEDGER_CORRECT,
            Operation.LEDGER_DEPOSIT),
    CREDIT_NO_SCHEME(Area.SCHEMES, COMPONENTS_PAYMENTS, "new shares count for no payout scheme"),
    UNPAYABLE_SCHEME_REMOVED(Area.SCHEMES, PAYMENTS, "no payout scheme will pay for the miners' earlier work"),

    RESERVE_EXHAUSTED(Area.RESERVE, COMPONENTS_PAYMENTS, "the payout reserve is exhausted", Operation.LEDGER_DEPOSIT),
    RESERVE_LOW(Area.RESERVE, COMPONENTS_PAYMENTS, "the payout reserve is low", Operation.LEDGER_DEPOSIT),
    MAIN_POOL_RESERVE_EXHAUSTED(Area.RESERVE, COMPONENTS, "the main pool's payout reserve is exhausted"),

    LEDGER_NEW_BESIDE_UNPAID(
            Area.NEW_LEDGER,
            COMPONENTS_PAYMENTS,
            "the pool has started a new ledger beside one with unpaid miners",
            "The ledger of a mainnet pool is new, but one in another working directory has unpaid miners"),
    LEDGER_NEW_BESIDE_USED_WALLET(
            Area.NEW_LEDGER,
            COMPONENTS_PAYMENTS,
            "the ledger is new, but a pool has used its wallet before",
            Operation.LEDGER_CONFIRM_NEW),

    COIN_REMOVED_WITH_BALANCES(
            Area.UNPAID,
            PAYMENTS,
            "miners are owed a coin that is no longer merge-mined",
            Operation.PAYOUT_PAID,
            Operation.PAYOUT_RUN),
    WALLET_NOT_SET(
            Area.UNPAID,
            COMPONENTS_PAYMENTS,
            "miners have mature balances, but the pool has no wallet",
            Operation.PAYOUT_PAID,
            Operation.PAYOUT_PLAN),
    OVERDUE_BALANCES(Area.UNPAID, PAYMENTS, "due balances have not been paid for several payout intervals"),
    OVERDUE_CONFIRMATION(Area.UNPAID, PAYMENTS, "a payment has been unconfirmed for several payout intervals"),
    UNPAYABLE_CANNOT_SIGN(Area.UNPAID, PAYMENTS, "miners are earning a coin that the wallet cannot sign payments for"),
    UNPAYABLE_COINBASE_FULL(
            Area.UNPAID, PAYMENTS, "the coinbase cannot pay all that miners have earned, and the pool has no wallet"),
    UNPAYABLE_COIN_REMOVED(
            Area.UNPAID,
            PAYMENTS,
            "miners have balances in a coin that the pool no longer pays",
            Operation.PAYOUT_PAID,
            Operation.PAYOUT_RUN),
    UNPAYABLE_NO_WALLET(
            Area.UNPAID,
            PAYMENTS,
            "miners are earning a coin that the pool has no wallet to pay",
            Operation.PAYOUT_PAID),
    PAYMENTS_FAILING(
            Area.UNPAID, PAYMENTS, "payouts are failing", "Payouts are failing for a reason that no other code covers"),
    PAYMENTS_STALLED(
            Area.UNPAID, PAYMENTS, "payouts have stalled", "A payout check has not finished within ten minutes"),

    NAMED_BALANCES_UNPAID(
            Area.PAYEES,
            COMPONENTS_PAYMENTS,
            "named accounts have balances that no coinbase has paid",
            Operation.LEDGER_CORRECT,
            Operation.ACCOUNT_CREATE),
    PAYEE_WITHOUT_ADDRESS(
            Area.PAYEES,
            PAYMENTS,
            "some balances belong to accounts whose names are not addresses",
            Operation.LEDGER_CORRECT,
            Operation.ACCOUNT_CREATE,
            Operation.PAYOUT_PLAN),
    PAYOUT_ADDRESS_IN_WALLET(
            Area.PAYEES,
            PAYMENTS,
            "an account is not paid, because one of its payout addresses belongs to the pool's own wallet",
            Operation.ACCOUNT_SET),
    UNPAYABLE_NO_ADDRESS(
            Area.PAYEES,
            PAYMENTS,
            "some earnings belong to accounts that have no address to pay",
            Operation.LEDGER_CORRECT,
            Operation.ACCOUNT_CREATE),

    OVERDUE_ADDRESS_DELAY(
            Area.ADDRESS_DELAY,
            PAYMENTS,
            "an address delay ends later than any setting allows, so the clock is or was wrong",
            Operation.ACCOUNT_SET),
    OVERDUE_ADDRESS_WARNING(
            Area.ADDRESS_DELAY,
            PAYMENTS,
            "a new payout address is not paid, because the warning about it has not reached the customer",
            Operation.ACCOUNT_APPROVE),

    OVERDUE_APPROVAL(
            Area.APPROVAL,
            PAYMENTS,
            "due balances have been waiting for approval for several payout intervals",
            Operation.PAYOUT_APPROVE),

    PAYMENTS_PAUSED(Area.PAUSE, PAYMENTS, "payments are held by the operator", Operation.PAYOUT_RELEASE),

    LEDGER_DIVERGED(
            Area.HOLDS,
            COMPONENTS_PAYMENTS,
            "the ledger differs from the journal",
            Operation.PAYOUT_RELEASE,
            Operation.LEDGER_VERIFY),
    PAYMENTS_HELD_BY_POOL(
            Area.HOLDS,
            PAYMENTS,
            "the pool has stopped its payouts, because they could pay too much",
            Operation.LEDGER_RECONCILE,
            Operation.PAYOUT_RELEASE),
    MANUAL_PAYMENT_OVERBOOKED(
            Area.HOLDS,
            PAYMENTS,
            "a manual payment was booked for more than it paid on the chain",
            Operation.PAYOUT_BOOK,
            Operation.PAYOUT_IGNORE),
    PAYMENT_INPUT_REORGANISED(
            Area.HOLDS, PAYMENTS, "a reorganisation removed an input of a payment", Operation.PAYOUT_CANCEL),
    PAYMENT_INPUT_SPENT(
            Area.HOLDS,
            PAYMENTS,
            "an input of a payment was spent elsewhere",
            Operation.LEDGER_RECONCILE,
            Operation.PAYOUT_BOOK,
            Operation.PAYOUT_CANCEL),
    PAYMENT_FROM_OTHER_WALLET(Area.HOLDS, PAYMENTS, "a pending payment was made from another wallet"),
    WALLET_LACKS_PAYMENTS(Area.HOLDS, PAYMENTS, "the wallet is missing payments that the journal has"),
    WALLET_ON_OTHER_BRANCH(Area.HOLDS, PAYMENTS, "the wallet is on another branch of the chain than the pool's nodes"),
    PAYMENTS_HELD_FOR_LOST_RECEIPTS(
            Area.HOLDS,
            PAYMENTS,
            "payments from upstream pools left the chain after they were booked",
            Operation.PAYOUT_IGNORE),

    PAYMENTS_UNBOOKED(
            Area.UNBOOKED,
            PAYMENTS,
            "the wallet has sent transactions that may be payments and are not in the journal",
            Operation.LEDGER_RECONCILE,
            Operation.PAYOUT_BOOK,
            Operation.PAYOUT_IGNORE),
    PAYMENT_PAYEES_UNKNOWN(
            Area.UNBOOKED,
            PAYMENTS,
            "the wallet has sent a transaction that is not in the journal, and has no record of its payees",
            Operation.LEDGER_RECONCILE,
            Operation.PAYOUT_IGNORE,
            Operation.PAYOUT_PAID),

    MANUAL_PAYMENT_INTERRUPTED(
            Area.MANUAL_PAYMENTS, PAYMENTS, "the booking of a manual payment was interrupted", Operation.PAYOUT_PAID),

    PAYMENT_STUCK(Area.FEES, PAYMENTS, "a payment is stuck in the mempool, and its fee cannot be bumped"),
    PAYMENT_UNCONFIRMED(Area.FEES, PAYMENTS, "a payment is not confirming", Operation.PAYOUT_RAISE),

    PAYMENT_FEE_TOO_HIGH(Area.FEE_LIMITS, PAYMENTS, "the transaction fee is above the configured limit"),

    CANCELLED_PAYMENT_MAY_CONFIRM(
            Area.CANCELLATION, PAYMENTS, "a cancelled payment could still confirm, and its input cannot be spent yet"),
    PAYMENT_ABANDONED(
            Area.CANCELLATION,
            PAYMENTS,
            "a payment was abandoned in the wallet",
            Operation.LEDGER_RECONCILE,
            Operation.PAYOUT_BOOK,
            Operation.PAYOUT_CANCEL,
            Operation.PAYOUT_RAISE),

    PAYEE_REJECTED(
            Area.WALLET,
            PAYMENTS,
            "the node rejects every payment to some miners",
            Operation.PAYOUT_PAID,
            Operation.PAYOUT_PLAN),
    PAYMENTS_UNTRACKED(Area.WALLET, PAYMENTS, "pending payments are not being tracked", Operation.PAYOUT_RUN),
    PAYMENT_FILE_UNWRITABLE(Area.WALLET, PAYMENTS, "a file that payments need cannot be written"),
    WALLET_BEHIND(Area.WALLET, PAYMENTS, "the wallet has not caught up with the chain tip"),
    WALLET_BUSY(Area.WALLET, PAYMENTS, "payouts are waiting for the wallet"),
    WALLET_CANNOT_SIGN(Area.WALLET, PAYMENTS, "the wallet cannot sign payments"),
    WALLET_CHAIN_UNVERIFIED(Area.WALLET, PAYMENTS, "no node is available to verify the wallet's chain"),
    WALLET_HISTORY_SLOW(Area.WALLET, PAYMENTS, "the wallet is slow to list its history"),
    WALLET_INSUFFICIENT_FUNDS(Area.WALLET, PAYMENTS, "the wallet has insufficient funds to pay all miners"),
    WALLET_LOCKED(Area.WALLET, PAYMENTS, "the wallet is locked"),
    WALLET_REJECTS_PAYMENT(Area.WALLET, PAYMENTS, "the wallet rejects the payment"),
    WALLET_UNREACHABLE(Area.WALLET, PAYMENTS, "the wallet is unreachable", "The wallet, or its signer, is unreachable"),

    REWARD_UNDIVIDED(Area.SIGNER, PAYMENTS, "a reward cannot be divided at the signer, so it is not protected yet"),
    SIGNER_REFUSES(
            Area.SIGNER, PAYMENTS, "the signer refuses some payments", Operation.SIGNER_ALLOW, Operation.SIGNER_MOVE),

    SIGNER_ADDRESS_CHANGED(
            Area.ALLOWANCES,
            PAYMENTS,
            "an account's allowance at the signer has not followed its change of address",
            Operation.SIGNER_MOVE),

    FUNDS_OUTFLOW_UNBOOKED(
            Area.OUTFLOWS,
            COMPONENTS_PAYMENTS,
            "coins have left the wallet without a booking",
            Operation.LEDGER_WITHDRAW),
    FUNDS_SHORTFALL(Area.FUNDS, COMPONENTS_PAYMENTS, "the wallet does not cover the miners' balances and the reserve"),
    FUNDS_UNSPENDABLE(
            Area.FUNDS,
            COMPONENTS_PAYMENTS,
            "the wallet has the coins that the ledger expects, but the pool cannot spend them",
            Operation.LEDGER_WITHDRAW),
    FUNDS_UNVERIFIED(
            Area.FUNDS, COMPONENTS_PAYMENTS, "the wallet has not been compared with the ledger for several minutes"),

    FUNDS_ADDRESS_FOREIGN(
            Area.MISSING_REWARDS,
            COMPONENTS_PAYMENTS,
            "block rewards go to an address outside the wallet that pays the miners",
            "Block rewards go to an address outside the wallet, and `payments.externalAddress` is not set"),
    FUNDS_REWARDS_MISSING(
            Area.MISSING_REWARDS,
            COMPONENTS_PAYMENTS,
            "miners are credited with rewards that the wallet has not received",
            "Miners are credited with immature rewards that the wallet has not received"),

    FUNDS_REWARDS_UNASSIGNED(
            Area.UNKNOWN_REWARDS,
            COMPONENTS_PAYMENTS,
            "rewards of blocks that the ledger lacks have not reached the miners",
            Operation.LEDGER_RECONCILE,
            Operation.LEDGER_SHARE,
            Operation.LEDGER_REWARDS),
    FUNDS_REWARDS_UNBOOKED(
            Area.UNKNOWN_REWARDS,
            COMPONENTS_PAYMENTS,
            "the wallet has rewards of blocks that the ledger lacks",
            "The wallet has rewards of blocks that the ledger lacks, and they cannot be booked yet",
            Operation.LEDGER_RECONCILE),

    PAYMENT_JOURNAL_FAILING(Area.JOURNAL, PAYMENTS, "payments cannot be written to the journal"),
    LEDGER_NOT_PERSISTENT(
            Area.JOURNAL,
            COMPONENTS_PAYMENTS,
            "the ledger is lost when the pool stops",
            "The journal is in memory, so balances and customer accounts are lost when the pool stops"),
    DISK_NEARLY_FULL(Area.JOURNAL, COMPONENTS, "the disk is nearly full"),
    DISK_SPACE_UNKNOWN(Area.JOURNAL, COMPONENTS, "the free disk space cannot be determined"),
    JOURNAL_STALLED(Area.JOURNAL, COMPONENTS, "journal disk writes are stalled"),
    JOURNAL_UNWRITABLE(Area.JOURNAL, COMPONENTS, "the journal cannot write shares to disk"),

    GUARD_STORE_UNWRITABLE(Area.FILES, COMPONENTS, "bans cannot be saved"),
    KEY_FILE_LOST(Area.FILES, COMPONENTS, "a key file in the data directory was lost"),
    SESSION_STORE_FULL(Area.FILES, COMPONENTS, "the session store is full", Operation.GUARD_BAN),
    SESSION_STORE_UNWRITABLE(Area.FILES, COMPONENTS, "worker difficulties cannot be saved to the session store"),
    SNAPSHOTS_FAILING(Area.FILES, COMPONENTS, "ledger snapshots are failing"),

    STORE_CATCHING_UP(Area.STORE, COMPONENTS, "the query store is catching up with the journal"),
    STORE_FAILING(Area.STORE, COMPONENTS, "the query store cannot be updated from the journal"),

    PAYMENTS_AWAIT_BACKUP(Area.BACKUP, PAYMENTS, "payments are waiting for the continuous backup"),
    BACKUP_BEHIND(Area.BACKUP, COMPONENTS, "the continuous backup is behind, and payouts wait for it"),
    BACKUP_CLEANUP_FAILING(
            Area.BACKUP, COMPONENTS, "the continuous backup cannot delete its old objects, so it keeps growing"),
    BACKUP_INCOMPLETE(
            Area.BACKUP,
            COMPONENTS,
            "the continuous backup lacks objects that a restore needs, and payouts wait for it"),
    BACKUP_NOT_CONFIGURED(
            Area.BACKUP,
            COMPONENTS,
            "the ledger has no continuous backup",
            "The ledger of a mainnet pool has no continuous backup"),
    BACKUP_ON_SAME_DEVICE(
            Area.BACKUP,
            COMPONENTS,
            "one disk failure would destroy both the ledger and its backup",
            "One disk failure would destroy both the ledger of a mainnet pool and its backup"),
    BACKUP_UNVERIFIED(Area.BACKUP, COMPONENTS, "the pool could not restore its ledger from the continuous backup"),

    RESTORE_BLOCKS_UNCHECKED(
            Area.LAST_BLOCKS,
            COMPONENTS_BLOCKS_PAYMENTS,
            "the chain cannot be searched for the blocks that the restored backup lacks"),
    RESTORE_BLOCK_UNCREDITED(
            Area.LAST_BLOCKS,
            COMPONENTS_BLOCKS_PAYMENTS,
            "a block that was found after the last upload of the backup is not credited",
            Operation.LEDGER_CORRECT,
            Operation.LEDGER_DEPOSIT),

    RESTORE_COINBASES_ESTIMATED(
            Area.OLD_COPIES,
            COMPONENTS_PAYMENTS,
            "coinbases that the backup lacks may have been deducted from balances that they did not pay",
            Operation.LEDGER_CORRECT),
    RESTORE_COINBASES_UNVERIFIED(
            Area.OLD_COPIES,
            COMPONENTS_PAYMENTS,
            "the blocks since the restored backup cannot be checked for payments to miners",
            Operation.PAYOUT_PAID),
    RESTORE_OPEN(
            Area.OLD_COPIES,
            COMPONENTS_PAYMENTS,
            "the ledger was restored from an old copy, and the restore is not closed",
            Operation.LEDGER_CLOSE_RESTORE,
            Operation.LEDGER_RECONCILE),
    TRANSFERS_SUSPENDED(
            Area.OLD_COPIES,
            COMPONENTS_PAYMENTS,
            "payouts to named accounts are suspended after a restore",
            Operation.ACCOUNT_RESUME),

    CREDITS_DOUBLED(
            Area.OFFSETS,
            COMPONENTS_PAYMENTS,
            "a cancellation refunded offset credits to accounts that have also had an additional credit",
            Operation.LEDGER_CORRECT,
            Operation.ACCOUNT_SET),
    CREDITS_OFFSET(
            Area.OFFSETS,
            COMPONENTS_PAYMENTS,
            "credits to named accounts were not paid, because their addresses were overpaid before a restore",
            Operation.LEDGER_CORRECT),
    CREDITS_REDUCED(
            Area.OFFSETS,
            COMPONENTS_PAYMENTS,
            "credits to unpaid miners are reduced, because the wallet had paid that money to other miners before a restore",
            Operation.LEDGER_CORRECT,
            Operation.LEDGER_DEPOSIT),

    CREDIT_CAPPED(Area.UPSTREAM_DIFFICULTY, COMPONENTS, "shares for an upstream are credited below their difficulty"),
    UPSTREAM_DIFFICULTY_TOO_LOW(
            Area.UPSTREAM_DIFFICULTY,
            COMPONENTS,
            "an upstream's difficulty is below a miner's minimum, so work goes unpaid"),

    UPSTREAM_EXTRANONCE_SMALL(Area.EXTRANONCE, COMPONENTS, "an upstream grants too small an extranonce2"),
    UPSTREAM_EXTRANONCE_UNUSABLE(
            Area.EXTRANONCE,
            COMPONENTS,
            "an upstream grants fewer than 4 bytes of extranonce2, which cannot be divided among miners"),

    UPSTREAMS_ALL_DOWN(Area.UPSTREAMS, COMPONENTS, "no work source is usable"),
    UPSTREAM_BEHIND(Area.UPSTREAMS, COMPONENTS, "an upstream is at a lower block height than another source"),
    UPSTREAM_CERTIFICATE_UNTRUSTED(Area.UPSTREAMS, COMPONENTS, "an upstream's TLS certificate is not trusted"),
    UPSTREAM_COINBASE_TOO_LARGE(
            Area.UPSTREAMS, COMPONENTS, "the upstream's coinbase is larger than most miner firmware supports"),
    UPSTREAM_COINBASE_UNEXPECTED(
            Area.UPSTREAMS, COMPONENTS, "an upstream's coinbase does not pay the expected address"),
    UPSTREAM_DISCONNECTED(Area.UPSTREAMS, COMPONENTS, "an upstream is not connected, or has sent no job yet"),
    UPSTREAM_DOWN(
            Area.UPSTREAMS,
            COMPONENTS,
            "a work source is down",
            "A work source is down. The component `upstreams` lists each source, with a more specific code"),
    UPSTREAM_HANDSHAKE_FAILING(Area.UPSTREAMS, COMPONENTS, "the Stratum handshake with an upstream fails"),
    UPSTREAM_JOB_INVALID(Area.UPSTREAMS, COMPONENTS, "an upstream's job is invalid"),
    UPSTREAM_LOGIN_REJECTED(Area.UPSTREAMS, COMPONENTS, "an upstream rejects the login"),
    UPSTREAM_NO_NEW_WORK(Area.UPSTREAMS, COMPONENTS, "an upstream has sent no new work for too long"),
    UPSTREAM_NO_VERSION_ROLLING(Area.UPSTREAMS, COMPONENTS, "an upstream does not allow version rolling"),
    UPSTREAM_REDIRECTED(Area.UPSTREAMS, COMPONENTS, "an upstream has redirected the connection"),
    UPSTREAM_REJECTING(Area.UPSTREAMS, COMPONENTS, "an upstream rejects too many shares"),
    UPSTREAM_STALE_TIP(Area.UPSTREAMS, COMPONENTS, "an upstream still mines on a replaced block"),
    UPSTREAM_TLS_FAILING(Area.UPSTREAMS, COMPONENTS, "the TLS handshake with an upstream fails"),
    UPSTREAM_UNRESPONSIVE(Area.UPSTREAMS, COMPONENTS, "an upstream does not respond to shares"),
    UPSTREAM_WRONG_AUTHORITY(Area.UPSTREAMS, COMPONENTS, "an upstream cannot be authenticated by the authority key"),

    UNPAYABLE_UNASSIGNED(
            Area.EARNINGS,
            PAYMENTS,
            "money from upstream pools has not reached the miners' balances",
            Operation.LEDGER_ASSIGN,
            Operation.LEDGER_WRITE_OFF,
            Operation.LEDGER_EARNINGS),
    UNPAYABLE_UPSTREAM_OVERDUE(
            Area.EARNINGS, PAYMENTS, "the payment for work at an upstream is overdue", Operation.LEDGER_EARNINGS),
    EARNINGS_DATED_IN_FUTURE(
            Area.EARNINGS,
            COMPONENTS_PAYMENTS,
            "work for an upstream pool is dated in the future",
            Operation.LEDGER_ASSIGN,
            Operation.LEDGER_WRITE_OFF),
    EARNINGS_OVERDUE(
            Area.EARNINGS,
            COMPONENTS_PAYMENTS,
            "a payment from an upstream pool is overdue",
            Operation.LEDGER_ASSIGN,
            Operation.LEDGER_WRITE_OFF,
            Operation.LEDGER_EARNINGS),
    EARNINGS_UNASSIGNED(
            Area.EARNINGS,
            COMPONENTS_PAYMENTS,
            "payments from upstream pools are unassigned",
            Operation.LEDGER_ASSIGN,
            Operation.LEDGER_RECONCILE,
            Operation.LEDGER_WRITE_OFF,
            Operation.LEDGER_EARNINGS),
    EARNINGS_UNVERIFIED(
            Area.EARNINGS, PAYMENTS, "payments from upstream pools cannot be verified, so they are not shared"),

    BROKER_UNREACHABLE(
            Area.KAFKA,
            COMPONENTS,
            "the broker is unreachable",
            "The broker between the main pool and its regional servers is unreachable"),
    KAFKA_ACCESS_DENIED(Area.KAFKA, COMPONENTS, "the Kafka broker denies access to a topic"),
    KAFKA_AUTHENTICATION_FAILING(Area.KAFKA, COMPONENTS, "authentication with the Kafka broker fails"),
    KAFKA_CLIENT_FAILING(Area.KAFKA, COMPONENTS, "the Kafka client fails"),
    KAFKA_MESSAGE_LIMIT(
            Area.KAFKA,
            COMPONENTS,
            "a Kafka topic's message size limit is too low",
            "A Kafka topic's message size limit is too low." + " Raise `max.message.bytes` of both topics"),
    KAFKA_NOT_STORING(Area.KAFKA, COMPONENTS, "the Kafka broker does not store messages in time"),
    KAFKA_PROPERTIES_INVALID(Area.KAFKA, COMPONENTS, "the Kafka client properties are invalid"),
    KAFKA_TOPIC_MISSING(Area.KAFKA, COMPONENTS, "a Kafka topic is missing and cannot be created"),

    REGION_GAP(
            Area.LOST_SHARES,
            COMPONENTS,
            "the ledger lacks shares that a regional server cannot send again",
            Operation.REGIONS_ACCEPT_LOSS),
    REGION_JOURNAL_REPLACED(
            Area.LOST_SHARES,
            COMPONENTS,
            "a regional server was restored or wiped, and may have lost shares",
            Operation.LEDGER_CORRECT,
            Operation.REGIONS_ACCEPT_LOSS),
    REGION_OTHER_LEDGER(
            Area.LOST_SHARES, COMPONENTS, "a regional server sends shares that it accepted for another ledger"),
    REGION_REPRICED(
            Area.LOST_SHARES,
            COMPONENTS,
            "a regional server's earlier work is credited under a later payout scheme or fee",
            Operation.LEDGER_CORRECT,
            Operation.REGIONS_ACCEPT_LOSS,
            Operation.LEDGER_EXPLAIN),
    REGION_RESTORE_UNREVIEWED(
            Area.LOST_SHARES,
            COMPONENTS,
            "after a restore, regional work may be missing or divided differently than before",
            Operation.REGIONS_ACCEPT_LOSS,
            Operation.LEDGER_EXPLAIN),

    MAIN_POOL_DUPLICATE(
            Area.TWO_MAIN_POOLS,
            COMPONENTS_PAYMENTS,
            "two main pools book this server's shares, and both may pay for them",
            Operation.PAYOUT_PAID,
            Operation.PAYOUT_RELEASE),

    MAIN_POOL_LAGGING(Area.REGIONS, COMPONENTS, "the main pool has not booked this server's recent shares"),
    MAIN_POOL_NO_CONTACT(
            Area.REGIONS,
            COMPONENTS,
            "the main pool has booked nothing for region.maxLag, so the mining ports are closed",
            "The main pool has booked nothing for `region.maxLag`, so the mining ports are closed"),
    MAIN_POOL_REPLIES_REJECTED(
            Area.REGIONS, COMPONENTS, "replies from the main pool are rejected", Operation.REGIONS_KEY),
    MAIN_POOL_SETTINGS_CHANGED(
            Area.REGIONS, COMPONENTS, "the main pool's settings have changed, so the mining ports are closed"),
    REGION_BLOCK_COIN_REMOVED(
            Area.REGIONS,
            COMPONENTS_BLOCKS,
            "a regional server has found a block of a coin that is no longer merge-mined",
            Operation.REGIONS_ACCEPT_LOSS),
    REGION_BLOCK_UNDERPAYS(
            Area.REGIONS,
            COMPONENTS_BLOCKS_PAYMENTS,
            "a regional server's block does not pay the pool",
            Operation.REGIONS_ACCEPT_LOSS),
    REGION_BLOCK_UNVERIFIED(
            Area.REGIONS,
            COMPONENTS_BLOCKS,
            "a regional server's block cannot be verified",
            Operation.REGIONS_ACCEPT_LOSS),
    REGION_BOOKING_FAILING(Area.REGIONS, COMPONENTS, "the shares of regional servers cannot be booked"),
    REGION_CLOCK_DIFFERS(
            Area.REGIONS,
            COMPONENTS,
            "the clocks of a regional server and its main pool differ",
            "The clocks of a regional server and its main pool differ by over a minute"),
    REGION_COIN_MISSING(Area.REGIONS, COMPONENTS, "a regional server does not mine all coins of its main pool"),
    REGION_DUPLICATE_NAME(Area.REGIONS, COMPONENTS, "two regional servers run under one name"),
    REGION_EXPORT_FAILING(Area.REGIONS, COMPONENTS, "the journal cannot be exported"),
    REGION_LAGGING(
            Area.REGIONS,
            COMPONENTS,
            "a regional server's shares reach the ledger late",
            "A regional server's shares reach the ledger over a minute late"),
    REGION_MESSAGES_REJECTED(
            Area.REGIONS, COMPONENTS, "messages from regional servers are rejected", Operation.REGIONS_KEY),
    REGION_ON_OTHER_TIP(
            Area.REGIONS,
            COMPONENTS,
            "a regional server mines on another tip than the main pool",
            "A regional server has mined on another tip than the main pool for over a minute"),
    REGION_STALE_WORK(
            Area.REGIONS, COMPONENTS, "a regional server learns of new blocks late, so part of its work cannot win"),
    REGION_UNHEALTHY(Area.REGIONS, COMPONENTS, "a regional server reports a health issue"),

    CLUSTER_CANNOT_COMMIT(Area.CLUSTER, COMPONENTS, "the cluster cannot commit new records"),
    CLUSTER_CANNOT_COPY(
            Area.CLUSTER, COMPONENTS, "a cluster node cannot copy the records that it lacks", Operation.REPLICA_JOIN),
    CLUSTER_DISK_UNWRITABLE(Area.CLUSTER, COMPONENTS, "a cluster node cannot write to its disk"),
    CLUSTER_LEADERSHIP_LOST(Area.CLUSTER, COMPONENTS, "this node is no longer the leader", Operation.REPLICA_STATUS),
    CLUSTER_NODE_BEHIND(Area.CLUSTER, COMPONENTS, "a cluster node is behind the leader"),
    CLUSTER_NODE_CANNOT_LEAD(Area.CLUSTER, COMPONENTS, "a cluster node could not run the pool", Operation.CHECK),
    CLUSTER_NODE_DOWN(Area.CLUSTER, COMPONENTS, "a cluster node does not respond", Operation.REPLICA_REMOVE),
    CLUSTER_NODE_FAILED(Area.CLUSTER, COMPONENTS, "a cluster node has failed and is restarting"),
    CLUSTER_NODE_OUTDATED(Area.CLUSTER, COMPONENTS, "a cluster node runs an older version than the others"),
    CLUSTER_NODE_REMOVED(Area.CLUSTER, COMPONENTS, "a node was removed from the cluster", Operation.REPLICA_JOIN),
    CLUSTER_NO_LEADER(Area.CLUSTER, COMPONENTS, "the cluster has no leader", Operation.REPLICA_TAKE_OVER),
    CLUSTER_RECORDS_LOST(
            Area.CLUSTER,
            COMPONENTS,
            "a node has records that the cluster has lost",
            Operation.REPLICA_FOUND,
            Operation.REPLICA_JOIN),
    CLUSTER_SETTINGS_DIFFER(Area.CLUSTER, COMPONENTS, "cluster nodes differ in settings that affect payouts"),
    CLUSTER_WITNESS_LEADS(Area.CLUSTER, COMPONENTS, "only a witness has the cluster's latest records"),

    PEER_BLOCK_UNSUBMITTED(Area.FEDERATION, COMPONENTS, "no node has received a block that a peer pool has sent"),
    PEER_DISCONNECTED(Area.FEDERATION, COMPONENTS, "a peer pool is not connected"),
    PEER_ON_OTHER_CHAIN(
            Area.FEDERATION,
            COMPONENTS,
            "a peer pool builds on a different chain",
            "A peer pool has built on a different chain for five minutes"),

    STARTUP_CHECKS_FAILED(Area.SETTINGS, COMPONENTS, "the post-startup checks could not run", Operation.CHECK),
    RELOAD_FAILED(Area.SETTINGS, COMPONENTS, "the last reload or upgrade failed, so the pool may not start again"),
    SETTINGS_INVALID(
            Area.SETTINGS,
            COMPONENTS,
            "the settings file, or a file that it names, was changed and fails the checks, so the pool may not start again",
            Operation.CHECK),

    GATEWAY_NOT_LISTENING(Area.GATEWAY, COMPONENTS, "the HTTP gateway is not listening"),
    GATEWAY_NO_REPORTS(Area.GATEWAY, COMPONENTS, "this gateway receives no reports from the pool"),

    NOTIFICATIONS_UNDELIVERED(
            Area.NOTIFICATIONS, COMPONENTS, "a recipient is not accepting notifications", Operation.NOTIFY_TEST),
    NOTIFICATIONS_UNSAVED(Area.NOTIFICATIONS, COMPONENTS, "notifications cannot be collected or saved"),

    ALERTS_UNDELIVERED(
            Area.ALERTS,
            COMPONENTS,
            "a customer's alerts cannot be delivered",
            Operation.NOTIFY_TEST,
            Operation.ACCOUNT_ERASE_CONTACT),
    CONTACTS_UNAVAILABLE(
            Area.ALERTS,
            COMPONENTS,
            "customers' contacts or alerts cannot be read or saved, so they may miss a warning",
            "Customers' contacts or alerts cannot be read or saved, or are missing after a failover or a restore",
            Operation.ACCOUNT_ERASE_CONTACT),

    AUTHENTICATOR_FAILING(
            Area.CALLBACKS, COMPONENTS, "the authenticator cannot check logins, so they are told to try again"),
    AUTHENTICATOR_HUNG(
            Area.CALLBACKS, COMPONENTS, "the authenticator does not respond, so logins are told to try again"),
    AUTHENTICATOR_OVERLOADED(
            Area.CALLBACKS, COMPONENTS, "logins arrive faster than the authenticator checks them", Operation.GUARD_BAN),
    LISTENER_HUNG(
            Area.CALLBACKS, COMPONENTS, "a listener does not return, so later events are delayed and may be dropped"),

    COMPONENT_DEGRADED(
            Area.PLUGINS,
            COMPONENTS,
            "a plug-in or a component of the embedding application is degraded, and names no code"),
    COMPONENT_DOWN(
            Area.PLUGINS,
            COMPONENTS,
            "a plug-in or a component of the embedding application is down, and names no code"),
    PLUGIN_HEALTH_FAILING(Area.PLUGINS, COMPONENTS, "a plug-in fails to report its health");

    private static final Map<String, HealthCode> SPECIFIC = Stream.of(values())
            .filter(code -> code != COMPONENT_DOWN && code != COMPONENT_DEGRADED)
            .collect(Collectors.toUnmodifiableMap(HealthCode::name, code -> code));

    private final Area area;
    private final Topics topics;
    private final String cause;
    private final String meaning;
    private final List<Operation> operations;

    HealthCode(Area area, Topics topics, String cause, Operation... operations) {
        this(area, topics, cause, Character.toUpperCase(cause.charAt(0)) + cause.substring(1), operations);
    }

    HealthCode(Area area, Topics topics, String cause, String meaning, Operation... operations) {
        this.area = area;
        this.topics = topics;
        this.cause = cause;
        this.meaning = meaning;
        this.operations = List.of(operations);
    }

    /** Returns the entry of a reported code; empty for a plug-in's own code, for none, and for the two that stand for none. */
    public static Optional<HealthCode> find(String code) {
        return Optional.ofNullable(SPECIFIC.get(code));
    }

    /**
     * Returns a key that is equal for two reports of the same issue. That is the code, unless the catalogue lacks it: a
     * plug-in may have no code, or one for several causes.
     */
    public static String identity(String code, String cause) {
        boolean isDefault = code.equals(COMPONENT_DOWN.name()) || code.equals(COMPONENT_DEGRADED.name());
        return SPECIFIC.containsKey(code) ? code : (isDefault ? "" : code) + ": " + cause;
    }

    public Area area() {
        return area;
    }

    /** Returns the values of {@code notify[].only} that receive this issue and its end. */
    public List<String> topics() {
        return topics.names();
    }

    /** Returns the cause as health reports it: a fixed text that is safe to show publicly. */
    public String cause() {
        return cause;
    }

    /** Returns the manual's description, which is the cause unless the entry has a more exact one. */
    public String meaning() {
        return meaning;
    }

    /** Returns every operation that one of its remedies may ask for. The console chooses its buttons by them. */
    public List<Operation> operations() {
        return operations;
    }
}
