package io.otedama.signer;

import io.otedama.chain.CompactSize;
import io.otedama.chain.Hex;
import io.otedama.internal.LittleEndian;
import io.otedama.signer.UnsignedTransaction.Output;
import io.otedama.spi.TxOutPoint;
import java.io.ByteArrayOutputStream;
import java.util.List;

/** Writes unsigned transactions as a pool does, in hex. */
final class Transactions {
    private Transactions() {}

    static String unsigned(List<TxOutPoint> inputs, List<Output> outputs) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(Hex.decode("02000000"));
        CompactSize.write(out, inputs.size());
        for (TxOutPoint input : inputs) {
            out.writeBytes(input.txid().toBytes());
            LittleEndian.write(out, input.index(), Integer.BYTES);
            out.writeBytes(Hex.decode("00fdffffff"));
        }
        CompactSize.write(out, outputs.size());
        for (Output output : outputs) {
            LittleEndian.write(out, output.amount(), Long.BYTES);
            CompactSize.write(out, output.script().length() / 2);
            out.writeBytes(Hex.decode(output.script()));
        }
        return Hex.encode(out.toByteArray()) + "00000000";
    }
}
