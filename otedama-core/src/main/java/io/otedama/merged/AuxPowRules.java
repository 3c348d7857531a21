package io.otedama.merged;

import io.otedama.annotation.Internal;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.CompactSize;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.MerkleTree;
import io.otedama.chain.RawTransaction;
import io.otedama.chain.Sha256d;
import io.otedama.chain.Target;
import io.otedama.internal.ByteArrays;
import io.otedama.internal.LittleEndian;
import io.otedama.job.Solution;
import io.otedama.pow.PowHasher;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Builds and validates AuxPoW proofs. It applies the daemon's checks in the same order and with the same error texts,
 * because a daemon reports the reason for a rejection only in its own log. Stateless.
 *
 * <p>A serialised proof contains, in this order:
 *
 * <ul>
 *   <li>the parent block's coinbase transaction;
 *   <li>a 32-byte hash that is never read;
 *   <li>the coinbase's merkle branch in the parent block (length, hashes and index);
 *   <li>the chain's branch in the merged-mining tree (length, hashes and slot);
 *   <li>the 80-byte parent header.
 * </ul>
 */
@Internal
public final class AuxPowRules {
    /** The maximum length of a branch in the merged-mining tree. */
    static final int MAX_BRANCH = 30;

    private static final int MAX_ROOT_OFFSET_WITHOUT_MAGIC = 20;

    private final byte[] script;
    private final Hash256 coinbaseId;
    private final List<Hash256> coinbaseBranch;
    private final int coinbaseIndex;
    private final List<Hash256> treeBranch;
    private final int slot;
    private final byte[] parentHeader;
    private final int length;

