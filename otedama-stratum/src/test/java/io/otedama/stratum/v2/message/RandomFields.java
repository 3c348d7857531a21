package io.otedama.stratum.v2.message;

import io.otedama.chain.Hash256;
import io.otedama.chain.Target;
import io.otedama.stratum.v2.frame.FrameHeader;
import io.otedama.stratum.v2.frame.FrameWriter;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;

/** Generates field values from a seed. Lengths are often zero or the maximum. */
final class RandomFields {
    /** Long enough to need a two-byte length, and short enough to test truncation at every byte. */
    private static final int LONG_FIELD_LENGTH = 300;

    private final Random random;

    RandomFields(long seed) {
        random = new Random(seed);
    }

    /** Returns a message with random fields. */
    Message message(MessageType type) throws ReflectiveOperationException {
        RecordComponent[] components = type.message().getRecordComponents();
        Object[] values = new Object[components.length];
        for (int i = 0; i < values.length; i++) {
            As as = components[i].getAnnotation(As.class);
            values[i] = value(as == null ? FieldType.defaultFor(components[i].getType()) : as.value());
        }
        return (Message) type.message().getConstructors()[0].newInstance(values);
    }

    /** Returns the frame of a message with random fields. */
    byte[] frame(MessageType type) throws ReflectiveOperationException {
        FrameWriter out = new FrameWriter();
        message(type).encode(out);
        return out.toBytes();
    }

    byte[] payload(MessageType type) throws ReflectiveOperationException {
        byte[] frame = frame(type);
        return Arrays.copyOfRange(frame, FrameHeader.BYTES, frame.length);
    }

    private Object value(FieldType type) {
        return switch (type) {
            case BOOL -> random.nextBoolean();
            case U8 -> random.nextInt(256);
            case U16 -> random.nextInt(65_536);
            case U32 -> u32();
            case U64 -> random.nextLong();
            case OPTION_U32 -> random.nextBoolean() ? u32() : FrameWriter.ABSENT;
            case F32 -> random.nextFloat() * 1e15f;
            case U256 -> hash();
            case U256_TARGET -> Target.ofLittleEndian(randomBytes(32), 0);
            case STR0_255 -> text();
            case B0_8 -> randomBytes(length(8));
            case B0_32 -> randomBytes(length(32));
            case B0_255 -> randomBytes(length(255));
            case B0_64K -> randomBytes(length(LONG_FIELD_LENGTH));
            case SEQ0_255_U256, SEQ0_64K_U256 ->
                IntStream.range(0, length(14)).mapToObj(i -> hash()).toList();
            case SEQ0_64K_U16 ->
                random.ints(length(LONG_FIELD_LENGTH), 0, 65_536).toArray();
            case SEQ0_64K_U32 -> random.longs(length(40), 0, 1L << 32).toArray();
            case SEQ0_64K_B0_16M ->
                IntStream.range(0, length(20))
                        .mapToObj(i -> randomBytes(length(70)))
                        .toList();
        };
    }

    private long u32() {
        return random.nextInt() & 0xffffffffL;
    }

    private Hash256 hash() {
        return Hash256.ofInternal(randomBytes(32));
    }

    private String text() {
        StringBuilder text = new StringBuilder();
        int length = length(60);
        for (int i = 0; i < length; i++) {
            text.append("aZ0-.é漢".charAt(random.nextInt(7)));
        }
        return text.toString();
    }

    private byte[] randomBytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    private int length(int max) {
        int kind = random.nextInt(6);
        return kind == 0 ? 0 : kind == 1 ? max : random.nextInt(max + 1);
    }
}
