package io.otedama.simulation.world;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;

/**
 * The difficulty and the subsidy of a Bitcoin-like chain at each height. It computes both without the pool's code.
 *
 * @param startHeight the height of the chain's first tip
 * @param bits the compact target before {@link #RETARGET_HEIGHT}
 * @param laterBits the compact target from that height on
 */
public record Schedule(Scale scale, int startHeight, int bits, int laterBits) {
    public static final int HALVING_HEIGHT = 1_050_000;
    public static final int RETARGET_HEIGHT = 521 * 2_016;

    private static final int HALVING_INTERVAL = 210_000;
    private static final long FIRST_SUBSIDY = 5_000_000_000L;
    private static final BigInteger DIFFICULTY_ONE = BigInteger.valueOf(0xffff).shiftLeft(208);

    /** @param workBits the binary logarithm of the expected hashes per block, from 9 to 15 */
    public static Schedule small(int workBits) {
        int bits = 0x1f000000 | (0xffffff >>> (workBits - 8));
        return new Schedule(Scale.SMALL, 0, bits, bits);
    }

    /** Returns a schedule whose difficulty changes by a percentage at {@link #RETARGET_HEIGHT}. */
    public static Schedule mainnet(int startHeight, long difficulty, int retargetPercent) {
        return new Schedule(
                Scale.MAINNET, startHeight, bitsOf(difficulty), bitsOf(difficulty * (100 + retargetPercent) / 100));
    }

    private static int bitsOf(long difficulty) {
        BigInteger target = DIFFICULTY_ONE.divide(BigInteger.valueOf(difficulty));
        int bytes = target.toByteArray().length;
        return bytes << 24 | target.shiftRight(Byte.SIZE * (bytes - 3)).intValueExact();
    }

    int bits(int height) {
        return height < RETARGET_HEIGHT ? bits : laterBits;
    }

    long blockWork(int height) {
        int compact = bits(height);
        BigInteger target = BigInteger.valueOf(compact & 0xffffff).shiftLeft(Byte.SIZE * ((compact >>> 24) - 3));
        return scale == Scale.SMALL
                ? BigInteger.ONE
                        .shiftLeft(256)
                        .divide(target.add(BigInteger.ONE))
                        .longValueExact()
                : scale.workOf(new BigDecimal(DIFFICULTY_ONE)
                        .divide(new BigDecimal(target), MathContext.DECIMAL128)
                        .doubleValue());
    }

    long subsidy(int height) {
        return FIRST_SUBSIDY >> (height / HALVING_INTERVAL);
    }
}
