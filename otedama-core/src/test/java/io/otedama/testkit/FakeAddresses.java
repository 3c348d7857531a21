package io.otedama.testkit;

import io.otedama.chain.Hash256;
import io.otedama.chain.Sha256d;
import java.math.BigInteger;
import java.nio.ByteBuffer;

/** Generates valid P2PKH addresses that nobody owns, for every test network of the Bitcoin family. */
public final class FakeAddresses {
    private static final String ALPHABET = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";
    private static final int VERSION = 0x6f;
    private static final int HASH_BYTES = 20;

    private FakeAddresses() {}

    /** Returns the address for this number; the same number always yields the same address. */
    public static String of(int number) {
        ByteBuffer payload = ByteBuffer.allocate(1 + HASH_BYTES + Integer.BYTES);
        payload.put((byte) VERSION).putInt(number);
        byte[] head = new byte[1 + HASH_BYTES];
        payload.get(0, head);
        payload.put(1 + HASH_BYTES, checksum(head), 0, Integer.BYTES);
        BigInteger remaining = new BigInteger(1, payload.array());
        StringBuilder text = new StringBuilder();
        while (remaining.signum() > 0) {
            BigInteger[] parts = remaining.divideAndRemainder(BigInteger.valueOf(ALPHABET.length()));
            text.append(ALPHABET.charAt(parts[1].intValue()));
            remaining = parts[0];
        }
        return text.reverse().toString();
    }

    private static byte[] checksum(byte[] head) {
        Hash256 hash = Sha256d.of(head);
        return hash.toBytes();
    }
}
