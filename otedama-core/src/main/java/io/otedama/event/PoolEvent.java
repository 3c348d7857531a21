package io.otedama.event;

import io.otedama.PoolState;
import io.otedama.chain.Hash256;
import io.otedama.security.detect.AlarmKind;
import io.otedama.spi.BlockRecord;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * An event that a pool publishes to its {@link PoolListener}s, such as a new job, a found block or a ban. Immutable.
 */
public sealed interface PoolEvent {
    /** Returns when the event occurred, in epoch milliseconds. */
    long epochMillis();

    /**
     * A new job was sent to miners.
     *
     * @param epochMillis when the event occurred, in epoch milliseconds
     * @param jobId the id under which miners receive the job
     * @param height the height of the block to be mined
     * @param newBlock true if the job builds on a new chain tip
     */
    record JobIssued(long epochMillis, String jobId, int height, boolean newBlock) implements PoolEvent {}

    /**
     * A share met the network target, and its block is being submitted.
     *
     * @param epochMillis when the event occurred, in epoch milliseconds
     * @param height the block's height
     * @param hash the block's hash
     * @param worker the worker that found it
     * @param coinbaseValue subsidy plus fees, in base units
     * @param account the account of that worker; empty if it is unknown
     */
    record BlockFound(long epochMillis, int height, Hash256 hash, String worker, long coinbaseValue, String account)
            implements PoolEvent {
        /** Fills in the account that a report from an older pool lacks. */
        public BlockFound {
            account = Objects.requireNonNullElse(account, "");
        }

        /** Creates the event without an account. */
        public BlockFound(long epochMillis, int height, Hash256 hash, String worker, long coinbaseValue) {
            this(epochMillis, height, hash, worker, coinbaseValue, "");
        }
    }

    /**
     * All nodes have responded to the submission of a block. If one of them is down, this event waits the ten minutes
     * after which the pool gives up on that node.
     *
     * @param epochMillis when the event occurred, in epoch milliseconds
     * @param height the block's height
     * @param hash the block's hash
     * @param accepted true if at least one node has the block
     * @param answers each node's response, one line per node
     */
    record BlockSubmitted(long epochMillis, int height, Hash256 hash, boolean accepted, List<String> answers)
            implements PoolEvent {}

    /**
     * One of the pool's blocks entered the best chain, matured or was orphaned.
     *
     * @param epochMillis when the event occurred, in epoch milliseconds
     * @param height the block's height
     * @param hash the block's hash
     * @param status its new status
     */
    record BlockStatusChanged(long epochMillis, int height, Hash256 hash, Status status) implements PoolEvent {}

    /**
     * A block of a merge-mined chain was found or changed its status.
     *
     * @param epochMillis when the event occurred, in epoch milliseconds
     * @param chain the chain's name
     * @param height the block's height
     * @param hash the block's hash
     * @param status {@code FOUND}, {@code IN_CHAIN}, {@code MATURE} or {@code ORPHANED}
     * @param coinbaseValue base units of that chain
     */
    record MergedBlock(long epochMillis, String chain, int height, Hash256 hash, String status, long coinbaseValue)
            implements PoolEvent {
        /** Returns {@link #status()} as an enum constant. */
        public BlockRecord.Status blockStatus() {
            return BlockRecord.Status.valueOf(status);
        }
    }

    /**
     * The pool switched to another source of work (its own node or an upstream pool) after a failover or failback.
     * Routine switches that divide mining time among sources by weight are not reported.
     *
     * @param epochMillis when the event occurred, in epoch milliseconds
     * @param source the upstream's name, or {@code own}
     */
    record SourceChanged(long epochMillis, String source) implements PoolEvent {}

    /**
     * A share solved a block on an upstream pool's job and was forwarded. The block pays that pool, and does not enter
     * the ledger.
     *
     * @param epochMillis when the event occurred, in epoch milliseconds
     * @param source the upstream's name
     * @param height the height in the upstream's coinbase, or 0
     * @param hash the block's hash
     */
    record UpstreamBlock(long epochMillis, String source, int height, Hash256 hash) implements PoolEvent {}

    /**
     * The pool entered a new lifecycle state.
     *
     * @param epochMillis when the event occurred, in epoch milliseconds
     * @param state the name of the new {@code PoolState}
     */
    record StateChanged(long epochMillis, String state) implements PoolEvent {
        /** Returns {@link #state()} as an enum constant. */
        public PoolState poolState() {
            return PoolState.valueOf(state);
        }
    }

