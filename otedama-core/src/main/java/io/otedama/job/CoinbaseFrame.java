package io.otedama.job;

import io.otedama.chain.CompactSize;
import io.otedama.spi.CoinbaseSplitSource.Output;
import java.util.List;

/**
 * The parts that all coinbase variants of a job have in common. Immutable.
 *
 * @param prefix version, input and script up to the extranonce
 * @param extranonceBytes the size of extranonce1 plus extranonce2
 * @param scriptTail the rest of the script after the extranonce
 * @param value base units that the pool can pay out
 * @param requiredOutputs the final outputs, which the chain requires; the witness commitment is last
 * @param trailer the lock time and any payload after it
 */
@SuppressWarnings("ArrayRecordComponent") // The arrays are shared by the job's plans and never compared.
record CoinbaseFrame(
        byte[] prefix,
        int extranonceBytes,
        byte[] scriptTail,
        long value,
        List<Output> requiredOutputs,
        byte[] trailer) {
    static final int SEQUENCE = 0xfffffffe;

    /** The maximum size of the output count; no client class has room for 65,536 outputs. */
    private static final int MAX_COUNT_BYTES = 3;

    /** Returns the maximum size of a coinbase without its witness and payout outputs. */
    int fixedBytes() {
        int overhead = prefix.length + extranonceBytes + scriptTail.length + 4 + MAX_COUNT_BYTES + trailer.length;
        return overhead
                + requiredOutputs.stream()
                        .map(Output::script)
                        .mapToInt(CoinbaseBytes::outputSize)
                        .sum();
    }

    /** Returns the size of a coinbase that has only the required outputs and a remainder output of the given size. */
    int minBytes(int remainderBytes) {
        return fixedBytes() - MAX_COUNT_BYTES + CompactSize.size(requiredOutputs.size() + 1) + remainderBytes;
    }

    /** Returns the total value of all outputs, in base units. */
    long totalValue() {
        return value + requiredOutputs.stream().mapToLong(Output::value).sum();
    }
}
