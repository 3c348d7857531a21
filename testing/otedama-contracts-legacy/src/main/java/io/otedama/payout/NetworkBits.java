package io.otedama.payout;

import java.math.BigInteger;

/** The former name of {@link io.otedama.contract.NetworkBits}, which new tests should use. */
public final class NetworkBits {
    public static final int MAINNET = io.otedama.contract.NetworkBits.MAINNET;
    public static final int TWICE_MAINNET = io.otedama.contract.NetworkBits.TWICE_MAINNET;

    private NetworkBits() {}

    public static int ofWork(long work) {
        return io.otedama.contract.NetworkBits.ofWork(work);
    }

    public static BigInteger workOf(int bits) {
        return io.otedama.contract.NetworkBits.workOf(bits);
    }
}
