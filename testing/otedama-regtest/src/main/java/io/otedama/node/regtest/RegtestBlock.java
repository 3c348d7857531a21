package io.otedama.node.regtest;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.CompactSize;
import io.otedama.chain.Hash256;
import io.otedama.internal.ByteArrays;
import io.otedama.merged.AuxPowRules;
import io.otedama.pow.ProofOfWork;
import io.otedama.pow.Sha256dProofOfWork;
import java.util.List;

/** An immutable parsed block: a header and its transactions. It is not necessarily valid. */
public final class RegtestBlock {
    private static final int MIN_TRANSACTION_BYTES = 10;

    private final BlockHeader header;
    private final Hash256 hash;
    private final byte[] proof;
    private final List<RegtestTransaction> transactions;

    RegtestBlock(BlockHeader header, Hash256 hash, List<RegtestTransaction> transactions) {
        this(header, hash, new byte[0], transactions);
    }

    private RegtestBlock(BlockHeader header, Hash256 hash, byte[] proof, List<RegtestTransaction> transactions) {
        this.header = header;
        this.hash = hash;
        this.proof = proof;
        this.transactions = List.copyOf(transactions);
    }

    /**
     * Parses the whole array as one block.
     *
     * @throws IllegalArgumentException if it is malformed or has trailing bytes
     */
    public static RegtestBlock parse(byte[] bytes) {
        return parse(bytes, 0, new Sha256dProofOfWork());
    }

    /**
     * Like {@link #parse(byte[])}, for a chain on which an AuxPoW follows headers of a given version.
     *
     * @param mergedVersion that version; 0 if the chain has no AuxPoW
     * @param blockIdAlgorithm the algorithm that hashes a header to the block ID
     */
    static RegtestBlock parse(byte[] bytes, int mergedVersion, ProofOfWork blockIdAlgorithm) {
        return ByteReader.parseAll(bytes, "block", in -> {
            BlockHeader header = BlockHeader.parse(ByteArrays.take(in, BlockHeader.BYTES), 0);
            boolean hasAuxPow = mergedVersion != 0 && header.version() == mergedVersion;
            byte[] proof = ByteArrays.take(in, hasAuxPow ? AuxPowRules.length(bytes, BlockHeader.BYTES) : 0);
            List<RegtestTransaction> transactions =
                    ByteReader.list(in, MIN_TRANSACTION_BYTES, next -> RegtestTransaction.read(next, true));
            return new RegtestBlock(header, blockIdAlgorithm.hash(bytes), proof, transactions);
        });
    }

    /** Returns a copy of this block with the given AuxPoW. */
    RegtestBlock withAuxPow(byte[] auxPow) {
        return new RegtestBlock(header, hash, auxPow, transactions);
    }

    /** Returns the AuxPoW; empty if the block has its own proof of work. */
    byte[] proof() {
        return proof;
    }

    /** Returns the 80-byte header. */
    public BlockHeader header() {
        return header;
    }

    /** Returns the hash that identifies the block in its chain. */
    public Hash256 hash() {
        return hash;
    }

    /** Returns all transactions; in a valid block the coinbase comes first. */
    public List<RegtestTransaction> transactions() {
        return transactions;
    }

    /** Returns the first transaction. */
    public RegtestTransaction coinbase() {
        return transactions.get(0);
    }

    /** Returns the header time in Unix seconds. */
    public long time() {
        return Integer.toUnsignedLong(header.time());
    }

    /** Returns the full serialisation, including witnesses. */
    public byte[] toBytes() {
        ByteWriter out =
                new ByteWriter().writeBytes(header.toBytes()).writeBytes(proof).writeCount(transactions.size());
        transactions.forEach(transaction -> out.writeBytes(transaction.sharedBytes()));
        return out.toBytes();
    }

    /** Returns the size of the full serialisation. */
    public long sizeBytes() {
        return overhead()
                + transactions.stream().mapToLong(RegtestTransaction::sizeBytes).sum();
    }

    /** Returns the size without witnesses. */
    public long baseBytes() {
        return overhead()
                + transactions.stream().mapToLong(RegtestTransaction::baseBytes).sum();
    }

    /** Returns the block's size in weight units (BIP 141). */
    public long weight() {
        return baseBytes() * (RegtestTransaction.WITNESS_SCALE - 1) + sizeBytes();
    }

    private long overhead() {
        return (long) BlockHeader.BYTES + CompactSize.size(transactions.size());
    }

    @Override
    public String toString() {
        return "block " + hash + " on " + header.previousBlock();
    }
}
