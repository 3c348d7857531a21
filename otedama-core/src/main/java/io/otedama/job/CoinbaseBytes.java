package io.otedama.job;

import io.otedama.chain.CompactSize;
import io.otedama.internal.ByteArrays;
import io.otedama.internal.LittleEndian;
import io.otedama.spi.CoinbaseSplitSource.Output;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** A buffer for serialising transaction fields: little-endian integers and CompactSize lengths. Not thread-safe. */
final class CoinbaseBytes extends ByteArrayOutputStream {
    CoinbaseBytes(int expectedBytes) {
        super(expectedBytes);
    }

    /** Returns the serialised size of an output with this script. */
    static int outputSize(byte[] script) {
        return Long.BYTES + CompactSize.size(script.length) + script.length;
    }

    /**
     * Reads the output count, followed by the outputs.
     *
     * @throws java.nio.BufferUnderflowException if the input is truncated
     */
    static List<Output> readOutputs(ByteBuffer in) {
        List<Output> outputs = new ArrayList<>();
        for (long remaining = CompactSize.read(in); remaining != 0; remaining--) {
            long value = in.getLong();
            outputs.add(new Output(ByteArrays.take(in, CompactSize.read(in)), value));
        }
        return outputs;
    }

    void writeInt(int value) {
        LittleEndian.write(this, value, Integer.BYTES);
    }

    /** Writes an output: its value in base units, the script length and the script. */
    void writeOutput(long value, byte[] script) {
        LittleEndian.write(this, value, Long.BYTES);
        CompactSize.write(this, script.length);
        writeBytes(script);
    }
}
