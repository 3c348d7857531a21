package io.otedama.stratum.v2.message;

import io.otedama.chain.Hash256;
import io.otedama.chain.Target;
import io.otedama.stratum.v2.frame.FrameException;
import io.otedama.stratum.v2.frame.FrameWriter;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * The wire types of message fields, named as in the specification. The first one listed for a Java type is its
 * default.
 */
@SuppressWarnings("ImmutableEnumChecker") // Method references are stateless.
enum FieldType {
    BOOL(boolean.class, FrameWriter::putBool, MessageReader::bool),
    U16(int.class, FrameWriter::putU16, MessageReader::u16),
    U8(int.class, FrameWriter::putU8, MessageReader::u8),
    U32(long.class, FrameWriter::putU32, MessageReader::u32),
    U64(long.class, FrameWriter::putU64, MessageReader::u64),
    OPTION_U32(long.class, FrameWriter::putOption, MessageReader::option),
    F32(float.class, FrameWriter::putF32, MessageReader::f32),
    U256(Hash256.class, FrameWriter::putU256, MessageReader::hash),
    U256_TARGET(Target.class, FrameWriter::putU256, MessageReader::target),
    STR0_255(String.class, FrameWriter::putString255, MessageReader::text),
    B0_64K(0xffff),
    B0_255(0xff),
    B0_32(32),
    B0_8(8),
    SEQ0_64K_U16(int[].class, FrameWriter::putU16s, MessageReader::u16s),
    SEQ0_64K_U32(long[].class, FrameWriter::putU32s, MessageReader::u32s),
    SEQ0_255_U256(List.class, FrameWriter::putHashes255, (in, name) -> in.hashes(name, in.u8(name))),
    SEQ0_64K_U256(List.class, FrameWriter::putHashes64K, (in, name) -> in.hashes(name, in.u16(name))),
    SEQ0_64K_B0_16M(List.class, FrameWriter::putTransactions, MessageReader::transactions);

    /** Reads the next field; its name is used in error messages. */
    private interface Getter<T> {
        T get(MessageReader in, String name) throws FrameException;
    }

    private final Class<?> javaType;
    private final BiConsumer<FrameWriter, Object> putter;
    private final Getter<?> getter;

    @SuppressWarnings("unchecked") // A component with this field type always holds a value of type T.
    <T> FieldType(Class<?> javaType, BiConsumer<FrameWriter, T> putter, Getter<T> getter) {
        this.javaType = javaType;
        this.putter = (BiConsumer<FrameWriter, Object>) putter;
        this.getter = getter;
    }

    /** Creates a type for a length-prefixed byte array of at most {@code max} bytes. */
    FieldType(int max) {
        this(
                byte[].class,
                (FrameWriter out, byte[] value) -> out.putBytes(value, max),
                (in, name) -> in.bytes(name, max));
    }

    static FieldType defaultFor(Class<?> javaType) {
        return Stream.of(values())
                .filter(type -> type.javaType == javaType)
                .findFirst()
                .orElseThrow();
    }

    void put(FrameWriter out, Object value) {
        putter.accept(out, value);
    }

    Object get(MessageReader in, String name) throws FrameException {
        return getter.get(in, name);
    }
}
