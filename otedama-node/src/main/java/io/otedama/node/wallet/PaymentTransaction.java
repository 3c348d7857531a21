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
import java.util.ArrayList;
import java.util.List;

/**
 * A serialised transaction, taken apart as far as a payer must know it.
 *
 * @param inputs in order
 * @param outputs in order; none is of 0
 * @param weight in weight units
 */
record PaymentTransaction(Hash256 txid, List<TxOutPoint> inputs, List<PaymentOutput> outputs, int weight) {
    /** Signals that the transaction may be replaced by one with a higher fee (BIP 125). */
    private static final int SEQUENCE = 0xfffffffd;

    private static final int VERSION = 2;
    private static final int BASE_WEIGHT = 3;

    /**
     * @throws IllegalArgumentException when it is no transaction, or one with parts outside the base chain
     */
    static PaymentTransaction parse(byte[] bytes) {
        TemplateTransaction whole = RawTransaction.ofTemplate(bytes, new Sha256d());
        ByteBuffer body = RawTransaction.parse(bytes, 0).body();
        List<TxOutPoint> inputs = new ArrayList<>();
        for (long left = CompactSize.read(body); left > 0; left--) {
            inputs.add(new TxOutPoint(Hash256.ofInternal(ByteArrays.take(body, Hash256.BYTES)), body.getInt()));
            ByteArrays.take(body, CompactSize.read(body)); // its script
            body.getInt(); // its sequence number
        }
        List<PaymentOutput> outputs = new ArrayList<>();
        for (long left = CompactSize.read(body); left > 0; left--) {
            long amount = body.getLong();
            outputs.add(new PaymentOutput(ByteArrays.take(body, CompactSize.read(body)), amount));
        }
        return new PaymentTransaction(whole.txid(), inputs, outputs, (int) whole.weight());
    }

    /** An unsigned one. */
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
        LittleEndian.write(out, 0, Integer.BYTES);
        return out.toByteArray();
    }

    /** Virtual ones: what fee rates are about. */
    int bytes() {
        return (weight + BASE_WEIGHT) / (BASE_WEIGHT + 1);
    }

    /** Sum of the outputs, base units. */
    long outputValue() {
        return outputs.stream().mapToLong(PaymentOutput::amount).sum();
    }
}
