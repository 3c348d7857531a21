package io.otedama.block;

import io.otedama.annotation.Internal;
import io.otedama.chain.CompactSize;
import io.otedama.chain.RawTransaction;
import io.otedama.internal.ByteArrays;
import io.otedama.spi.PaymentOutput;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads the coinbase transaction of a serialised block. A layout that the pool never produces causes an {@link
 * IllegalArgumentException} or a {@link BufferUnderflowException}.
 */
@Internal
public final class RawCoinbase {
    private static final int OUTPOINT_BYTES = 36;

    private final byte[] script;

    /** The transaction, positioned at the number of its outputs. */
    private final ByteBuffer body;

    /** @param headerBytes the length of the block's header, including any proof of merged mining */
    public RawCoinbase(byte[] block, int headerBytes) {
        ByteBuffer in = ByteBuffer.wrap(block).order(ByteOrder.LITTLE_ENDIAN).position(headerBytes);
        var unused = CompactSize.read(in);
        body = RawTransaction.parse(block, in.position()).body();
        if (CompactSize.read(body) != 1) {
            throw new IllegalArgumentException("a coinbase has one input");
        }
        body.position(body.position() + OUTPOINT_BYTES);
        script = ByteArrays.take(body, CompactSize.read(body));
        body.position(body.position() + Integer.BYTES);
    }

    /** Returns the input's script, as a big-endian buffer. */
    public ByteBuffer script() {
        return ByteBuffer.wrap(script).asReadOnlyBuffer();
    }

    /** Returns the outputs with a non-zero value, in order. */
    public List<PaymentOutput> outputs() {
        ByteBuffer in = body.duplicate().order(body.order());
        List<PaymentOutput> outputs = new ArrayList<>();
        for (long remaining = CompactSize.read(in); remaining > 0; remaining--) {
            long amount = in.getLong();
            byte[] payee = ByteArrays.take(in, CompactSize.read(in));
            if (amount > 0 && payee.length > 0) {
                outputs.add(new PaymentOutput(payee, amount));
            }
        }
        return outputs;
    }
}