    /**
     * An IP address, a network or a worker was temporarily banned.
     *
     * @param epochMillis when the event occurred, in epoch milliseconds
     * @param network an address or a network; for a single worker at an address, {@code ADDRESS WORKER}
     * @param untilMillis when the ban expires, in epoch milliseconds
     * @param reason why it was banned, as text for the operator
     */
    record Banned(long epochMillis, String network, long untilMillis, String reason) implements PoolEvent {}

    /**
     * The operator lifted a ban.
     *
     * @param epochMillis when the event occurred, in epoch milliseconds
     * @param network the subject, as given in {@link Banned}
     */
    record BanLifted(long epochMillis, String network) implements PoolEvent {}

    /**
     * Attack detection flagged a worker, an account or an IP address as suspicious. An alarm bans nobody.
     *
     * @param epochMillis when the event occurred, in epoch milliseconds
     * @param kind such as {@code BLOCK_WITHHOLDING}
     * @param subject user name, account or address
     * @param detail the evidence, as human-readable text
     */
    record Alarm(long epochMillis, String kind, String subject, String detail) implements PoolEvent {
        /** Returns {@link #kind()} as an enum constant. */
        public AlarmKind alarmKind() {
            return AlarmKind.valueOf(kind);
        }
    }

    /** A login or disconnect. With Stratum V2, each channel is a login. */
    sealed interface MinerEvent extends PoolEvent {
        /** Returns the miner's IP address; empty if the front end does not know it. */
        String address();
    }

    /**
     * A worker was authorized on a connection. Repeating the login on that connection publishes nothing.
     *
     * @param epochMillis when the event occurred, in epoch milliseconds
     * @param worker the worker's name, without merged-mining addresses
     * @param account the account that its shares are credited to
     * @param address the miner's IP address; empty if it is unknown
     * @param userAgent the miner's firmware as it reported it, shortened and in printable ASCII; may be empty
     */
    record MinerLoggedIn(long epochMillis, String worker, String account, String address, String userAgent)
            implements MinerEvent {}

    /**
     * A login was rejected.
     *
     * @param epochMillis when the event occurred, in epoch milliseconds
     * @param user the user name, shortened and in printable ASCII
     * @param address the miner's IP address; empty if it is unknown
     * @param reason the reason that the miner was given
     */
    record LoginRejected(long epochMillis, String user, String address, String reason) implements MinerEvent {}

    /**
     * The connection of a worker closed. There is one for each {@link MinerLoggedIn}.
     *
     * @param epochMillis when the event occurred, in epoch milliseconds
     * @param worker the worker's name, without merged-mining addresses
     * @param account the account's name or address
     * @param address the miner's IP address; empty if it is unknown
     */
    record MinerDisconnected(long epochMillis, String worker, String account, String address) implements MinerEvent {}

    /** An event that the holder of one account may want to be notified of. */
    sealed interface AccountEvent extends PoolEvent {
        /** Returns the account's name or address. */
        String account();
    }

    /** A worker went offline or came back. Unlike a {@link MinerEvent}, it depends on shares and not on connections. */
    sealed interface WorkerEvent extends AccountEvent {
        /** Returns the worker's name, without merged-mining addresses. */
        String worker();
    }

    /**
     * A worker has had no share accepted for {@code accounts.workerSilence}, while the pool was serving miners. A slow
     * worker that stays connected gets longer: until bad luck no longer explains its silence.
     *
     * @param epochMillis when the event occurred, in epoch milliseconds
     * @param worker the worker's name, without merged-mining addresses
     * @param account the account's name or address
     * @param lastShareMillis the time of its last accepted share, in epoch milliseconds
     */
    record WorkerSilent(long epochMillis, String worker, String account, long lastShareMillis) implements WorkerEvent {}

    /**
     * A worker that was reported by {@link WorkerSilent} has had a share accepted again.
     *
     * @param epochMillis when the event occurred, in epoch milliseconds
     * @param worker the worker's name, without merged-mining addresses
     * @param account the account's name or address
     * @param silentSinceMillis the {@code lastShareMillis} of that event
     */
    record WorkerResumed(long epochMillis, String worker, String account, long silentSinceMillis)
            implements WorkerEvent {}

    /**
     * The payout addresses of a named account were changed for one coin. Tell the customer, who can undo a change by a
     * thief until it takes effect. The first addresses of a new account publish nothing.
     *
     * @param epochMillis when the event occurred, in epoch milliseconds
     * @param account the account's name or address
     * @param ticker the coin's ticker, such as {@code BTC}
     * @param addresses the new addresses; empty if they were removed
     * @param effectiveMillis when payouts resume, in epoch milliseconds; {@code epochMillis} after a return to the
     *     addresses that were last in effect
     */
    record PayoutAddressChanged(
            long epochMillis, String account, String ticker, List<String> addresses, long effectiveMillis)
            implements AccountEvent {
        public PayoutAddressChanged {
            addresses = List.copyOf(addresses);
        }
    }

