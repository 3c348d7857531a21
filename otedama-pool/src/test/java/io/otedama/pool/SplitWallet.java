package io.otedama.pool;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Hash256;
import io.otedama.error.PaymentRefusedException;
import io.otedama.spi.BroadcastResult;
import io.otedama.spi.PreparedTransaction;
import io.otedama.spi.TransactionPlan;
import io.otedama.spi.TransactionState;
import io.otedama.spi.TxOutPoint;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletSend;
import io.otedama.spi.WalletTransaction;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Simulates one of two wallets on a daemon that has only one. Each owns the UTXOs of half of all transactions and does
 * not see what the other sends.
 */
final class SplitWallet implements Wallet {
    private final Wallet delegate;
    private final LitecoinRpc rpc;
    private final int part;

    /**
     * @param part 0 or 1
     */
    SplitWallet(Wallet delegate, LitecoinRpc rpc, int part) {
        this.delegate = delegate;
        this.rpc = rpc;
        this.part = part;
    }

    private boolean isOwn(TxOutPoint utxo) {
        return (utxo.txid().toBytes()[0] & 1) == part;
    }

    /** Locks the other wallet's UTXOs so that the daemon does not spend them. */
    private void lockOthers() {
        try {
            List<Map<String, Object>> others = new ArrayList<>();
            for (JsonNode utxo : rpc.call("listunspent", 1)) {
                Hash256 txid = Hash256.ofDisplay(utxo.path("txid").asText());
                int index = utxo.path("vout").asInt();
                if (!isOwn(new TxOutPoint(txid, index))) {
                    others.add(Map.of("txid", txid.toString(), "vout", index));
                }
            }
            if (!others.isEmpty()) {
                rpc.call("lockunspent", false, others);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public long spendable() {
        lockOthers();
        return delegate.spendable();
    }

    @Override
    public void lock(List<TxOutPoint> inputs) {
        delegate.lock(inputs.stream().filter(this::isOwn).toList());
    }

    @Override
    public void unlock(List<TxOutPoint> inputs) {
        delegate.unlock(inputs.stream().filter(this::isOwn).toList());
    }

    @Override
    public PreparedTransaction prepare(TransactionPlan plan) {
        lockOthers();
        return delegate.prepare(plan);
    }

    @Override
    public BroadcastResult broadcast(byte[] raw, Hash256 txid) {
        return delegate.broadcast(raw, txid);
    }

    @Override
    public TransactionState state(Hash256 txid, List<TxOutPoint> inputs) {
        TransactionState state = delegate.state(txid, inputs);
        boolean ownsAnInput = inputs.stream().anyMatch(this::isOwn);
        return ownsAnInput || state.conflict() == null ? state : TransactionState.conflicted(null);
    }

    @Override
    public PreparedTransaction raise(TransactionPlan plan, byte[] raw, long fee) {
        lockOthers();
        PreparedTransaction replacement = delegate.raise(plan, raw, fee);
        if (!owns(replacement.inputs())) {
            throw new PaymentRefusedException("no key for a coin of another wallet");
        }
        return replacement;
    }

    @Override
    public Optional<WalletTransaction> find(Hash256 txid) {
        return delegate.find(txid).filter(t -> t.inputs().stream().anyMatch(this::isOwn));
    }

    @Override
    public List<WalletSend> sentSince(long epochMillis) {
        return delegate.sentSince(epochMillis).stream()
                .filter(send -> find(send.txid()).isPresent())
                .toList();
    }

    @Override
    public List<WalletSend> sentSince(Predicate<Hash256> isKnown) {
        return delegate.sentSince(isKnown).stream()
                .filter(send -> find(send.txid()).isPresent())
                .toList();
    }

    @Override
    public boolean isAbandoned(Hash256 txid) {
        return delegate.isAbandoned(txid);
    }

    @Override
    public Optional<String> lag(@Nullable Hash256 newest, int height) {
        return delegate.lag(newest, height);
    }

    @Override
    public boolean isOrphaned(Hash256 block) {
        return delegate.isOrphaned(block);
    }

    @Override
    public Set<TxOutPoint> lockedByOthers() {
        return delegate.lockedByOthers().stream().filter(this::isOwn).collect(Collectors.toSet());
    }

    @Override
    public Optional<Hash256> settledBlock() {
        return delegate.settledBlock();
    }

    @Override
    public boolean owns(List<TxOutPoint> utxos) {
        return utxos.stream().allMatch(this::isOwn);
    }
}
