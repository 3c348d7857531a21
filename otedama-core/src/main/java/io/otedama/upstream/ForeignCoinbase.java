package io.otedama.upstream;

import io.otedama.chain.CoinbaseHeight;
import io.otedama.chain.CompactSize;
import io.otedama.chain.RawTransaction;
import io.otedama.internal.ByteArrays;
import io.otedama.spi.UpstreamJob;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * What the pool reads from an upstream's coinbase transaction.
 *
 * @param height the BIP 34 block height, or 0 if the script does not begin with one
 * @param total the sum of all outputs, in base units; 0 if they cannot be verified
 * @param paid the part of {@code total} that goes to the expected script
 */
record ForeignCoinbase(int height, long total, long paid) {

    /** The placeholder for a coinbase that cannot be parsed, as happens with some chains' transaction formats. */
    static final ForeignCoinbase UNREADABLE = new ForeignCoinbase(0, 0, 0);

    private static final int OUTPOINT_BYTES = 36;

    /**
     * Parses a job's coinbase.
     *
     * @param payee the output script whose payments are summed, or null
     */
    static ForeignCoinbase read(UpstreamJob job, byte @Nullable [] payee) {
        byte[] bytes = ByteArrays.concat(job.coinbasePrefix(), new byte[job.extranonceBytes()], job.coinbaseSuffix());
        try {
            RawTransaction transaction = RawTransaction.parse(bytes, 0);
            ByteBuffer in = transaction.body();
            if (transaction.hasWitness() || CompactSize.read(in) != 1) {
                return UNREADABLE;
            }
            in.position(in.position() + OUTPOINT_BYTES);
            byte[] script = readScript(in);
            boolean extranonceInInput = holdsExtranonce(job, in.position() - script.length, in.position());
            in.position(in.position() + Integer.BYTES);
            int height = Math.max(0, CoinbaseHeight.read(script));
            Outputs outputs = readOutputs(in, job, payee);
            // Anywhere else, the miners' extranonce could change what the outputs pay.
            return extranonceInInput || outputs.extranonceIsInert()
                    ? new ForeignCoinbase(height, outputs.total(), outputs.paid())
                    : new ForeignCoinbase(height, 0, 0);
        } catch (IllegalArgumentException | ArithmeticException e) {
            return UNREADABLE;
        }
    }

    /**
     * The totals of a coinbase's outputs.
     *
     * @param extranonceIsInert whether the extranonce lies in the script of a zero-value output, as DATUM Gateway's
     *     does
     */
    private record Outputs(long total, long paid, boolean extranonceIsInert) {}

    private static Outputs readOutputs(ByteBuffer in, UpstreamJob job, byte @Nullable [] payee) {
        long total = 0;
        long paid = 0;
        boolean inert = false;
        for (long remaining = CompactSize.read(in); remaining > 0; remaining--) {
            long value = in.getLong();
            if (value < 0) {
                throw new IllegalArgumentException("an output has a negative value");
            }
            byte[] script = readScript(in);
            total = Math.addExact(total, value);
            paid += Arrays.equals(script, payee) ? value : 0;
            inert |= value == 0 && holdsExtranonce(job, in.position() - script.length, in.position());
        }
        return new Outputs(total, paid, inert);
    }

    private static boolean holdsExtranonce(UpstreamJob job, int from, int to) {
        int extranonceOffset = job.coinbasePrefix().length;
        return extranonceOffset >= from && extranonceOffset + job.extranonceBytes() <= to;
    }

    /** Reads a length-prefixed script. The transaction has already been parsed, so the length is within the buffer. */
    private static byte[] readScript(ByteBuffer in) {
        byte[] script = new byte[(int) CompactSize.read(in)];
        in.get(script);
        return script;
    }
}
