package io.otedama.coin.restore;

import io.otedama.block.RawCoinbase;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.spi.PaymentOutput;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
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
    /**
     * Reads the coinbase of a serialised block.
     *
     * @return empty if its script has no such boot number, or the block has a layout that the pool never produces
     */
    static Optional<ChainCoinbase> of(Hash256 block, int height, byte[] raw, LongPredicate isBootNumber) {
        try {
            RawCoinbase coinbase = new RawCoinbase(raw, BlockHeader.BYTES);
            ByteBuffer script = coinbase.script();
            long millis = TimeUnit.SECONDS.toMillis(
                    Integer.toUnsignedLong(BlockHeader.parse(raw, 0).time()));
            // The bytes before the boot number vary with the node and with merged mining.
            return IntStream.rangeClosed(0, script.limit() - Long.BYTES)
                    .mapToObj(script::getLong)
                    .filter(isBootNumber::test)
                    .findFirst()
                    .map(boot -> new ChainCoinbase(block, height, millis, boot, coinbase.outputs()));
        } catch (IllegalArgumentException | BufferUnderflowException e) {
            return Optional.empty();
        }
    }

    /** Returns the sum of the outputs, in base units. */
    long value() {
        return outputs.stream().mapToLong(PaymentOutput::amount).sum();
    }
}
