package io.otedama.coin;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.CompactSize;
import io.otedama.chain.Hash256;
import io.otedama.chain.RawTransaction;
import io.otedama.internal.ByteArrays;
import io.otedama.merged.AuxPowRules;
import io.otedama.spi.PaymentOutput;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;

/**
 * The coinbase of a block in the chain whose script contains the boot number of a pool.
 *
 * @param epochMillis the time in the block's header
 * @param outputs the outputs with a non-zero value, in order
 */
record ChainCoinbase(Hash256 block, int height, long epochMillis, long boot, List<PaymentOutput> outputs) {
    private static final int OUTPOINT_BYTES = 36;

    /**
     * Reads the coinbase of a serialised block.
     *
     * @return empty if its script has no such boot number, or the block has a layout that the pool never produces
     */
    static Optional<ChainCoinbase> of(Hash256 block, int height, byte[] raw, LongPredicate isBootNumber) {
        try {
            ByteBuffer body = atInputScript(raw, BlockHeader.BYTES);
            ByteBuffer script = ByteBuffer.wrap(ByteArrays.take(body, CompactSize.read(body)));
            body.position(body.position() + Integer.BYTES);
            long millis = TimeUnit.SECONDS.toMillis(
                    Integer.toUnsignedLong(BlockHeader.parse(raw, 0).time()));
            // The bytes before the boot number vary with the node and with merged mining.
            return IntStream.rangeClosed(0, script.limit() - Long.BYTES)
                    .mapToObj(script::getLong)
                    .filter(isBootNumber::test)
                    .findFirst()
                    .map(boot -> new ChainCoinbase(block, height, millis, boot, outputs(body)));
        } catch (IllegalArgumentException | BufferUnderflowException e) {
            return Optional.empty();
        }
    }

    /** Returns the coinbase outputs with a non-zero value of a serialised block; empty if it cannot be parsed. */
    static Optional<List<PaymentOutput>> outputsOf(byte[] raw, boolean hasAuxPow) {
        try {
            ByteBuffer body = atInputScript(
                    raw, BlockHeader.BYTES + (hasAuxPow ? AuxPowRules.length(raw, BlockHeader.BYTES) : 0));
            var unused = ByteArrays.take(body, CompactSize.read(body) + Integer.BYTES);
            return Optional.of(outputs(body));
        } catch (IllegalArgumentException | BufferUnderflowException e) {
            return Optional.empty();
        }
    }

    /** Returns the block's first transaction, positioned at the length of its input script. */
    private static ByteBuffer atInputScript(byte[] raw, int headerBytes) {
        ByteBuffer in = ByteBuffer.wrap(raw).order(ByteOrder.LITTLE_ENDIAN).position(headerBytes);
        var unused = CompactSize.read(in);
        ByteBuffer body = RawTransaction.parse(raw, in.position()).body();
        if (CompactSize.read(body) != 1) {
            throw new IllegalArgumentException("a coinbase has one input");
        }
        return body.position(body.position() + OUTPOINT_BYTES);
    }

    private static List<PaymentOutput> outputs(ByteBuffer in) {
        List<PaymentOutput> outputs = new ArrayList<>();
        for (long remaining = CompactSize.read(in); remaining > 0; remaining--) {
            long amount = in.getLong();
            byte[] script = ByteArrays.take(in, CompactSize.read(in));
            if (amount > 0 && script.length > 0) {
                outputs.add(new PaymentOutput(script, amount));
            }
        }
        return outputs;
    }

    /** Returns the sum of the outputs, in base units. */
    long value() {
        return outputs.stream().mapToLong(PaymentOutput::amount).sum();
    }
}
