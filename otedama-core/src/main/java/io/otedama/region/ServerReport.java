package io.otedama.region;

import io.otedama.chain.Hash256;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;

/**
 * What a mining regional server reports about itself.
 *
 * @param height the height of its tip; 0 without a job
 * @param acceptedShares the shares that it has acknowledged in this run, counted apart from the journal
 * @param acceptedWork their expected hashes
 * @param issue the cause of its first health issue; empty if it has none
 * @param isOutageCovered whether each of its issues is a {@link io.otedama.health.CoveredOutage}; false from an earlier version. It is
 *     written at the end of the message, which such a version ignores
 */
public record ServerReport(
        Hash256 chainId,
        Hash256 tip,
        int height,
        int connections,
        double hashrate,
        long acceptedShares,
        double acceptedWork,
        String issue,
        boolean isOutageCovered) {
    static final ServerReport NONE = new ServerReport(Hash256.ZERO, Hash256.ZERO, 0, 0, 0, 0, 0, "");

    ServerReport(
            Hash256 chainId,
            Hash256 tip,
            int height,
            int connections,
            double hashrate,
            long acceptedShares,
            double acceptedWork,
            String issue) {
        this(chainId, tip, height, connections, hashrate, acceptedShares, acceptedWork, issue, false);
    }

    ServerReport withOutageCovered() {
        return new ServerReport(chainId, tip, height, connections, hashrate, acceptedShares, acceptedWork, issue, true);
    }

    void write(StateWriter out) {
        out.putHash(chainId).putHash(tip).putInt(height).putInt(connections);
        out.putLong(Double.doubleToLongBits(hashrate));
        out.putLong(acceptedShares)
                .putLong(Double.doubleToLongBits(acceptedWork))
                .putText(Envelope.printable(issue));
    }

    static ServerReport read(StateReader in) {
        return new ServerReport(
                in.getHash(),
                in.getHash(),
                in.getInt(),
                in.getInt(),
                readFinite(in),
                in.getLong(),
                readFinite(in),
                Envelope.printable(in.getText()));
    }

    private static double readFinite(StateReader in) {
        double value = Double.longBitsToDouble(in.getLong());
        return Double.isFinite(value) ? value : 0;
    }
}
