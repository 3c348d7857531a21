package io.otedama.job;

import io.otedama.spi.CoinbaseSplitSource.Output;
import io.otedama.spi.JobVariant;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** A safety check that re-parses a finished coinbase and verifies its total value and size. */
final class CoinbaseAudit {
    private static final int SEQUENCE_BYTES = 4;

    private CoinbaseAudit() {}

    /**
     * Verifies the total value of the outputs.
     *
     * @param suffix the coinbase after the extranonce
     * @param scriptTailBytes the number of its leading bytes that belong to the input script
     * @param expected the expected total, in base units
     * @param endBytes the number of bytes after the outputs
     * @throws IllegalStateException if the outputs do not add up to the expected total
     */
    static void assertSum(byte[] suffix, int scriptTailBytes, long expected, int endBytes) {
        ByteBuffer in =
                ByteBuffer.wrap(suffix).order(ByteOrder.LITTLE_ENDIAN).position(scriptTailBytes + SEQUENCE_BYTES);
        long sum =
                CoinbaseBytes.readOutputs(in).stream().mapToLong(Output::value).reduce(0, Math::addExact);
        if (sum != expected || in.remaining() != endBytes) {
            throw new IllegalStateException(
                    "coinbase audit failed: the outputs pay " + sum + " base units, the template allows " + expected
                            + "; " + in.remaining() + " bytes follow the outputs");
        }
    }

    /**
     * Verifies the size.
     *
     * @throws IllegalStateException if the coinbase exceeds the limit of its client class
     */
    static void assertSize(JobVariant variant, int extranonceBytes) {
        int bytes = variant.coinbasePrefix().length + extranonceBytes + variant.coinbaseSuffix().length;
        if (bytes > variant.clientClass().maxCoinbaseBytes()) {
            throw new IllegalStateException(
                    "coinbase of " + bytes + " bytes is too large for client class " + variant.clientClass()
                            + ", whose limit is " + variant.clientClass().maxCoinbaseBytes());
        }
    }
}
