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
 * @param total the sum of all outputs, in base units
 * @param paid the part of {@code total} that goes to the expected script
 */
@SuppressWarnings("removal")
record ForeignCoinbase(int height, long total, long paid) {

    /** Stands for a coinbase that cannot be parsed, which some chains' transaction formats cause. */
    static final ForeignCoinbase UNREADABLE = new ForeignCoinbase(0, 0, 0);

    private static final int OUTPOINT_BYTES = 36;

    /** @param payee the output script to sum up, or null */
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
            // Anywhere else, the miners' extranonce could change what the outputs pay.
            int extranonceAt = job.coinbasePrefix().length;
            if (extranonceAt < in.position() - script.length || extranonceAt + job.extranonceBytes() > in.position()) {
                return UNREADABLE;
            }
            in.position(in.position() + Integer.BYTES);
            return readOutputs(in, Math.max(0, CoinbaseHeight.read(script)), payee);
        } catch (IllegalArgumentException | ArithmeticException e) {
            return UNREADABLE;
        }
    }

    private static ForeignCoinbase readOutputs(ByteBuffer in, int height, byte @Nullable [] payee) {
        long total = 0;
        long paid = 0;
        for (long left = CompactSize.read(in); left > 0; left--) {
            long value = in.getLong();
            if (value < 0) {
                return UNREADABLE;
            }
            total = Math.addExact(total, value);
            paid += Arrays.equals(readScript(in), payee) ? value : 0;
        }
        return new ForeignCoinbase(height, total, paid);
    }

    /** The transaction has been parsed, so the length is within the buffer. */
    private static byte[] readScript(ByteBuffer in) {
        byte[] script = new byte[(int) CompactSize.read(in)];
        in.get(script);
        return script;
    }
}