    /**
     * A step of a payment to miners, published once it is durable in the journal. The usual steps are {@link
     * PaymentCreated}, {@link PaymentBroadcast} and {@link PaymentConfirmed}.
     */
    sealed interface PaymentEvent extends PoolEvent {
        /** Returns the name of the chain, which distinguishes the primary coin from merge-mined ones. */
        String chain();

        /** Returns the payment's number, which is unique per chain and stays the same when the fee is bumped. */
        long paymentId();

        /** Returns the transaction that this step concerns. */
        Hash256 txid();
    }

    /**
     * A payment was signed, or a transaction that the pool did not send itself was recorded in the ledger as a payment.
     *
     * @param epochMillis when the event occurred, in epoch milliseconds
     * @param chain the name of the primary or merge-mined chain
     * @param paymentId the payment's number on that chain, which a fee bump does not change
     * @param txid the transaction's id
     * @param amounts the base units that each account receives
     * @param fee the transaction fee in base units
     */
    record PaymentCreated(
            long epochMillis, String chain, long paymentId, Hash256 txid, Map<String, Long> amounts, long fee)
            implements PaymentEvent {
        public PaymentCreated {
            amounts = Map.copyOf(amounts);
        }
    }

    /**
     * A payment's fee was bumped (RBF). The components describe the new transaction.
     *
     * @param epochMillis when the event occurred, in epoch milliseconds
     * @param chain the name of the primary or merge-mined chain
     * @param paymentId the payment's number on that chain, which a fee bump does not change
     * @param txid the transaction's id
     * @param amounts the base units that each account receives
     * @param fee the transaction fee in base units
     */
    record PaymentReplaced(
            long epochMillis, String chain, long paymentId, Hash256 txid, Map<String, Long> amounts, long fee)
            implements PaymentEvent {
        public PaymentReplaced {
            amounts = Map.copyOf(amounts);
        }
    }

    /**
     * A node accepted a payment's transaction.
     *
     * @param epochMillis when the event occurred, in epoch milliseconds
     * @param chain the name of the primary or merge-mined chain
     * @param paymentId the payment's number on that chain, which a fee bump does not change
     * @param txid the transaction's id
     */
    record PaymentBroadcast(long epochMillis, String chain, long paymentId, Hash256 txid) implements PaymentEvent {}

    /**
     * A payment is final. {@code amounts} has the base units that each account received.
     *
     * @param epochMillis when the event occurred, in epoch milliseconds
     * @param chain the name of the primary or merge-mined chain
     * @param paymentId the payment's number on that chain, which a fee bump does not change
     * @param txid the transaction's id
     * @param amounts the base units that each account receives
     */
    record PaymentConfirmed(long epochMillis, String chain, long paymentId, Hash256 txid, Map<String, Long> amounts)
            implements PaymentEvent {
        public PaymentConfirmed {
            amounts = Map.copyOf(amounts);
        }
    }

    /**
     * Another transaction spent one of a payment's inputs. The operator must resolve it.
     *
     * @param epochMillis when the event occurred, in epoch milliseconds
     * @param chain the name of the primary or merge-mined chain
     * @param paymentId the payment's number on that chain, which a fee bump does not change
     * @param txid the transaction's id
     */
    record PaymentConflicted(long epochMillis, String chain, long paymentId, Hash256 txid) implements PaymentEvent {}

    /**
     * The operator cancelled a payment, and its amounts are owed again.
     *
     * @param epochMillis when the event occurred, in epoch milliseconds
     * @param chain the name of the primary or merge-mined chain
     * @param paymentId the payment's number on that chain, which a fee bump does not change
     * @param txid the transaction's id
     */
    record PaymentCancelled(long epochMillis, String chain, long paymentId, Hash256 txid) implements PaymentEvent {}

    /**
     * A reorg removed a confirmed payment from the chain, so it is pending again.
     *
     * @param epochMillis when the event occurred, in epoch milliseconds
     * @param chain the name of the primary or merge-mined chain
     * @param paymentId the payment's number on that chain, which a fee bump does not change
     * @param txid the transaction's id
     */
    record PaymentUndone(long epochMillis, String chain, long paymentId, Hash256 txid) implements PaymentEvent {}

    /** The status of a found block in the chain. */
    enum Status {
        /** The block is in the best chain, and its credits are immature. */
        IN_CHAIN,
        /** The block has enough confirmations for its credits to be paid. */
        MATURE,
        /** The block is not in the best chain, and earns nothing unless it returns. */
        ORPHANED
    }
}
