package io.otedama.upstream;

import io.otedama.chain.Target;
import java.math.BigInteger;

/**
 * The upper 128 bits of a target, which is as much of a share's hash as the pipeline keeps. Work is limited to 128
 * bits, so every usable target has at least one bit set in this upper half.
 */
record Threshold(long high, long low) {

    static Threshold of(Target target) {
        BigInteger value = target.toBigInteger();
        return new Threshold(
                value.shiftRight(3 * Long.SIZE).longValue(),
                value.shiftRight(2 * Long.SIZE).longValue());
    }

    boolean isMetBy(long proofHigh, long proofLow) {
        return proofHigh == high ? Long.compareUnsigned(proofLow, low) <= 0 : Long.compareUnsigned(proofHigh, high) < 0;
    }

    boolean isHarderThan(Threshold other) {
        return !isMetBy(other.high, other.low);
    }
}
