package io.otedama.node.regtest;

import io.otedama.chain.CompactSize;
import io.otedama.internal.LittleEndian;
import java.io.ByteArrayOutputStream;

/** Writes Bitcoin's serialisation: little-endian integers, counted byte strings. */
final class ByteWriter {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    ByteWriter writeByte(int value) {
        out.write(value);
        return this;
    }

    ByteWriter writeInt(int value) {
        LittleEndian.write(out, value, Integer.BYTES);
        return this;
    }

    ByteWriter writeLong(long value) {
        LittleEndian.write(out, value, Long.BYTES);
        return this;
    }

    ByteWriter writeCount(int value) {
        CompactSize.write(out, value);
        return this;
    }

    ByteWriter writeBytes(byte[] bytes) {
        out.write(bytes, 0, bytes.length);
        return this;
    }

    ByteWriter writeVarBytes(byte[] bytes) {
        return writeCount(bytes.length).writeBytes(bytes);
    }

    byte[] toBytes() {
        return out.toByteArray();
    }
}
