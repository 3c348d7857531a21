package io.otedama.health;

/** The subject of some health codes: the background that explains them, and where the manual treats it. */
public enum Area {
    NODES(
            "Nodes and work",
            "docs/reference/nodes.md#what-the-pool-does-when-a-node-fails",
            "The pool builds its miners' jobs from the block templates of a node (coin daemon). If that"
                    + " node fails, it uses the next one in `nodes`. Without any valid job for `workTimeout`, it"
                    + " closes its Stratum ports, so that miners move to their backup pool."),
    CHAIN_SPLITS(
            "Chain splits and old nodes",
            "docs/reference/nodes.md#chain-splits",
            "A node that lacks the network's current rules can follow another chain than everybody else."
                    + " Blocks that are mined on that chain earn nothing."),
    CLOCK(
            "Clocks",
            "docs/reference/health.md#components",
            "Blocks, payout schedules and delays depend on the time. Health reports a difference of more"
                    + " than 30 seconds between the clocks of the pool and its node."),
    CHAINS(
            "Chain definitions",
            "docs/reference/chains.md#another-coin",
            "A chain definition gives the pool a coin's address formats and rules. It also lists the"
                    + " daemon versions that those rules need, so the pool asks for a newer definition after six months."),
    TEMPLATE_PROVIDER(
            "Template Provider",
            "docs/reference/template-provider.md",
            "With `templateProvider`, block templates arrive over Stratum V2, and the nodes supply them"
                    + " only while it fails."),
    MERGED(
            "Merged mining",
            "docs/guides/merged-mining.md#the-daemon",
            "Each merge-mined coin gets its work from its own daemon. While that fails, the pool earns"
                    + " nothing in that coin, but continues to mine the primary one."),
    MONERO(
            "Monero",
            "docs/reference/monero.md#limits",
            "A hard fork can change Monero's block format or its proof of work, both of which the pool must"
                    + " know."),
    FIRMWARE(
            "Miner firmware",
            "docs/reference/firmware.md",
            "Firmware limits the size of the coinbase transaction in a job. The pool infers each miner's"
                    + " limit from its user agent."),
    MEMORY(
            "Memory",
            "docs/guides/memory.md#memory",
            "Everything that clients cause shares one memory budget, which follows from the heap. The `size` setting"
                    + " selects the JVM's options and the size of the pool's buffers; `small` is meant for up to about 100 miners."),
    LOAD(
            "Too many shares",
            "docs/reference/miners.md#when-the-pool-is-overloaded",
            "The pool verifies and records every share. At a higher difficulty, miners send fewer shares"
                    + " and earn the same on average."),
    FLOORS(
            "Hardware floors",
            "docs/reference/miners.md#hardware-floors",
            "Some devices never submit a share below a built-in difficulty. If their assigned difficulty is"
                    + " lower, they are credited with less work than they do."),
    PORTS(
            "Stratum ports",
            "docs/guides/ports.md",
            "While no Stratum port accepts connections, the readiness probe fails, and miners that try to"
                    + " connect use their backup pool."),
    TLS(
            "TLS certificates",
            "docs/guides/tls.md#renew-the-certificate",
            "The certificate under `tls` serves Stratum, and HTTPS with `httpTls`. Browsers, and miners that verify"
                    + " it, cannot connect once it has expired."),
    LOGINS(
            "Logins",
            "docs/concepts/accounts.md#logins",
            "`accounts.logins` decides whether miners log in with an address, with the name of an account,"
                    + " or with either."),
    BLOCKS(
            "Found blocks",
            "docs/runbooks/alerts.md#blocks",
            "The pool submits a found block to its nodes, saves it under `blocks` in the data directory,"
                    + " records it in the journal, and follows it until it matures. A failure in one of these steps"
                    + " can cost the reward, or keep it from the miners."),
    TRIALS(
            "Trial blocks",
            "docs/concepts/trial-blocks.md#when-a-trial-fails",
            "The pool regularly assembles a share as if it were a block, and asks its nodes to validate it."
                    + " That reveals a mistake before it costs a real block. A failed trial never stops mining."),
    LOST_BLOCKS(
            "Lost blocks",
            "docs/runbooks/payments.md#a-lost-block",
            "A deep reorganisation can remove a block after its credits have become payable. The reward is"
                    + " then gone, and you decide whether the miners or the pool bear the loss."),
    OUTCOMES(
            "Outcome checks",
            "docs/reference/health.md#outcome-checks",
            "Once a minute the pool checks whether miners work on the current block and are credited for"
                    + " it. These checks see the effect, so another issue often names the cause. Resolve that one"
                    + " first."),
    SCHEMES(
            "A removed payout scheme",
            "docs/guides/fees.md#change-the-payout-scheme",
            "Without `payout`, every reward goes to the pool's address. The pool reports that if it had a"
                    + " scheme before, because the key may have been lost by mistake. It also reports the"
                    + " debts that a replaced plug-in has left unpaid."),
    RESERVE(
            "The reserve",
            "docs/concepts/payouts.md#sizing-the-pps-reserve",
            "`pps` and `fpps` pay for each share from a reserve, which found blocks refill. While it is"
                    + " exhausted, the pool rejects shares, because it could not pay for them."),
    NEW_LEDGER(
            "A new ledger",
            "docs/runbooks/payments.md#all-balances-are-gone",
            "A pool that starts with an empty data directory knows nothing of earlier balances. That"
                    + " happens by mistake if a volume is not mounted, or the pool is started from another directory."),
    UNPAID(
            "Miners that are not paid",
            "docs/runbooks/payments.md#miners-are-not-paid",
            "Each balance must be paid from a wallet, in a coinbase or by hand. Until then it stays in the"
                    + " ledger, and the pool owes it to the miner."),
    PAYEES(
            "Accounts without a usable address",
            "docs/concepts/accounts.md#payouts",
            "The pool can pay an account whose name is an address, and a registered name that has a payout"
                    + " address. Other accounts keep their balances until they get one."),
    ADDRESS_DELAY(
            "The address delay",
            "docs/concepts/accounts.md#the-address-delay",
            "After a change of payout address, an account's payouts wait for `accounts.addressDelay`, so"
                    + " that a change by a thief can be noticed."),
    APPROVAL(
            "Payout approval",
            "docs/guides/approve-payouts.md#approve-each-payout",
            "With `payments.approval: held`, the pool starts no new payment until you approve it."),
    PAUSE(
            "Paused payouts",
            "docs/guides/approve-payouts.md#pause-payouts",
            "Your pause lasts until you end it, also across restarts. Miners continue to earn, and pending"
                    + " payments are still tracked."),
    HOLDS(
            "Payouts that the pool has stopped",
            "docs/runbooks/payments.md#payouts-are-on-hold",
            "A payment cannot be taken back, so the pool puts payouts on hold when its balances may be"
                    + " wrong. Mining continues."),
    UNBOOKED(
            "Transactions that the ledger lacks",
            "docs/runbooks/payments.md#an-unknown-transaction",
            "If the wallet has paid a miner and the ledger does not know it, the pool would pay that"
                    + " balance again. New payments therefore wait until you say what the transaction was. Find that"
                    + " out before you book anything, because a theft can look the same."),
    OUTFLOWS(
            "Coins that left the wallet",
            "docs/runbooks/payments.md#an-unknown-transaction",
            "The pool cannot tell your own withdrawal from a theft, so it reports both until you book the transaction."),
    MANUAL_PAYMENTS(
            "Manual payments",
            "docs/guides/manual-payments.md",
            "When you pay miners yourself, the ledger deducts the amounts that you record. Those must match"
                    + " the transaction."),
    FEES(
            "Stuck payments",
            "docs/runbooks/payments.md#a-payment-is-stuck",
            "If a payment does not confirm, the pool bumps its fee (RBF), by at most `payments.maxBumpFee` in total."
                    + " Only one version of the payment can confirm."),
    FEE_LIMITS(
            "Fee limits",
            "docs/concepts/payments.md#transaction-fees",
            "A payment waits while its transaction fee would exceed your limits. The balances are kept"
                    + " meanwhile."),
    CANCELLATION(
            "Payments that cannot confirm",
            "docs/runbooks/payments.md#cancel-a-payment",
            "The amounts of a pending payment are not paid again until you cancel it, which returns them to"
                    + " the miners' balances."),
    WALLET(
            "Wallet and payments",
            "docs/concepts/payments.md#wallet-requirements",
            "To pay, the pool needs a writable journal, and a wallet that is synchronised, has the funds"
                    + " and can sign. While one of these is missing, payouts wait and the balances are kept."),
    SIGNER(
            "Signer",
            "docs/runbooks/signer.md#a-payment-is-refused",
            "A signer keeps the wallet on a second host. It records how each reward is divided, and limits"
                    + " its payments accordingly, so that an intruder on the pool's host cannot empty the wallet."),
    ALLOWANCES(
            "Allowances at the signer",
            "docs/runbooks/signer.md#a-customer-has-changed-their-address",
            "The signer keeps an allowance for each address. It does not trust the pool's word that a"
                    + " customer has a new address, because an intruder would claim the same."),
    FUNDS(
            "The ledger and the wallet",
            "docs/runbooks/payments.md#a-shortfall",
            "The pool regularly compares the wallet's funds with what the ledger owes. A difference can be"
                    + " a withdrawal that you have not recorded, coins in cold storage, or a theft."),
    MISSING_REWARDS(
            "Rewards that the wallet lacks",
            "docs/guides/treasury.md#mine-to-another-wallet",
            "Rewards go to `address`, but miners are paid from `wallet`. If that address is not the"
                    + " wallet's, the wallet runs out of funds."),
    UNKNOWN_REWARDS(
            "Rewards that the ledger lacks",
            "docs/runbooks/payments.md#an-unknown-reward",
            "The wallet can have the reward of a block that the ledger does not know, for example after a"
                    + " restore. No miner is credited with it until you decide how to divide it."),
    JOURNAL(
            "The journal and its disk",
            "docs/concepts/storage.md#the-journal",
            "The journal records every share, block and payment, and all balances are computed from it. A"
                    + " share that cannot be written is rejected."),
    FILES(
            "Other files of the data directory",
            "docs/reference/data-directory.md",
            "Besides the journal, the data directory has the pool's keys, its bans, the workers'"
                    + " difficulties, and snapshots of the ledger that shorten a start."),
    STORE(
            "The query store",
            "docs/reference/query-store.md",
            "The query store is a database copy of the journal, which the dashboard and the API read. It"
                    + " can be rebuilt only while the journal is complete, so do not delete it if you use `journal.days`."),
    BACKUP(
            "The continuous backup",
            "docs/guides/backup.md",
            "The continuous backup copies the journal to another disk or to S3 within seconds. Payments"
                    + " wait for it, so that a restored pool knows every payment that was sent. Mining does not wait."),
    LAST_BLOCKS(
            "Blocks after the last upload",
            "docs/runbooks/restore.md#restore-the-continuous-backup",
            "A restored continuous backup can lack the pool's last seconds, so the pool searches the chain"
                    + " for blocks that it found in that time."),
    OLD_COPIES(
            "A restored old copy",
            "docs/appendix/old-copies.md#restore-an-old-copy",
            "An old copy lacks the shares, payments and account changes since it was made. Its balances may"
                    + " already have been paid, so they must be reconciled with the wallet and the chain."),
    OFFSETS(
            "Offset credits",
            "docs/appendix/old-copies.md#offsets",
            "In the deprecated restore procedure, lost payments can exceed the restored balances. The pool"
                    + " deducts that excess from credits that you book afterwards, so that they are not paid twice."),
    UPSTREAM_DIFFICULTY(
            "An upstream's difficulty",
            "docs/reference/upstreams.md#the-upstreams-difficulty",
            "An upstream pool pays for a share at its own difficulty. If a miner's minimum is higher, the"
                    + " rest of that miner's work earns nothing."),
    EXTRANONCE(
            "An upstream's extranonce",
            "docs/reference/upstreams.md#extranonce",
            "The pool divides an upstream's extranonce2 among its miners, so that no two of them do the"
                    + " same work."),
    UPSTREAMS(
            "Upstream pools",
            "docs/reference/upstreams.md#when-a-source-is-down",
            "With `upstreams`, miners work on the jobs of other pools. The healthy sources with the lowest"
                    + " `priority` number get the hashrate, so another source takes over from one that fails."),
    EARNINGS(
            "Upstream earnings",
            "docs/runbooks/upstream-payments.md",
            "The pool matches each payment from an upstream pool to the work that earned it, and then"
                    + " credits those miners. A payment that matches no work waits in `pool:unassigned`."),
    KAFKA(
            "Kafka",
            "docs/guides/kafka.md",
            "Regional servers send their shares to the main pool through a Kafka broker. While that fails,"
                    + " each server keeps its shares in its own journal, and sends them later."),
    LOST_SHARES(
            "Lost regional shares",
            "docs/runbooks/regions.md#accept-a-loss",
            "The main pool books each server's shares in order. If some are missing, or cannot be credited"
                    + " as they were earned, it asks you to decide."),
    TWO_MAIN_POOLS(
            "Two main pools",
            "docs/runbooks/regions.md#two-main-pools",
            "A copy of the main pool that reaches the same broker books the same shares, and would pay for them again."),
    REGIONS(
            "Regional servers",
            "docs/runbooks/regions.md#outages",
            "A regional server mines on its own nodes, but only the main pool keeps a ledger and pays."
                    + " Miners are credited once the main pool has booked their shares."),
    CLUSTER(
            "High availability",
            "docs/runbooks/cluster.md#failures-and-recovery",
            "The leader of a cluster runs the pool, and replicates the journal to the other cluster nodes."
                    + " It accepts shares only while a majority of the voting nodes can store them."),
    FEDERATION(
            "Federation",
            "docs/guides/federation.md#monitoring",
            "Peer pools relay each other's blocks and compare their chain tips. Each mines and pays"
                    + " independently of the others."),
    SETTINGS(
            "Settings and reloads",
            "docs/guides/restart.md#if-a-reload-fails",
            "A running pool keeps the settings with which it started. It reports a mistake early, so that"
                    + " you can correct it before the next start."),
    GATEWAY(
            "The HTTP server",
            "docs/reference/http-server.md",
            "The gateway serves the dashboard and the API. One that runs on a separate host reads the"
                    + " pool's state from PostgreSQL."),
    NOTIFICATIONS(
            "Notifications",
            "docs/guides/notifications.md",
            "Undelivered notifications are saved in the data directory and retried. Until they arrive, you"
                    + " may not learn of other issues."),
    ALERTS(
            "Customers' alerts",
            "docs/guides/self-service.md#alerts",
            "Customers can get their own alerts by e-mail or Telegram, including the warning that their"
                    + " payout address has changed."),
    CALLBACKS(
            "Authenticators and listeners",
            "docs/reference/embedding.md#threads",
            "The pool calls the code of a plug-in or an embedding application to check logins and to"
                    + " deliver events."),
    PLUGINS(
            "Plug-ins",
            "docs/library/plug-ins.md",
            "A plug-in or an embedding application can report its own health, with its own cause and remedy.");

    private final String heading;
    private final String manual;
    private final String background;

    Area(String heading, String manual, String background) {
        this.heading = heading;
        this.manual = manual;
        this.background = background;
    }

    public String heading() {
        return heading;
    }

    /** Returns the path of a page or a section, from the root of the repository. */
    public String manual() {
        return manual;
    }

    /** Returns what an operator needs to know to understand the area's issues. Backticks mark code. */
    public String background() {
        return background;
    }
}