    private AuxPowRules(byte[] bytes, int offset) {
        RawTransaction coinbase = parseCoinbase(bytes, offset);
        byte[] stripped = coinbase.withoutWitness();
        ByteBuffer body = coinbase.body();
        if (stripped.length != coinbase.length() || CompactSize.read(body) == 0) {
            throw new IllegalArgumentException(
                    "the AuxPoW's parent coinbase has no input, or is serialised with a witness");
        }
        ByteArrays.take(body, Hash256.BYTES + Integer.BYTES);
        this.script = ByteArrays.take(body, CompactSize.read(body));
        this.coinbaseId = Sha256d.of(stripped);
        ByteBuffer in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).position(offset + coinbase.length());
        ByteArrays.take(in, Hash256.BYTES);
        this.coinbaseBranch = readBranch(in);
        this.coinbaseIndex = in.getInt();
        this.treeBranch = readBranch(in);
        this.slot = in.getInt();
        this.parentHeader = ByteArrays.take(in, BlockHeader.BYTES);
        this.length = in.position() - offset;
    }

    /**
     * Returns why a daemon would reject this proof.
     *
     * @param block the header hash of the merge-mined block
     * @param target the target of that block
     * @param hasher computes the proof of work that both chains share
     * @return the violated rule, or an empty string if the proof is valid
     * @throws IllegalArgumentException if the bytes are truncated or are not an AuxPoW
     */
    public static String fault(byte[] proof, Hash256 block, int chainId, Target target, PowHasher hasher) {
        AuxPowRules rules = read(proof, 0);
        String violation = rules.checkStructure(block, chainId);
        if (!violation.isEmpty()) {
            return violation;
        }
        byte[] powHash = new byte[Hash256.BYTES];
        hasher.hash(rules.parentHeader, 0, powHash, 0);
        return target.isMetBy(powHash, 0) ? "" : "AUX proof of work failed";
    }

    /**
     * Returns the length in bytes of the AuxPoW that starts at {@code offset}.
     *
     * @throws IllegalArgumentException if the bytes there are not an AuxPoW
     */
    public static int length(byte[] bytes, int offset) {
        return read(bytes, offset).length;
    }

    /** Builds the proof that a header of the primary chain solves a block of a merge-mined chain. */
    static byte[] proof(Solution solution, MergedJob.Child child) {
        ByteArrayOutputStream out = new ByteArrayOutputStream(1024);
        out.writeBytes(solution.coinbase());
        out.writeBytes(Hash256.ZERO.toBytes()); // This field used to hold the header's hash; no daemon reads it.
        writeBranch(out, solution.job().merkleBranch(), 0);
        writeBranch(out, child.branch(), child.slot());
        out.writeBytes(solution.header());
        return out.toByteArray();
    }

    private static void writeBranch(ByteArrayOutputStream out, List<Hash256> branch, int index) {
        CompactSize.write(out, branch.size());
        branch.forEach(node -> out.writeBytes(node.toBytes()));
        LittleEndian.write(out, index, Integer.BYTES);
    }

    private static AuxPowRules read(byte[] bytes, int offset) {
        try {
            return new AuxPowRules(bytes, offset);
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("the AuxPoW is truncated", e);
        }
    }

    private static RawTransaction parseCoinbase(byte[] bytes, int offset) {
        try {
            return RawTransaction.parse(bytes, offset);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "the AuxPoW's parent coinbase is not a valid transaction: " + e.getMessage(), e);
        }
    }

    private String checkStructure(Hash256 block, int chainId) {
        BlockHeader header = BlockHeader.parse(parentHeader, 0);
        if (coinbaseIndex != 0) {
            return "AuxPow is not a generate";
        }
        if (header.version() >>> 16 == chainId) {
            return "Aux POW parent has our chain ID";
        }
        if (treeBranch.size() > MAX_BRANCH) {
            return "Aux POW chain merkle branch too long";
        }
        if (!MerkleTree.fold(coinbaseId, coinbaseBranch).equals(header.merkleRoot())) {
            return "Aux POW merkle root incorrect";
        }
        return checkCommitment(Hex.reversed(root(block, treeBranch, slot).toBytes()), chainId);
    }

    /** Computes the merkle root from a leaf, its branch and its slot. */
    static Hash256 root(Hash256 leaf, List<Hash256> branch, int slot) {
        Hash256 node = leaf;
        for (int i = 0; i < branch.size(); i++) {
            Hash256 sibling = branch.get(i);
            boolean right = (slot >>> i & 1) == 1;
            node = MerkleTree.fold(right ? sibling : node, List.of(right ? node : sibling));
        }
        return node;
    }

    private String checkCommitment(byte[] root, int chainId) {
        int magicIndex = indexOf(MergedJob.MAGIC, 0);
        int rootIndex = indexOf(root, 0);
        if (rootIndex < 0) {
            return "Aux POW missing chain merkle root in parent coinbase";
        }
        if (magicIndex >= 0 && indexOf(MergedJob.MAGIC, magicIndex + 1) >= 0) {
            return "Multiple merged mining headers in coinbase";
        }
        if (magicIndex >= 0 && magicIndex + MergedJob.MAGIC.length != rootIndex) {
            return "Merged mining header is not just before chain merkle root";
        }
        if (magicIndex < 0 && rootIndex > MAX_ROOT_OFFSET_WITHOUT_MAGIC) {
            return "Aux POW chain merkle root must start in the first 20 bytes of the parent coinbase";
        }
        ByteBuffer rest = ByteBuffer.wrap(script).order(ByteOrder.LITTLE_ENDIAN).position(rootIndex + root.length);
        if (rest.remaining() < 2 * Integer.BYTES) {
            return "Aux POW missing chain merkle tree size and nonce in parent coinbase";
        }
        int size = 1 << treeBranch.size();
        if (rest.getInt() != size) {
            return "Aux POW merkle branch size does not match parent coinbase";
        }
        return MergedTree.slot(chainId, rest.getInt(), size) == slot ? "" : "Aux POW wrong index";
    }

    private int indexOf(byte[] pattern, int from) {
        for (int i = from; i + pattern.length <= script.length; i++) {
            if (Arrays.equals(script, i, i + pattern.length, pattern, 0, pattern.length)) {
                return i;
            }
        }
        return -1;
    }

    private static List<Hash256> readBranch(ByteBuffer in) {
        List<Hash256> nodes = new ArrayList<>();
        for (long left = CompactSize.read(in); left != 0; left--) {
            nodes.add(Hash256.ofInternal(ByteArrays.take(in, Hash256.BYTES)));
        }
        return nodes;
    }
}
