package io.otedama.monero.wallet;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.chain.Hash256;
import java.util.List;
import java.util.Optional;

/**
 * What the pool stores in the wallet, as JSON, about each transaction that it has signed. Unlike the wallet's own
 * history, it is written before the transaction is broadcast and survives reorganisations.
 *
 * @param key the transaction's secret key, which proves the payment to a payee
 */
record SignedPayment(long epochMillis, long fee, List<String> keyImages, List<Destination> destinations, String key) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** A payee and an amount in base units, in the form of the wallet's RPC. */
    record Destination(String address, long amount) {}

    SignedPayment {
        keyImages = List.copyOf(keyImages);
        destinations = List.copyOf(destinations);
    }

    /** Reads the record of a transaction. Returns empty if the pool did not sign it or the record is damaged. */
    static Optional<SignedPayment> read(WalletRpc wallet, Hash256 txid) {
        Optional<String> text = wallet.attribute(attribute(txid));
        try {
            return text.isEmpty()
                    ? Optional.empty()
                    : Optional.ofNullable(JSON.readValue(text.get(), SignedPayment.class));
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }

    /** Returns what leaves the wallet: the payees' amounts and the fee. */
    long cost() {
        return fee + destinations.stream().mapToLong(Destination::amount).sum();
    }

    void write(WalletRpc wallet, Hash256 txid) {
        wallet.setAttribute(attribute(txid), JSON.valueToTree(this).toString());
    }

    private static String attribute(Hash256 txid) {
        return "payment." + txid;
    }

    /** Leaves out the secret key. */
    @Override
    public String toString() {
        return "payment to " + destinations;
    }
}
