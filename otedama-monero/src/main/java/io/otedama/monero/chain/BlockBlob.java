package io.otedama.monero.chain;

import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A Monero block template up to major version {@value #NEWEST_VERSION}, with space reserved in its miner transaction.
 * It derives the hashing blob, the block id and the block for any reserved bytes and nonce. Immutable.
 *
 * <pre>
 *   block         header | miner transaction | count | transaction ids
 *   header        major, minor, time (varints) | parent 32 | nonce 4
 *   hashing blob  header | merkle root 32 | count including the miner transaction
 * </pre>
 */
public final class BlockBlob {
    /** The next hard fork changes the hash function and this layout. */
    public static final int NEWEST_VERSION = 16;

    public static final int RESERVED_BYTES = 16;
    public static final int NONCE_BYTES = 4;

    private static final int GENERATION_INPUT = 0xff;
    private static final int TAGGED_KEY_OUTPUT = 3;
    private static final byte[] EMPTY_SIGNATURES_HASH = Keccak.hash(new byte[1]);

    private final byte[] template;
    private final int headerBytes;
    private final int prefixEnd;
    private final int reservedOffset;
    private final int transactions;
    private final List<byte[]> branch;

    /**
     * @param reservedOffset where the daemon has left {@value #RESERVED_BYTES} bytes for the pool
     * @throws IllegalArgumentException if the bytes are not such a template
     */
    public BlockBlob(byte[] template, int reservedOffset) {
        this.template = template.clone();
        this.reservedOffset = reservedOffset;
        ByteBuffer in = ByteBuffer.wrap(this.template);
        try {
            readParent(in);
            skip(in, NONCE_BYTES);
            headerBytes = in.position();
            int extraStart = skipMinerTransactionPrefix(in);
            prefixEnd = in.position();
            require(in.get() == 0, "the miner transaction has signatures");
            require(
                    reservedOffset >= extraStart && reservedOffset <= prefixEnd - RESERVED_BYTES,
                    "the reserved bytes are outside the miner transaction's extra field");
            long count = VarInt.read(in);
            require(
                    count == in.remaining() / Keccak.BYTES && in.remaining() % Keccak.BYTES == 0,
                    "the transaction count does not match the length");
            transactions = (int) count;
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("the block is truncated", e);
        }
        branch = firstLeafBranch(in, transactions);
    }

    /** Returns a serialised block's major version, which is readable even if the rest has an unknown layout. */
    public static long majorVersion(byte[] block) {
        require(block.length > 0, "the block is empty");
        return Byte.toUnsignedInt(block[0]);
    }

    /**
     * Returns the id of a serialised block's parent.
     *
     * @throws IllegalArgumentException if the bytes do not start with a header
     */
    public static Hash256 parentOf(byte[] block) {
        try {
            return readParent(ByteBuffer.wrap(block));
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("the block is truncated", e);
        }
    }

    private static Hash256 readParent(ByteBuffer in) {
        VarInt.read(in); // major version
        VarInt.read(in); // minor version
        VarInt.read(in); // time
        byte[] parent = new byte[Keccak.BYTES];
        in.get(parent);
        return asId(parent);
    }

    /**
     * Converts a hash to an ID that prints as in block explorers. Monero prints hashes in byte order, and
     * {@link Hash256} in reverse.
     */
    private static Hash256 asId(byte[] hash) {
        return Hash256.ofInternal(Hex.reversed(hash));
    }

    /** Skips the prefix and returns the offset of its last field, {@code extra}. */
    private static int skipMinerTransactionPrefix(ByteBuffer in) {
        require(VarInt.read(in) == 2, "the miner transaction does not have version 2");
        VarInt.read(in); // unlock height
        require(
                VarInt.read(in) == 1 && (in.get() & 0xff) == GENERATION_INPUT,
                "the first transaction is not a coinbase");
        VarInt.read(in); // height
        for (long outputs = VarInt.read(in); outputs > 0; outputs--) {
            VarInt.read(in); // amount
            skip(in, in.get() == TAGGED_KEY_OUTPUT ? Keccak.BYTES + 1 : Keccak.BYTES);
        }
        long extraBytes = VarInt.read(in);
        int extraStart = in.position();
        skip(in, extraBytes);
        return extraStart;
    }

    private static void skip(ByteBuffer in, long bytes) {
        require(bytes >= 0 && bytes <= in.remaining(), "the block is truncated");
        in.position(in.position() + (int) bytes);
    }

    /**
     * Returns the siblings on the path from the miner transaction to the merkle root. Monero first pairs up as many of
     * the last leaves as it takes to leave a power of two, and then halves each level.
     */
    private static List<byte[]> firstLeafBranch(ByteBuffer ids, int count) {
        List<byte[]> level = new ArrayList<>();
        // A placeholder for the miner transaction; hashes that include it are not used.
        level.add(new byte[Keccak.BYTES]);
        for (int i = 0; i < count; i++) {
            byte[] id = new byte[Keccak.BYTES];
            ids.get(id);
            level.add(id);
        }
        List<byte[]> branch = new ArrayList<>();
        while (level.size() > 1) {
            int unpaired = 2 * Integer.highestOneBit(level.size() - 1) - level.size();
            if (unpaired == 0) {
                branch.add(level.get(1));
            }
            List<byte[]> next = new ArrayList<>(level.subList(0, unpaired));
            for (int i = unpaired; i < level.size(); i += 2) {
                next.add(Keccak.hash(level.get(i), level.get(i + 1)));
            }
            level = next;
        }
        return List.copyOf(branch);
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }

    /** Returns the block's time in seconds since 1970. */
    public long time() {
        ByteBuffer in = ByteBuffer.wrap(template);
        VarInt.read(in);
        VarInt.read(in);
        return VarInt.read(in);
    }

    /** Returns what miners hash: the header with this nonce, and the root of the tree with these reserved bytes. */
    public byte[] hashingBlob(byte[] reserved, byte[] nonce) {
        byte[] headerAndPrefix = fill(Arrays.copyOf(template, prefixEnd), reserved, nonce);
        byte[] prefixHash = Keccak.hash(Arrays.copyOfRange(headerAndPrefix, headerBytes, prefixEnd));
        byte[] node = Keccak.hash(prefixHash, EMPTY_SIGNATURES_HASH, new byte[Keccak.BYTES]);
        for (byte[] sibling : branch) {
            node = Keccak.hash(node, sibling);
        }
        byte[] leaves = VarInt.encode(transactions + 1L);
        return ByteBuffer.allocate(headerBytes + Keccak.BYTES + leaves.length)
                .put(headerAndPrefix, 0, headerBytes)
                .put(node)
                .put(leaves)
                .array();
    }

    /** Returns the whole block with these reserved bytes and this nonce. */
    public byte[] block(byte[] reserved, byte[] nonce) {
        return fill(template.clone(), reserved, nonce);
    }

    private byte[] fill(byte[] block, byte[] reserved, byte[] nonce) {
        System.arraycopy(nonce, 0, block, headerBytes - NONCE_BYTES, NONCE_BYTES);
        System.arraycopy(reserved, 0, block, reservedOffset, RESERVED_BYTES);
        return block;
    }

    /** Returns the id of the block that has this hashing blob. */
    public static Hash256 idOf(byte[] hashingBlob) {
        return asId(Keccak.hash(VarInt.encode(hashingBlob.length), hashingBlob));
    }
}
