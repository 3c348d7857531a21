package io.otedama.contract;

import io.otedama.chain.Target;
import io.otedama.chain.Work;
import java.math.BigInteger;

/** Compact network targets for round numbers of expected hashes. */
public final class NetworkBits {
    /** A difficulty of 1.5·10<sup>14</sup>, as on Bitcoin's mainnet. A block takes 2<sup>79</sup> hashes. */
    public static final int MAINNET = 0x1701e064;

    /** Twice the difficulty of {@link #MAINNET}. */
    public static final int TWICE_MAINNET = 0x1700f032;

    private NetworkBits() {}

    /**
     * Returns the compact target whose work is exactly this.
     *
     * @param work expected hashes, 2 to 32,000, because compact targets have at least 15 bits of precision
     */
    public static int ofWork(long work) {
        BigInteger target =
                BigInteger.ONE.shiftLeft(256).divide(BigInteger.valueOf(work)).subtract(BigInteger.ONE);
        int bits = Target.of(target).toCompact();
        if (!workOf(bits).equals(BigInteger.valueOf(work))) {
            throw new IllegalArgumentException("no compact target has a work of " + work);
        }
        return bits;
    }

    /** Returns the expected hashes per block. */
    public static BigInteger workOf(int bits) {
        return Work.of(Target.ofCompact(bits)).toBigInteger();
    }
}
