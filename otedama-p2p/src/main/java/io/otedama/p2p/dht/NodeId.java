package io.otedama.p2p.dht;

import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.internal.Sha256;
import io.otedama.p2p.link.PeerKey;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.random.RandomGenerator;

/** A 256-bit Kademlia ID, most significant word first. A pool's ID is the SHA-256 of its public key. */
record NodeId(long a, long b, long c, long d) {
    static final int BITS = 256;

    static NodeId of(PeerKey key) {
        return of(Sha256.digest().digest(Hex.decode(key.text())));
    }

    static NodeId of(Hash256 target) {
        return of(target.toBytes());
    }

    private static NodeId of(byte[] bytes) {
        ByteBuffer words = ByteBuffer.wrap(bytes);
        return new NodeId(words.getLong(), words.getLong(), words.getLong(), words.getLong());
    }

    Hash256 toHash() {
        return Hash256.ofInternal(ByteBuffer.allocate(Hash256.BYTES)
                .putLong(a)
                .putLong(b)
                .putLong(c)
                .putLong(d)
                .array());
    }

    /** Returns the length of the common prefix of the two IDs, from 0 to 256 bits. */
    int sharedBits(NodeId other) {
        long[] xor = distance(other);
        for (int i = 0; i < xor.length; i++) {
            if (xor[i] != 0) {
                return i * Long.SIZE + Long.numberOfLeadingZeros(xor[i]);
            }
        }
        return BITS;
    }

    /**
     * Returns a comparator that orders IDs by XOR distance from this one, closest first. The first word nearly always
     * decides, which avoids allocating arrays.
     */
    Comparator<NodeId> byDistance() {
        return (x, y) ->
                x.a != y.a ? Long.compareUnsigned(x.a ^ a, y.a ^ a) : Arrays.compareUnsigned(distance(x), distance(y));
    }

    private long[] distance(NodeId other) {
        return new long[] {a ^ other.a, b ^ other.b, c ^ other.c, d ^ other.d};
    }

    /**
     * Returns a random ID that shares a prefix of exactly this length with this one.
     *
     * @param bits the prefix length, less than 64; no federation is large enough to need more
     */
    NodeId randomWithSharedBits(int bits, RandomGenerator random) {
        long prefixMask = bits == 0 ? 0 : -1L << (Long.SIZE - bits);
        long flippedBit = 1L << (Long.SIZE - 1 - bits);
        long rest = random.nextLong() & ~prefixMask & ~flippedBit;
        return new NodeId(
                (a & prefixMask) | (~a & flippedBit) | rest, random.nextLong(), random.nextLong(), random.nextLong());
    }
}
