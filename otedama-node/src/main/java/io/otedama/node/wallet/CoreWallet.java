package io.otedama.node.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.otedama.annotation.Internal;
import io.otedama.chain.ChainRules.Landmark;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.WalletException;
import io.otedama.error.WalletException.Reason;
import io.otedama.health.HealthCode;
import io.otedama.internal.WalletBehindException;
import io.otedama.node.DaemonAge;
import io.otedama.node.rpc.CallCircuit;
import io.otedama.node.rpc.CallGate.Kind;
import io.otedama.node.rpc.CircuitLimits;
import io.otedama.node.rpc.CircuitOpenException;
import io.otedama.node.rpc.CircuitState;
import io.otedama.node.rpc.CoinRpc;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.RpcException;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.node.wallet.WalletRpc.UnspentCoin;
import io.otedama.spi.BroadcastResult;
import io.otedama.spi.BroadcastResult.Outcome;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.FeeRate;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.PoolClock;
import io.otedama.spi.PreparedTransaction;
import io.otedama.spi.TransactionPlan;
import io.otedama.spi.TransactionState;
import io.otedama.spi.TxOutPoint;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletReceipt;
import io.otedama.spi.WalletSend;
import io.otedama.spi.WalletSigner;
import io.otedama.spi.WalletTransaction;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Wallet} backed by the JSON-RPC wallet of Bitcoin Core, Litecoin Core (0.21 or later), Dogecoin Core (1.14)
 * or a compatible daemon. Create one with {@link #builder()}.
 *
 * <p>Before the first call, and again after each lost connection, it verifies that the daemon is on the expected
 * network, since another daemon may now be listening at that address.
 *
 * <p>After repeated connection failures, a circuit breaker suspends calls for a few seconds. It admits an operation as
 * a whole or not at all, so {@code NOT_ASKED} means that none of its RPC calls was sent.
 *
 * <p>Use it from one thread at a time; {@link #health} and {@link #close} are thread-safe. It starts no threads.
 */
public final class CoreWallet implements Wallet, AutoCloseable {
    private static final String NAME = "wallet";

    private final JsonRpcClient client;
    private final CallCircuit circuit;
    private final PoolClock clock;
    private final Network network;
    private final WalletRpc rpc;
    private final CoinLocks locks;
    private final ChangeAddress changeAddress;
    private final TransactionMaker transactionBuilder;
    private final SendHistory history;
    private final ReceiptHistory receipts;
    private final WalletLag lag;
    private final TransactionTracker tracker;
    private final Optional<SignerRpc> signerRpc;

    private boolean verified;
    private volatile @Nullable DaemonAge age;
    private volatile int poolHeight;

    CoreWallet(
            NodeEndpoint endpoint,
            Network network,
            @Nullable Supplier<char[]> passphrase,
            @Nullable Path lockNotes,
            @Nullable Path changeAddressFile,
            RpcLimits limits,
            PoolClock clock) {
        // No circuit breaker per call: an operation that has locked UTXOs must finish.
        this.client = new JsonRpcClient(endpoint, limits);
        this.circuit = new CallCircuit(endpoint.name(), CircuitLimits.DEFAULT, clock::nanoTime);
        this.clock = clock;
        this.network = network;
        this.rpc = new WalletRpc(client, network.rules(), clock);
        this.locks = new CoinLocks(rpc, lockNotes);
        this.changeAddress = new ChangeAddress(rpc, network, changeAddressFile);
        this.transactionBuilder = new TransactionMaker(
                rpc,
                locks,
                changeAddress,
                endpoint.isSigner() ? null : passphrase, // A signer unlocks the wallet itself.
                amount -> CoinUnit.of(network).format(amount, network.rules().ticker()));
        this.history = new SendHistory(rpc, network);
        this.receipts = new ReceiptHistory(rpc, network);
        this.lag = new WalletLag(rpc);
        this.tracker = new TransactionTracker(rpc, lag);
        this.signerRpc = endpoint.isSigner() ? Optional.of(new SignerRpc(rpc)) : Optional.empty();
    }

    /** Returns a builder, which needs at least an endpoint and a network. */
    public static CoreWalletBuilder builder() {
        return new CoreWalletBuilder();
    }

    /** Trusts a daemon that does not report whether its wallet has private keys. */
    @Override
    public Optional<String> whyCannotSign() {
        JsonNode info =
                execute(() -> WalletRpc.withFallback(() -> rpc.call("getwalletinfo"), MissingNode.getInstance()));
        if (info.path("private_keys_enabled").asBoolean(true)) {
            return Optional.empty();
        }
        // The daemon asks an external signer only for a PSBT, and the pool signs raw transactions.
        return Optional.of(
                info.path("external_signer").asBoolean()
                        ? "uses an external signer, with which the pool cannot sign payments"
                        : "is watch-only and cannot sign payments");
    }

    @Override
    public long spendable() {
        return execute(
                () -> rpc.unspent().stream().mapToLong(UnspentCoin::amount).sum());
    }

    @Override
    public long funds() {
        return fundsWithout(Set.of());
    }

    @Override
    public long fundsWithout(Set<TxOutPoint> inputs) {
        return execute(() -> rpc.unspentWithChange().stream()
                .filter(coin -> !inputs.contains(coin.outPoint()))
                .mapToLong(UnspentCoin::amount)
                .sum());
    }

    @Internal
    @Override
    public Map<String, Long> unspendable() {
        return execute(() -> UnspendableCoins.read(rpc, locks.lockedByOthers()));
    }

    @Override
    public void lock(List<TxOutPoint> inputs) {
        execute(() -> {
            locks.lock(inputs);
            return true;
        });
    }

    @Override
    public void unlock(List<TxOutPoint> inputs) {
        locks.unlockLater(inputs);
        execute(() -> true); // Every operation starts by unlocking, so this is retried until it succeeds.
    }

    @Override
    public PreparedTransaction prepare(TransactionPlan plan) {
        return prepare(plan, Set.of());
    }

    @Override
    public PreparedTransaction prepare(TransactionPlan plan, Set<TxOutPoint> spendFirst) {
        return execute(() -> {
            Set<TxOutPoint> inputsToSpendFirst = history.abandonedInputs();
            inputsToSpendFirst.addAll(spendFirst);
            return transactionBuilder.make(
                    plan, signerRpc.map(SignerRpc::anchors).orElse(Set.of()), inputsToSpendFirst);
        });
    }

    @Override
    public OptionalLong estimateFee(List<TransactionPlan> plans) {
        return execute(() -> OptionalLong.of(transactionBuilder.estimateFee(plans)));
    }

    @Internal
    @Override
    public OptionalLong feeRate(int targetBlocks) {
        return execute(() -> OptionalLong.of(
                transactionBuilder.feeRate(FeeRate.estimated(targetBlocks, FeeRate.MIN_UNITS_PER_KILOBYTE))));
    }

    @Override
    public BroadcastResult broadcast(byte[] raw, Hash256 txid) {
        return execute(() -> send(raw, txid));
    }

    @Override
    public TransactionState state(Hash256 txid, List<TxOutPoint> inputs) {
        return execute(() -> tracker.find(txid, inputs));
    }

    @Override
    public PreparedTransaction raise(TransactionPlan plan, byte[] raw, long fee) {
        return execute(() -> transactionBuilder.bumpFee(plan, raw, fee));
    }

    @Override
    public OptionalLong replacementFee(TransactionPlan plan, byte[] raw, long fee) {
        return execute(() -> OptionalLong.of(transactionBuilder.replacementFee(plan, raw, fee)));
    }

    @Override
    public OptionalLong totalOutput(byte[] raw) {
        return WalletRpc.tryDecode(() -> PaymentTransaction.parse(raw))
                // A transaction's inputs all come from one wallet, so the first one decides.
                .filter(transaction ->
                        execute(() -> history.owns(transaction.inputs().subList(0, 1))))
                .map(transaction -> OptionalLong.of(transaction.outputs().stream()
                        .mapToLong(PaymentOutput::amount)
                        .sum()))
                .orElseGet(OptionalLong::empty);
    }

    @Override
    public Optional<WalletTransaction> find(Hash256 txid) {
        return execute(() -> history.find(txid));
    }

    @Override
    @Internal
    public List<Hash256> conflicts(Hash256 txid) {
        return execute(() -> history.conflicts(txid));
    }

    @Override
    public Origin origin(Hash256 txid) {
        return execute(() -> history.origin(txid));
    }

    @Override
    public List<WalletSend> sentSince(long epochMillis) {
        return execute(() -> history.sentSince(epochMillis));
    }

    @Override
    public List<WalletSend> sentSince(Predicate<Hash256> isKnown) {
        return execute(() -> history.sentSince(isKnown));
    }

    @Override
    public List<PaymentOutput> sentBy(Hash256 txid) {
        return execute(() -> history.sentBy(txid));
    }

    @Internal
    @Override
    public long fundedByOthers(Hash256 txid) {
        return execute(() -> history.fundedByOthers(txid));
    }

    @Internal
    @Override
    public long sentWithoutAddress(Hash256 txid) {
        return execute(() -> history.sentWithoutAddress(txid));
    }

    @Internal
    @Override
    public List<WalletSend> unlistedTransfers() {
        return execute(history::unlistedTransfers);
    }

    @Internal
    @Override
    public List<WalletSend> unlistedAncestors(Hash256 txid) {
        return execute(() -> history.unlistedAncestors(txid));
    }

    @Override
    public boolean isMissing(Hash256 txid, List<TxOutPoint> inputs) {
        return execute(() -> history.isMissing(txid, inputs));
    }

    @Override
    public List<WalletReceipt> receipts(Set<String> addresses, int depth) {
        return execute(() -> receipts.read(addresses, depth));
    }

    @Internal
    @Override
    public List<WalletReceipt> unverifiedReceipts() {
        return receipts.unverified();
    }

    @Override
    public Optional<List<WalletReceipt>> rewards(int depth) {
        return execute(() -> Optional.of(receipts.rewards(depth)));
    }

    @Override
    public byte[] coinbaseData(Hash256 txid) {
        return execute(() -> receipts.coinbaseScript(txid));
    }

    @Override
    public void abandon(Hash256 txid) {
        execute(() -> {
            history.abandon(txid);
            return true;
        });
    }

    @Override
    public boolean isAbandoned(Hash256 txid) {
        return execute(() -> history.isAbandoned(txid));
    }

    @Override
    public List<WalletTransaction> abandoned() {
        return execute(history::abandoned);
    }

    @Override
    public Optional<String> lag(@Nullable Hash256 newest, int height) {
        poolHeight = height;
        return execute(() -> lag.explain(newest, height));
    }

    @Override
    public boolean isOrphaned(Hash256 block) {
        return execute(() -> lag.isOrphaned(block));
    }

    @Override
    public boolean isOrphaned(Hash256 block, int height) {
        return execute(() -> lag.isOrphaned(block) || (lag.hasReached(height) && !rpc.knowsBlock(block)));
    }

    @Override
    public Set<TxOutPoint> lockedByOthers() {
        return execute(locks::lockedByOthers);
    }

    @Override
    public boolean announceLocks(Consumer<List<TxOutPoint>> listener) {
        locks.announceTo(listener);
        return true;
    }

    @Override
    public boolean owns(List<TxOutPoint> coins) {
        return execute(() -> history.owns(coins));
    }

    @Override
    public boolean ownsAddress(String address) {
        return execute(() -> rpc.isMine(address).orElse(true));
    }

    @Override
    public boolean recognisesAddress(String address) {
        return execute(() -> rpc.isMine(address).orElse(false));
    }

    @Override
    public Optional<Hash256> settledBlock() {
        return execute(rpc::settledBlock);
    }

    @Internal
    @Override
    public Optional<WalletSigner> signer() {
        return signerRpc.map(signer -> new WalletSigner() {
            @Override
            public List<Reward> undivided() {
                return execute(signer::undivided);
            }

            @Override
            public List<Reward> dividedBeforeOpening() {
                return execute(signer::dividedBeforeOpening);
            }

            @Override
            public Optional<Allowances> allowances(List<String> scripts) {
                return execute(() -> signer.allowances(scripts));
            }

            @Override
            public void divide(Reward reward, Map<String, Long> amounts) {
                execute(() -> signer.divide(reward, amounts));
            }
        });
    }

    private <T> T execute(Supplier<T> call) {
        try {
            return circuit.pass(Kind.USUAL, () -> {
                verify();
                locks.unlockLeftovers();
                return call.get();
            });
        } catch (CircuitOpenException e) {
            throw new WalletException(Reason.NOT_ASKED, "nothing was sent: " + e.getMessage(), e);
        } catch (RpcException e) {
            throw recordFailure(rpc.isSigner() ? WalletErrors.translateFromSigner(e) : WalletErrors.translate(e));
        } catch (WalletException e) {
            throw recordFailure(e);
        }
    }

    private WalletException recordFailure(WalletException failure) {
        verified = verified && failure.reason() != Reason.UNREACHABLE;
        return failure;
    }

    private void verify() {
        if (verified) {
            return;
        }
        Hash256 genesis = blockAt(0);
        Landmark landmark = network.rules().landmark();
        boolean onExpectedNetwork = genesis.equals(network.genesis())
                && (landmark == null || blockAt(landmark.height()).equals(landmark.hash()));
        if (!onExpectedNetwork) {
            String found = Network.ofGenesis(genesis)
                    .filter(other -> !other.equals(network))
                    .map(Network::name)
                    .orElse("an unknown network");
            throw new WalletException(
                    Reason.REFUSED,
                    "the wallet at " + rpc.name() + " is on " + found + ", not on " + network.name()
                            + "; correct the wallet URL");
        }
        rpc.detectCapabilities();
        changeAddress.onReconnect();
        age = DaemonAge.of(new CoinRpc(client), network);
        verified = true;
    }

    private Hash256 blockAt(int height) {
        try {
            return rpc.blockAt(height);
        } catch (RpcException e) {
            String syncingMessage = "the wallet's daemon " + rpc.daemonName()
                    + " is still syncing the block chain (initial block download) and does not have block " + height
                    + " yet";
            throw e.code() == RpcException.BAD_PARAMETER
                    ? new WalletBehindException(Reason.NOT_ASKED, syncingMessage, e)
                    : e;
        }
    }

    /** Reports an open circuit breaker, a history call that hangs, or an outdated daemon. Makes no RPC call. */
    @Override
    public ComponentHealth health() {
        CircuitState state = circuit.state();
        ComponentHealth health = state.isClosed()
                ? ComponentHealth.up(NAME, "at " + rpc.name())
                : ComponentHealth.degraded(NAME, "calls are suspended after repeated failures: " + state.lastError());
        DaemonAge currentAge = age;
        DaemonAge.Doubt versionProblem = currentAge == null ? null : currentAge.at(poolHeight, clock);
        if (versionProblem != null && state.isClosed()) {
            health = versionProblem
                    .kind()
                    .explain(ComponentHealth.degraded(
                            NAME, "its daemon " + rpc.daemonName() + " " + versionProblem.problem()));
        }
        return state.addTo(rpc.overdueHistory().map(this::slowHistory).orElse(health), clock.nanoTime())
                .with("retriesLeft", client.retries().left());
    }

    private ComponentHealth slowHistory(Duration waited) {
        return ComponentHealth.degraded(
                        NAME, rpc.name() + " has not responded to listtransactions for " + waited.toSeconds() + " s")
                .dueTo(
                        HealthCode.WALLET_HISTORY_SLOW,
                        "If a large payment is unconfirmed, restart the daemon with spendzeroconfchange=0. Otherwise"
                                + " check that the daemon responds.");
    }

    /** Aborts any call in progress and closes all connections. Idempotent. */
    @Override
    public void close() {
        client.close();
    }

    /** Names the daemon without its credentials. */
    @Override
    public String toString() {
        return "wallet at " + rpc.name();
    }

    /** Idempotent. If the daemon's response leaves the outcome open, looks the transaction up by its id. */
    private BroadcastResult send(byte[] raw, Hash256 txid) {
        PaymentTransaction transaction = PaymentTransaction.parse(raw);
        if (!transaction.txid().equals(txid)) {
            throw new IllegalArgumentException("the raw transaction has txid " + transaction.txid() + ", not " + txid);
        }
        BroadcastResult result = submit(raw, transaction);
        if (result.isSuccess()) {
            changeAddress.onBroadcast(transaction.outputs());
        }
        return result;
    }

    private BroadcastResult submit(byte[] raw, PaymentTransaction transaction) {
        try {
            rpc.send(raw, transaction.txid());
            return BroadcastResult.ACCEPTED;
        } catch (RpcException e) {
            return onRejected(e, transaction);
        } catch (WalletException e) {
            if (e.reason() == Reason.UNREACHABLE && wasAcceptedAnyway(transaction, e)) {
                return BroadcastResult.KNOWN;
            }
            throw e;
        }
    }

    private BroadcastResult onRejected(RpcException e, PaymentTransaction transaction) {
        return switch (e.code()) {
            case WalletErrors.ALREADY_IN_CHAIN -> BroadcastResult.KNOWN;
            case WalletErrors.VERIFY, WalletErrors.VERIFY_REJECTED -> classify(e.nodeMessage(), transaction);
            case RpcException.DECODE_FAILED -> new BroadcastResult(Outcome.REJECTED, e.nodeMessage());
            default -> throw e;
        };
    }

    private BroadcastResult classify(String reason, PaymentTransaction transaction) {
        TransactionState state = tracker.find(transaction.txid(), transaction.inputs());
        return switch (state.status()) {
            case CONFIRMED, IN_MEMPOOL -> BroadcastResult.KNOWN;
            case CONFLICTED -> {
                String spentBy = state.conflict() == null ? "" : ", spent by " + state.conflict();
                yield new BroadcastResult(Outcome.CONFLICT, reason + spentBy);
            }
            case UNKNOWN -> new BroadcastResult(Outcome.REJECTED, reason);
        };
    }

    /** After a timeout or a broken connection, checks whether the daemon accepted the transaction anyway. */
    private boolean wasAcceptedAnyway(PaymentTransaction transaction, WalletException cause) {
        try {
            return classify("", transaction).isSuccess();
        } catch (RpcException | WalletException e) {
            cause.addSuppressed(e);
            return false;
        }
    }
}
