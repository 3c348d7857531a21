package io.otedama.node.wallet;

import io.otedama.chain.CompactSize;
import io.otedama.chain.Hash256;
import io.otedama.chain.RawTransaction;
import io.otedama.chain.Sha256d;
import io.otedama.chain.TemplateTransaction;
import io.otedama.internal.ByteArrays;
import io.otedama.internal.LittleEndian;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.TxOutPoint;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/**
 * The parts of a serialised transaction that the wallet adapter needs.
 *
 * @param inputs in transaction order
 * @param outputs in transaction order; all amounts are positive
 * @param weight in weight units
 */
record PaymentTransaction(Hash256 txid, List<TxOutPoint> inputs, List<PaymentOutput> outputs, int weight) {
    /** Signals that the transaction may be replaced by one with a higher fee (BIP 125). */
    private static final int SEQUENCE = 0xfffffffd;

    private static final int VERSION = 2;
    private static final int LOCK_TIME = 0;
    private static final int BASE_WEIGHT = 3;

    /** @throws IllegalArgumentException if the bytes are not a transaction, or contain MWEB data */
    static PaymentTransaction parse(byte[] bytes) {
        TemplateTransaction parsed = RawTransaction.ofTemplate(bytes, new Sha256d());
        ByteBuffer body = RawTransaction.parse(bytes, 0).body();
        List<TxOutPoint> inputs = new ArrayList<>();
        for (long remaining = CompactSize.read(body); remaining > 0; remaining--) {
            inputs.add(new TxOutPoint(Hash256.ofInternal(ByteArrays.take(body, Hash256.BYTES)), body.getInt()));
            ByteArrays.take(body, CompactSize.read(body)); // skip the script
            body.getInt(); // skip the sequence number
        }
        List<PaymentOutput> outputs = new ArrayList<>();
        for (long remaining = CompactSize.read(body); remaining > 0; remaining--) {
            long amount = body.getLong();
            outputs.add(new PaymentOutput(ByteArrays.take(body, CompactSize.read(body)), amount));
        }
        return new PaymentTransaction(parsed.txid(), inputs, outputs, (int) parsed.weight());
    }

    /**
     * Returns whether a transaction has the version, sequence numbers and lock time that {@link #serialise} writes. The
     * wallet's {@code sendtoaddress} and {@code sendmany} set the lock time to a recent height, against fee sniping.
     */
    static boolean hasPoolFormat(byte[] bytes) {
        try {
            ByteBuffer body = RawTransaction.parse(bytes, 0).body();
            for (long remaining = CompactSize.read(body); remaining > 0; remaining--) {
                ByteArrays.take(body, Hash256.BYTES + Integer.BYTES); // skip the outpoint
                ByteArrays.take(body, CompactSize.read(body)); // skip the script
                if (body.getInt() != SEQUENCE) {
                    return false;
                }
            }
        } catch (IllegalArgumentException e) {
            return false; // such as MWEB data, which the pool never sends
        }
        ByteBuffer buffer = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        return buffer.getInt(0) == VERSION && buffer.getInt(bytes.length - Integer.BYTES) == LOCK_TIME;
    }

    /** Serialises an unsigned transaction that signals RBF. */
    static byte[] serialise(List<TxOutPoint> inputs, List<PaymentOutput> outputs) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        LittleEndian.write(out, VERSION, Integer.BYTES);
        CompactSize.write(out, inputs.size());
        for (TxOutPoint input : inputs) {
            out.writeBytes(input.txid().toBytes());
            LittleEndian.write(out, input.index(), Integer.BYTES);
            out.write(0); // no script yet
            LittleEndian.write(out, SEQUENCE, Integer.BYTES);
        }
        CompactSize.write(out, outputs.size());
        for (PaymentOutput output : outputs) {
            LittleEndian.write(out, output.amount(), Long.BYTES);
            CompactSize.write(out, output.script().length);
            out.writeBytes(output.script());
        }
        LittleEndian.write(out, LOCK_TIME, Integer.BYTES);
        return out.toByteArray();
    }

    /** Returns the virtual size, to which fee rates apply. */
    int virtualBytes() {
        return (weight + BASE_WEIGHT) / (BASE_WEIGHT + 1);
    }

    /** Returns the sum of the outputs, in base units. */
    long outputValue() {
        return outputs.stream().mapToLong(PaymentOutput::amount).sum();
    }
}
