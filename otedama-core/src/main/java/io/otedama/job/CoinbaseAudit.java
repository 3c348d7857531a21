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
     * @param suffix the coinbase behind the extranonce
     * @param scriptTailBytes how much of it still belongs to the input's script
     * @param expected base units
     * @param endBytes what follows the outputs
     * @throws IllegalStateException when the outputs do not sum up to that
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
     * @throws IllegalStateException when the coinbase is larger than its client class can take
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
