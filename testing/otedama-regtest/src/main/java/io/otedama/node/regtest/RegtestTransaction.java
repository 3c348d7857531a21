package io.otedama.node.regtest;

import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import io.otedama.chain.Sha256d;
import io.otedama.internal.ByteArrays;
import io.otedama.internal.Calls;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A transaction, immutable, with its ids computed once.
 *
 * <pre>
 *   version 4 | [00 01] | inputs | outputs | [witness of each input] | lock time 4
 *   txid  = hash without the parts in brackets, wtxid = hash with them
 * </pre>
 */
public final class RegtestTransaction {
    /** A base byte counts four weight units, a witness byte one. */
    static final int WITNESS_SCALE = 4;

    private static final int MIN_INPUT_BYTES = 41;
    private static final int MIN_OUTPUT_BYTES = 9;

    private final int version;
    private final List<TxInput> inputs;
    private final List<TxOutput> outputs;
    private final int lockTime;
    private final byte[] bytes;
    private final int baseBytes;
    private final Hash256 txid;
    private final Hash256 wtxid;

    RegtestTransaction(int version, List<TxInput> inputs, List<TxOutput> outputs, int lockTime) {
        this.version = version;
        this.inputs = List.copyOf(inputs);
        this.outputs = List.copyOf(outputs);
        this.lockTime = lockTime;
        byte[] base = serialise(false);
        this.bytes = hasWitness() ? serialise(true) : base;
        this.baseBytes = base.length;
        this.txid = Sha256d.of(base);
        this.wtxid = hasWitness() ? Sha256d.of(bytes) : txid;
    }

    /**
     * Parses the whole array as one transaction. A transaction without inputs can look like one with a witness; like
     * Bitcoin Core, this tries the witness format first.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static RegtestTransaction parse(byte[] bytes) {
        return Calls.parsed(() -> ByteReader.parseAll(bytes, "transaction", in -> read(in, true)))
                .orElseGet(() -> ByteReader.parseAll(bytes, "transaction", in -> read(in, false)));
    }

    static RegtestTransaction read(ByteBuffer in, boolean allowWitness) {
        int version = in.getInt();
        boolean witness =
                allowWitness && in.remaining() > 1 && in.get(in.position()) == 0 && in.get(in.position() + 1) != 0;
        if (witness && (in.get() != 0 || in.get() != 1)) {
            throw new IllegalArgumentException("unknown transaction flag");
        }
        List<TxInput> inputs = ByteReader.list(in, MIN_INPUT_BYTES, RegtestTransaction::readInput);
        List<TxOutput> outputs =
                ByteReader.list(in, MIN_OUTPUT_BYTES, next -> new TxOutput(next.getLong(), ByteReader.varBytes(next)));
        if (witness) {
            inputs.replaceAll(input -> input.withWitness(ByteReader.list(in, 1, ByteReader::varBytes)));
            if (inputs.stream().allMatch(input -> input.witness().isEmpty())) {
                throw new IllegalArgumentException("superfluous witness record");
            }
        }
        return new RegtestTransaction(version, inputs, outputs, in.getInt());
    }

    private static TxInput readInput(ByteBuffer in) {
        OutPoint previous = new OutPoint(Hash256.ofInternal(ByteArrays.take(in, Hash256.BYTES)), in.getInt());
        return new TxInput(previous, ByteReader.varBytes(in), in.getInt(), List.of());
    }

    private byte[] serialise(boolean withWitness) {
        ByteWriter out = new ByteWriter().writeInt(version);
        if (withWitness) {
            out.writeByte(0).writeByte(1);
        }
        out.writeCount(inputs.size());
        for (TxInput input : inputs) {
            out.writeBytes(input.previous().txid().toBytes())
                    .writeInt(input.previous().index());
            out.writeVarBytes(input.script()).writeInt(input.sequence());
        }
        out.writeCount(outputs.size());
        outputs.forEach(output -> out.writeLong(output.value()).writeVarBytes(output.script()));
        if (withWitness) {
            for (TxInput input : inputs) {
                out.writeCount(input.witness().size());
                input.witness().forEach(out::writeVarBytes);
            }
        }
        return out.writeInt(lockTime).toBytes();
    }

    /** Returns the version field of the transaction. */
    public int version() {
        return version;
    }

    @Internal
    public List<TxInput> inputs() {
        return inputs;
    }

    /** Returns the outputs, in order. */
    public List<TxOutput> outputs() {
        return outputs;
    }

    /** Returns the output at an index, or null if there is none. */
    @Nullable
    TxOutput output(int index) {
        return index < 0 || index >= outputs.size() ? null : outputs.get(index);
    }

    /** Returns the height or time before which it is not final. */
    public int lockTime() {
        return lockTime;
    }

    /** Returns a copy of the full serialisation, including witnesses. */
    public byte[] toBytes() {
        return bytes.clone();
    }

    /** Returns the full serialisation. The array is shared and must not be modified. */
    byte[] sharedBytes() {
        return bytes;
    }

    /** Returns the size of the full serialisation. */
    public int sizeBytes() {
        return bytes.length;
    }

    /** Returns the size without witnesses. */
    public int baseBytes() {
        return baseBytes;
    }

    /** Returns its size in weight units (BIP 141). */
    public long weight() {
        return (long) baseBytes * (WITNESS_SCALE - 1) + bytes.length;
    }

    /** Returns the hash without witness data, by which inputs refer to it. */
    public Hash256 txid() {
        return txid;
    }

    /** Returns the hash that includes the witness data. */
    public Hash256 wtxid() {
        return wtxid;
    }

    /** Returns whether any input has witness data. */
    public boolean hasWitness() {
        return inputs.stream().anyMatch(input -> !input.witness().isEmpty());
    }

    /** Returns whether it creates new coins instead of spending outputs. */
    public boolean isCoinbase() {
        return inputs.size() == 1 && inputs.get(0).previous().equals(OutPoint.NONE);
    }

    /** Returns the sum of all outputs, in base units. */
    public long outputValue() {
        return outputs.stream().mapToLong(TxOutput::value).sum();
    }

    @Override
    public String toString() {
        return "transaction " + txid;
    }
}
