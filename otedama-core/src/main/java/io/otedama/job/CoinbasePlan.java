package io.otedama.job;

import io.otedama.chain.CompactSize;
import io.otedama.spi.ClientClass;
import io.otedama.spi.CoinbaseSplitSource.CoinbaseSplit;
import io.otedama.spi.CoinbaseSplitSource.Output;
import io.otedama.spi.JobVariant;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * A job's coinbase for one client class, complete but for who gets the rest: the pool, or an owner of work. Immutable, so
 * that any thread may finish it.
 *
 * <pre>
 *   outputs = rest (value - the others; left out when 0 and there are others) , split outputs … , what the template requires … , witness commitment last
 * </pre>
 */
final class CoinbasePlan {
    private final ClientClass clientClass;
    private final CoinbaseFrame frame;
    private final long splitId;
    private final int count;

    /** So many outputs of the split, as they stand in a coinbase. */
    private final byte[] outputs;

    private final long rest;

    /**
     * Takes what fits of a split, in its order; nothing behind the first output that does not.
     *
     * @throws IllegalArgumentException when the split pays more than there is, or an output that makes no sense
     */
    CoinbasePlan(ClientClass clientClass, CoinbaseFrame frame, CoinbaseSplit split, int budgetBytes) {
        this.clientClass = clientClass;
        this.frame = frame;
        this.splitId = split.splitId();
        CoinbaseRoom room = new CoinbaseRoom(budgetBytes);
        CoinbaseBytes out = new CoinbaseBytes(256);
        int fitting = 0;
        long paid = 0;
        for (Output output : split.outputs()) {
            if (!room.take(output.script())) {
                break; // this and all behind it stay in the rest: nothing vanishes
            }
            check(output);
            paid = Math.addExact(paid, output.value());
            out.writeOutput(output.value(), output.script());
            fitting++;
        }
        this.count = fitting;
        this.outputs = out.toByteArray();
        this.rest = frame.value() - paid;
        if (rest < 0) {
            throw new IllegalArgumentException(
                    "split " + splitId + " pays " + paid + " of " + frame.value() + " base units");
        }
    }

    private void check(Output output) {
        if (output.value() <= 0) {
            throw new IllegalArgumentException("split " + splitId + " pays " + output.value());
        }
        if (WitnessCommitment.begins(output.script())) {
            throw new IllegalArgumentException("split " + splitId + " has an output that reads as witness commitment");
        }
    }

    /** True when both pay the same outputs of the same split. */
    boolean paysLike(CoinbasePlan other) {
        return splitId == other.splitId && Arrays.equals(outputs, other.outputs);
    }

    /**
     * The finished coinbase; the same bytes for the same owner each time.
     *
     * @param owner account, empty for the pool
     */
    JobVariant payRestTo(String owner, byte[] script) {
        boolean isRestPaid = rest > 0 || count == 0;
        CoinbaseBytes out = new CoinbaseBytes(256 + outputs.length);
        out.writeBytes(frame.scriptTail());
        out.writeInt(CoinbaseFrame.SEQUENCE);
        CompactSize.write(out, (isRestPaid ? 1L : 0L) + count + frame.demanded().size());
        if (isRestPaid) {
            out.writeOutput(rest, script);
        }
        out.writeBytes(outputs);
        frame.demanded().forEach(output -> out.writeOutput(output.value(), output.script()));
        out.writeBytes(frame.end());
        JobVariant variant = new JobVariant(clientClass, owner, splitId, frame.prefix(), out.toByteArray());
        CoinbaseAudit.assertSum(
                variant.coinbaseSuffix(), frame.scriptTail().length, frame.wholeValue(), frame.end().length);
        CoinbaseAudit.assertSize(variant, frame.extranonceBytes());
        return variant;
    }

    /** Reads a finished coinbase again, from its bytes: what a job pays out, and its size, is asserted, not assumed. */
    static final class CoinbaseAudit {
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
            long sum = CoinbaseBytes.readOutputs(in).stream()
                    .mapToLong(Output::value)
                    .reduce(0, Math::addExact);
            if (sum != expected || in.remaining() != endBytes) {
                throw new IllegalStateException("coinbase pays " + sum + " base units, the template gives " + expected
                        + "; " + in.remaining() + " bytes follow its outputs");
            }
        }

        /**
         * @throws IllegalStateException when the coinbase is larger than its client class can take
         */
        static void assertSize(JobVariant variant, int extranonceBytes) {
            int bytes = variant.coinbasePrefix().length + extranonceBytes + variant.coinbaseSuffix().length;
            if (bytes > variant.clientClass().maxCoinbaseBytes()) {
                throw new IllegalStateException("coinbase of " + bytes + " bytes for " + variant.clientClass()
                        + ", which takes " + variant.clientClass().maxCoinbaseBytes());
            }
        }
    }
}
