package io.otedama.block;

import io.otedama.annotation.Internal;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.error.PoolException;
import io.otedama.spi.PaymentOutput;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;

/**
 * The coinbase of a block in the chain whose script contains the boot number of a pool.
 *
 * @param epochMillis the time in the block's header
 * @param job the lower half of the number of its job
 * @param outputs the outputs with a non-zero value, in order
 */
@Internal
public record ChainCoinbase(
        Hash256 block, int height, long epochMillis, long boot, int job, List<PaymentOutput> outputs) {
    /** How far below an earlier tip a search goes if a reorganisation has removed that tip. */
    private static final int REORG_DEPTH = 100;

    /** A block of the best chain, now or earlier. */
    public record Tip(Hash256 hash, int height) {}

    /**
     * Reads the chain back to an earlier tip, and returns the coinbases with such a boot number, lowest first.
     *
     * @param blocks returns a serialised block; empty to end the search there
     * @throws PoolException if the chain has not reached the earlier tip's height
     */
    public static Deque<ChainCoinbase> since(
            Tip earlier, Tip current, Function<Hash256, Optional<byte[]>> blocks, LongPredicate isBootNumber) {
        if (current.height < earlier.height) {
            throw new PoolException("the node is at height " + current.height + ", which is behind the backup");
        }
        Deque<ChainCoinbase> coinbases = new ArrayDeque<>();
        int lowest = Math.max(1, earlier.height - REORG_DEPTH);
        Hash256 hash = current.hash;
        for (int height = current.height; height >= lowest && !hash.equals(earlier.hash); height--) {
            byte[] raw = blocks.apply(hash).orElse(null);
            if (raw == null) {
                break;
            }
            of(hash, height, raw, isBootNumber).ifPresent(coinbases::addFirst);
            hash = BlockHeader.parse(raw, 0).previousBlock();
        }
        return coinbases;
    }

    /**
     * Reads the coinbase of a serialised block.
     *
     * @return empty if its script has no such boot number, or the block has a layout that the pool never produces
     */
    public static Optional<ChainCoinbase> of(Hash256 block, int height, byte[] raw, LongPredicate isBootNumber) {
        try {
            RawCoinbase coinbase = new RawCoinbase(raw, BlockHeader.BYTES);
            ByteBuffer script = coinbase.script();
            // The bytes before the boot number vary with the node and with merged mining.
            return IntStream.rangeClosed(0, script.limit() - Long.BYTES - Integer.BYTES)
                    .filter(at -> isBootNumber.test(script.getLong(at)))
                    .mapToObj(at -> new ChainCoinbase(
                            block,
                            height,
                            timeOf(raw),
                            script.getLong(at),
                            script.getInt(at + Long.BYTES),
                            coinbase.outputs()))
                    .findFirst();
        } catch (IllegalArgumentException | BufferUnderflowException e) {
            return Optional.empty();
        }
    }

    /** Returns the time in a serialised block's header, in epoch milliseconds. */
    public static long timeOf(byte[] raw) {
        return TimeUnit.SECONDS.toMillis(
                Integer.toUnsignedLong(BlockHeader.parse(raw, 0).time()));
    }

    /** Returns the sum of the outputs, in base units. */
    public long value() {
        return outputs.stream().mapToLong(PaymentOutput::amount).sum();
    }
}
