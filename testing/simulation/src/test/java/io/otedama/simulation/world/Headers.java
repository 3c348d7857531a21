package io.otedama.simulation.world;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Builds and hashes Bitcoin block headers for the simulated miners and upstream pools. */
public final class Headers {
    private static final int HEADER_BYTES = 80;
    static final int NONCE_OFFSET = 76;
    private static final ThreadLocal<MessageDigest> SHA256 = ThreadLocal.withInitial(Headers::sha256);

    private Headers() {}

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }

    public static byte[] sha256d(byte[]... parts) {
        MessageDigest digest = SHA256.get();
        for (byte[] part : parts) {
            digest.update(part);
        }
        return digest.digest(digest.digest());
    }

    public static ByteBuffer header(int version, byte[] previous, byte[] merkleRoot, int time, int bits, int nonce) {
        return ByteBuffer.allocate(HEADER_BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(version)
                .put(previous)
                .put(merkleRoot)
                .putInt(time)
                .putInt(bits)
                .putInt(nonce);
    }

    /** Returns the expected hashes of the hardest target that the header's SHA-256d meets. */
    public static double luck(ByteBuffer header) {
        long top = ByteBuffer.wrap(sha256d(header.array()))
                .order(ByteOrder.LITTLE_ENDIAN)
                .getLong(24);
        return 0x1p63 / ((top >>> 1) + 1.0);
    }

    /** Converts a previous-block hash between the header's byte order and Stratum's. */
    public static byte[] swapWords(byte[] hash) {
        ByteBuffer swapped = ByteBuffer.allocate(hash.length);
        ByteBuffer words = ByteBuffer.wrap(hash).order(ByteOrder.LITTLE_ENDIAN);
        while (words.hasRemaining()) {
            swapped.putInt(words.getInt());
        }
        return swapped.array();
    }
}
