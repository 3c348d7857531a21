package io.otedama.monero.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.annotation.Internal;
import io.otedama.chain.AddressFormat;
import io.otedama.chain.Hash256;
import io.otedama.error.ConfigurationException;
import io.otedama.error.NodeException;
import io.otedama.error.WalletException;
import io.otedama.error.WalletException.Reason;
import io.otedama.internal.Log;
import io.otedama.monero.chain.TransactionBlob;
import io.otedama.monero.rpc.MoneroRpcException;
import io.otedama.monero.wallet.Daemon.Transaction;
import io.otedama.monero.wallet.TransactionSigner.Signed;
import io.otedama.monero.wallet.WalletRpc.Output;
import io.otedama.spi.BroadcastResult;
import io.otedama.spi.ChainView.State;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.PoolClock;
import io.otedama.spi.PreparedTransaction;
import io.otedama.spi.TransactionPlan;
import io.otedama.spi.TransactionState;
import io.otedama.spi.TxOutPoint;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletReceipt;
import io.otedama.spi.WalletSend;
import io.otedama.spi.WalletTransaction;
import java.net.URI;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Wallet} on account 0 of {@code monero-wallet-rpc}. An input is identified by its key image, as {@code
 * TxOutPoint(keyImage, 0)}, and a transaction's raw bytes are those that the network sees, so the journal holds no
 * secret. Called by one thread at a time, except for {@link #health} and {@link #close}.
 *
 * <p>The chain hides payees, so each payment's payees and secret key are stored in the wallet's file. A send to a
 * {@code monero:} URI or an OpenAlias name counts as having unknown payees. A balance that needs more than about 150
 * outputs is paid in parts, and outputs are never split to allow more payments at once. Payees who bear the fee never
 * pay more than it; if it varies between attempts to sign, the pool pays the difference.
 */
public final class MoneroWallet implements Wallet, AutoCloseable {
    private static final Log LOG = Log.of(MoneroWallet.class);
    private static final String COMPONENT = "wallet";

    /** Outputs are spendable at this depth, because the network treats deeper reorganisations as exceptional. */
    private static final int SPENDABLE_DEPTH = 10;

    /** No block reward this deep is still locked; they unlock after 60 blocks. */
    private static final int UNLOCKED_REWARD_DEPTH = 100;

    /**
     * How long a signed transaction's metadata may be relayed. It refers to the wallet's outputs by index, which a
     * rescan changes.
     */
    private static final Duration METADATA_MAX_AGE = Duration.ofMinutes(1);

    // From wallet_rpc_server_error_codes.h
    private static final int DENIED = -7;
    private static final int NOT_OPEN = -13;

    private final WalletRpc wallet;
    private final Daemons daemons;
    private final PoolClock clock;
    private final OutputLocks locks;
    private final TransactionSigner signer;
    private final SendHistory history;
    private final TransactionStates states;

    private @Nullable Signed lastSigned;
    private long signedNs;
    private volatile ComponentHealth health = Wallet.super.health();

    /**
     * Creates the adapter without connecting.
     *
     * @param daemons the pool's daemons, which are queried for transaction status
     * @param networkType the {@code nettype} that they must report
     */
    public MoneroWallet(URI wallet, List<URI> daemons, String networkType, AddressFormat addresses, PoolClock clock) {
        this.daemons = new Daemons(daemons, networkType);
        this.wallet = new WalletRpc(wallet);
        this.clock = clock;
        this.locks = new OutputLocks(this.wallet, clock);
        this.signer = new TransactionSigner(this.wallet, this.daemons, locks, addresses);
        this.history = new SendHistory(this.wallet, addresses);
        this.states = new TransactionStates(this.wallet, history);
    }

    @Override
    public long spendable() {
        return execute(() -> {
            wallet.refresh();
            return wallet.call("get_balance", Map.of())
                    .required("unlocked_balance")
                    .asLong();
        });
    }

    @Override
    public long funds() {
        return execute(() -> {
            wallet.refresh();
            long correction = BalanceCorrection.of(wallet, daemons); // First, because it updates the balance.
            JsonNode balance = wallet.call("get_balance", Map.of());
            long immature = wallet.lockedRewards(Math.max(0, wallet.height() - UNLOCKED_REWARD_DEPTH));
            long seen = Math.max(
                    balance.required("unlocked_balance").asLong(),
                    balance.required("balance").asLong() - immature);
            return Math.max(0, seen + correction);
        });
    }

    @Override
    public long fundsWithout(Set<TxOutPoint> inputs) {
        long funds = funds();
        return execute(() -> funds
                - unspent(keyImages(inputs)).stream()
                        .filter(output -> !output.frozen())
                        .mapToLong(Output::amount)
                        .sum());
    }

    @Override
    public Map<String, Long> unspendable() {
        return execute(() -> {
            Map<String, Long> amounts = new TreeMap<>();
            amounts.put("frozen (release it with thaw)", locks.frozenByOperator());
            amounts.put(
                    "in other accounts than 0 (transfer it to the wallet's primary address)",
                    wallet.otherAccounts().values().stream()
                            .mapToLong(Long::longValue)
                            .sum());
            amounts.values().removeIf(amount -> amount == 0);
            return amounts;
        });
    }

    @Override
    public void checkCanSign() {
        if (execute(wallet::isMultisig)) {
            throw new ConfigurationException(
                    "wallet",
                    "is a multisig wallet, which cannot sign payments by itself",
                    "Use a wallet that has its whole spend key");
        }
        if (execute(wallet::isViewOnly)) {
            throw new ConfigurationException(
                    "wallet",
                    "is view-only and cannot sign payments",
                    "Start monero-wallet-rpc with the wallet that has the spend key");
        }
    }

    /** Returns whether this is the wallet's primary address; no other can receive block rewards. */
    @Override
    public boolean ownsAddress(String address) {
        return execute(() -> wallet.call("get_address", Map.of("account_index", 0, "address_index", List.of(0)))
                .required("address")
                .asText()
                .equals(address));
    }

    @Override
    public boolean recognisesAddress(String address) {
        return execute(() -> wallet.hasAddress(address));
    }

    @Override
    public void lock(List<TxOutPoint> inputs) {
        run(() -> locks.lock(keyImages(inputs)));
    }

    @Override
    public void unlock(List<TxOutPoint> inputs) {
        run(() -> locks.unlock(keyImages(inputs)));
    }

    @Override
    public Set<TxOutPoint> lockedByOthers() {
        return execute(() -> Set.copyOf(outPoints(locks.lockedByOthers())));
    }

    @Internal
    @Override
    public List<TxOutPoint> usable(Set<TxOutPoint> utxos) {
        return execute(() -> {
            wallet.refresh();
            return outPoints(
                    spendable(keyImages(utxos)).stream().map(Output::keyImage).toList());
        });
    }

    @Override
    public PreparedTransaction prepare(TransactionPlan plan) {
        return prepare(plan, Set.of());
    }

    @Override
    public PreparedTransaction prepare(TransactionPlan plan, Set<TxOutPoint> spendFirst) {
        return execute(() -> {
            wallet.refresh();
            List<Output> preferred = spendable(keyImages(spendFirst));
            Signed signed = preferred.isEmpty() ? signer.sign(plan) : signer.signSpending(plan, preferred);
            return lockAndRecord(signed, List.of());
        });
    }

    /**
     * Monero has no replace-by-fee. This signs a payment again, with the current fee and decoys and some of the same
     * inputs, after it has left the mempool: a deep reorganisation invalidates the decoys of a signed transaction.
     */
    @Override
    public PreparedTransaction raise(TransactionPlan plan, byte[] raw, long fee) {
        return execute(() -> {
            List<Hash256> previousInputs = TransactionBlob.keyImages(raw);
            if (!daemons.select().spent(previousInputs).isEmpty()) {
                throw new WalletException(
                        Reason.REFUSED, "Monero cannot replace a transaction that is in the mempool or the chain");
            }
            wallet.refresh();
            Signed signed;
            try {
                locks.unlock(previousInputs);
                List<Output> reusableInputs = spendable(previousInputs);
                if (reusableInputs.isEmpty()) {
                    throw new WalletException(
                            Reason.REFUSED,
                            "the wallet cannot spend the inputs of the previous version yet; it releases those of a"
                                    + " dropped transaction after about ten minutes");
                }
                signed = signer.signSpending(plan, reusableInputs);
            } finally {
                locks.lock(previousInputs);
            }
            if (Collections.disjoint(signed.keyImages(), previousInputs)) {
                throw new WalletException(
                        Reason.REFUSED, "the wallet chose none of the inputs of the previous version");
            }
            return lockAndRecord(signed, previousInputs);
        });
    }

    /**
     * Amounts are hidden, so this subtracts the recorded fee from the inputs. Empty while the wallet treats the inputs
     * as spent, because its balance then includes the change.
     */
    @Override
    public OptionalLong totalOutput(byte[] raw) {
        return execute(() -> {
            List<Hash256> inputs = TransactionBlob.keyImages(raw);
            Optional<SignedPayment> signed = SignedPayment.read(wallet, TransactionBlob.id(raw));
            return signed.isPresent() && unspent(inputs).size() == inputs.size()
                    ? OptionalLong.of(amountOf(inputs) - signed.get().fee())
                    : OptionalLong.empty();
        });
    }

    private List<Output> spendable(List<Hash256> keyImages) {
        if (keyImages.isEmpty()) {
            return List.of();
        }
        return wallet.unspent().stream()
                .filter(output -> keyImages.contains(output.keyImage()) && output.unlocked() && !output.frozen())
                .toList();
    }

    /**
     * Locks the inputs and stores the payees in the wallet's file, so that they survive if the wallet is killed.
     *
     * @param lockedBefore inputs that stay locked if this fails
     */
    private PreparedTransaction lockAndRecord(Signed signed, List<Hash256> lockedBefore) {
        List<Hash256> inputs = signed.keyImages();
        List<Output> spent = unspent(inputs);
        long change = spent.stream().mapToLong(Output::amount).sum() - signed.fee() - sum(signed.outputs());
        locks.lock(inputs);
        try {
            List<String> images = inputs.stream().map(Hash256::toString).toList();
            new SignedPayment(
                            clock.epochMillis(),
                            signed.fee(),
                            images,
                            signer.destinations(signed.outputs()),
                            signed.key())
                    .write(wallet, signed.txid());
            InputAmounts.write(wallet, signed.txid(), spent);
            wallet.store();
        } catch (NodeException e) {
            locks.unlock(inputs.stream().filter(i -> !lockedBefore.contains(i)).toList());
            throw e;
        }
        lastSigned = signed;
        signedNs = clock.nanoTime();
        return new PreparedTransaction(
                signed.txid(),
                signed.blob(),
                outPoints(inputs),
                signed.outputs(),
                change,
                signed.fee(),
                signed.weight());
    }

    private long amountOf(List<Hash256> keyImages) {
        return unspent(keyImages).stream().mapToLong(Output::amount).sum();
    }

    private List<Output> unspent(List<Hash256> keyImages) {
        return wallet.unspent().stream()
                .filter(output -> keyImages.contains(output.keyImage()))
                .toList();
    }

    private static long sum(List<PaymentOutput> outputs) {
        return outputs.stream().mapToLong(PaymentOutput::amount).sum();
    }

    @Override
    public BroadcastResult broadcast(byte[] raw, Hash256 txid) {
        if (!TransactionBlob.id(raw).equals(txid)) {
            throw new IllegalArgumentException("the bytes are not transaction " + txid);
        }
        return execute(() -> {
            Daemon daemon = daemons.select();
            if (daemon.transaction(txid).isPresent()) {
                return BroadcastResult.KNOWN;
            }
            return relayThroughWallet(txid) ? BroadcastResult.ACCEPTED : daemon.send(raw);
        });
    }

    /**
     * Makes the first broadcast through the wallet, so that its own history and payment proofs cover the transaction.
     * Repeats go to the daemon, because relaying a mined transaction corrupts the wallet's balance.
     *
     * @return false if the wallet was not used or failed; only the daemon gives a reason
     */
    private boolean relayThroughWallet(Hash256 txid) {
        Signed signed = lastSigned;
        if (signed == null || !signed.txid().equals(txid) || clock.nanoTime() - signedNs > METADATA_MAX_AGE.toNanos()) {
            return false;
        }
        lastSigned = null;
        try {
            wallet.call("relay_tx", Map.of("hex", signed.metadata()));
        } catch (MoneroRpcException e) {
            return false;
        }
        try {
            wallet.store();
        } catch (NodeException e) {
            LOG.warn("Transaction {} was broadcast, but the wallet could not be stored: {}", txid, e.getMessage());
        }
        return true;
    }

    @Override
    public TransactionState state(Hash256 txid, List<TxOutPoint> inputs) {
        return execute(() -> states.of(daemons.select(), txid, keyImages(inputs)));
    }

    @Override
    public Optional<String> whyStuck(Hash256 txid) {
        return states.whyStuck(txid);
    }

    @Override
    public Origin origin(Hash256 txid) {
        return execute(() -> SignedPayment.read(wallet, txid).isPresent() ? Origin.POOL : Origin.OTHER);
    }

    @Override
    public Optional<WalletTransaction> find(Hash256 txid) {
        return execute(() -> {
            Optional<Transaction> transaction = daemons.select().transaction(txid);
            byte[] raw = transaction.map(Transaction::blob).orElse(new byte[0]);
            Optional<SignedPayment> signed = SignedPayment.read(wallet, txid);
            if (signed.isPresent()) {
                List<Hash256> inputs = signed.get().keyImages().stream()
                        .map(Hash256::ofDisplay)
                        .toList();
                return Optional.of(new WalletTransaction(
                        txid,
                        raw,
                        outPoints(inputs),
                        history.payees(signed.get()),
                        signed.get().fee()));
            }
            List<TxOutPoint> inputs =
                    outPoints(transaction.map(Transaction::keyImages).orElse(List.of()));
            return outgoing(txid)
                    .map(entry -> new WalletTransaction(
                            txid,
                            raw,
                            inputs,
                            history.payees(entry),
                            WalletRpc.isFromPoolAccount(entry)
                                    ? entry.required("fee").asLong()
                                    : 0));
        });
    }

    /** Another account's coins are no part of the funds, so the pool bears neither the amount nor the fee of its sends. */
    @Internal
    @Override
    public long fundedByOthers(Hash256 txid) {
        return execute(() -> wallet.outgoing(txid)
                .filter(entry -> !WalletRpc.isFromPoolAccount(entry))
                .map(entry -> Math.max(entry.required("amount").asLong(), sum(history.payees(entry))))
                .orElse(0L));
    }

    /** Even a wallet that was restored from its seed knows this, from its own inputs and change. */
    @Internal
    @Override
    public OptionalLong amountSent(Hash256 txid) {
        return execute(() -> wallet.outgoing(txid).stream()
                .mapToLong(entry -> entry.required("amount").asLong())
                .findFirst());
    }

    private Optional<JsonNode> outgoing(Hash256 txid) {
        wallet.refresh();
        return wallet.outgoing(txid);
    }

    @Override
    public List<WalletSend> sentSince(long epochMillis) {
        return sentSince(txid -> false).stream()
                .filter(send -> send.epochMillis() >= epochMillis)
                .toList();
    }

    @Override
    public List<WalletSend> sentSince(Predicate<Hash256> isKnown) {
        return execute(() -> history.since(daemons.select(), isKnown));
    }

    @Override
    public List<PaymentOutput> sentBy(Hash256 txid) {
        return find(txid).map(WalletTransaction::outputs).orElse(List.of());
    }

    @Override
    public List<WalletReceipt> receipts(Set<String> addresses, int depth) {
        return execute(() -> ReceiptHistory.read(wallet, daemons.select(), addresses, depth));
    }

    @Override
    public Optional<List<WalletReceipt>> rewards(int depth) {
        return execute(() -> Optional.of(ReceiptHistory.rewards(wallet, daemons.select(), depth)));
    }

    @Override
    public byte[] coinbaseData(Hash256 txid) {
        return execute(() -> daemons.select()
                .transaction(txid)
                .map(Transaction::blob)
                .map(ReceiptHistory::reservedBytes)
                .orElse(new byte[0]));
    }

    @Override
    public boolean isMissing(Hash256 txid, List<TxOutPoint> inputs) {
        return find(txid).isEmpty() && owns(inputs);
    }

    /**
     * Returns whether this is a manual transfer that has dropped out of the mempool. Neither the wallet nor the pool
     * rebroadcasts it.
     */
    @Override
    public boolean isAbandoned(Hash256 txid) {
        return execute(() -> SignedPayment.read(wallet, txid).isEmpty()
                && wallet.outgoing(txid)
                        .filter(entry -> entry.path("type").asText().equals("failed"))
                        .isPresent());
    }

    @Override
    public boolean rebroadcasts() {
        return false;
    }

    @Override
    public boolean owns(List<TxOutPoint> coins) {
        return execute(() ->
                keyImages(coins).stream().allMatch(image -> wallet.hasOutput(image) || locks.wasEverLocked(image)));
    }

    @Override
    public Optional<String> lag(@Nullable Hash256 newest, int height) {
        return execute(() -> {
            Daemon daemon = daemons.select();
            if (newest != null && daemon.tip() < height && daemon.find(newest).state() == State.UNKNOWN) {
                return Optional.of("daemon " + daemon.name() + " is at height " + daemon.tip() + ", below the pool's "
                        + height + "; payouts resume when it has caught up");
            }
            wallet.refresh();
            int scanned = wallet.height();
            return scanned >= daemon.tip()
                    ? Optional.empty()
                    : Optional.of("the wallet has scanned to height " + scanned + " of " + daemon.tip()
                            + "; payouts resume when it and its daemon have caught up");
        });
    }

    @Override
    public boolean isOrphaned(Hash256 block) {
        return execute(() -> daemons.select().find(block).state() == State.STALE);
    }

    @Override
    public boolean isOrphaned(Hash256 block, int height) {
        return execute(() -> daemons.select().find(block, height).state() == State.STALE);
    }

    @Override
    public Optional<Hash256> settledBlock() {
        return execute(() -> {
            Daemon daemon = daemons.select();
            int height = daemon.tip() - SPENDABLE_DEPTH;
            return height > 0 ? Optional.of(daemon.blockAt(height)) : Optional.empty();
        });
    }

    @Override
    public ComponentHealth health() {
        return health;
    }

    private void run(Runnable calls) {
        var unused = execute(() -> {
            calls.run();
            return true;
        });
    }

    /** Makes calls to the wallet or a daemon, and translates their failures. */
    private <T> T execute(Supplier<T> calls) {
        try {
            T result = calls.get();
            health = ComponentHealth.up(COMPONENT, "monero-wallet-rpc at " + wallet.name());
            return result;
        } catch (MoneroRpcException e) {
            Reason reason = e.code() == NOT_OPEN ? Reason.UNREACHABLE : Reason.REFUSED;
            throw new WalletException(reason, e.getMessage() + remedy(e), e);
        } catch (NodeException e) {
            health = ComponentHealth.degraded(COMPONENT, String.valueOf(e.getMessage()));
            throw new WalletException(Reason.UNREACHABLE, String.valueOf(e.getMessage()), e);
        } catch (IllegalArgumentException e) {
            throw new WalletException(
                    Reason.REFUSED,
                    "unexpected response from the wallet or its daemon: " + e.getMessage()
                            + ". Use monero-wallet-rpc and monerod 0.18 on the pool's network",
                    e);
        }
    }

    private static String remedy(MoneroRpcException e) {
        if (e.reason().contains("Known ring does not include the spent output")) { // This error has no code of its own.
            return ". A reorganisation has moved an input. Upgrade monero-wallet-rpc to 0.18.4.3 or later, or restart it"
                    + " with an empty ring database: --shared-ringdb-dir NEW_DIRECTORY";
        }
        return switch (e.code()) {
            case NOT_OPEN -> ". Start monero-wallet-rpc with --wallet-file";
            case DENIED -> ". Start monero-wallet-rpc without --restricted-rpc";
            default -> "";
        };
    }

    private static List<Hash256> keyImages(Collection<TxOutPoint> inputs) {
        return inputs.stream().map(TxOutPoint::txid).toList();
    }

    private static List<TxOutPoint> outPoints(Collection<Hash256> keyImages) {
        return keyImages.stream().map(image -> new TxOutPoint(image, 0)).toList();
    }

    /** Closes all connections, which also aborts a call in progress. */
    @Override
    public void close() {
        wallet.close();
        daemons.close();
    }
}
