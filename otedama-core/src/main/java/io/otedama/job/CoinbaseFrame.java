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
 * @param demanded the final outputs, which the chain requires; the witness commitment is last
 * @param end the lock time and any payload after it
 */
@SuppressWarnings("ArrayRecordComponent") // shared by the job's plans; never compared
record CoinbaseFrame(
        byte[] prefix, int extranonceBytes, byte[] scriptTail, long value, List<Output> demanded, byte[] end) {
    static final int SEQUENCE = 0xfffffffe;

    /** Longest count of outputs: no client class has room for 65,536 of them. */
    private static final int MAX_COUNT_BYTES = 3;

    /** Bytes of a whole coinbase without witness but for the outputs that pay; at most. */
    int fixedBytes() {
        int ends = prefix.length + extranonceBytes + scriptTail.length + 4 + MAX_COUNT_BYTES + end.length;
        return ends
                + demanded.stream()
                        .map(Output::script)
                        .mapToInt(CoinbaseBytes::outputSize)
                        .sum();
    }

    /** Bytes of a whole coinbase that pays nobody but those that it must, and the rest by an output of that size. */
    int leastBytes(int restBytes) {
        return fixedBytes() - MAX_COUNT_BYTES + CompactSize.size(demanded.size() + 1) + restBytes;
    }

    /** Base units of all outputs. */
    long wholeValue() {
        return value + demanded.stream().mapToLong(Output::value).sum();
    }
}
