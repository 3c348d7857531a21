package io.otedama.simulation.family;

import io.otedama.chain.Hash256;
import io.otedama.simulation.time.SimulatedTime;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** What the wallet's daemon keeps across restarts of the pool. Thread-safe. */
final class WalletFile {
    /** Stands for decoding a transaction's bytes, which the simulated network never has to do. */
    private final Map<Hash256, Signed> signed = new ConcurrentHashMap<>();

    private final Set<Hash256> withKnownPayees = ConcurrentHashMap.newKeySet();

    record Signed(Transaction transaction, long epochMillis) {}

    int size() {
        return signed.size();
    }

    void add(Transaction transaction) {
        signed.put(
                transaction.id(),
                new Signed(transaction, SimulatedTime.instance().epochMillis()));
        withKnownPayees.add(transaction.id());
    }

    Optional<Signed> find(Hash256 txid) {
        return Optional.ofNullable(signed.get(txid));
    }

    boolean knowsPayees(Hash256 txid) {
        return withKnownPayees.contains(txid);
    }

    /** A wallet that is restored from its seed finds its transactions in the chain, but not whom they paid. */
    void restoreFromSeed() {
        withKnownPayees.clear();
    }
}
