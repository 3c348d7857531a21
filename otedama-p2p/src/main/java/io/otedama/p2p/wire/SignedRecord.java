package io.otedama.p2p.wire;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.CorruptedFrameException;
import io.otedama.chain.Hex;
import io.otedama.internal.ByteArrays;
import io.otedama.internal.Calls;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Function;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.params.Ed25519PublicKeyParameters;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.jspecify.annotations.Nullable;

/**
 * A statement that a pool signs with its key and other pools forward. The original bytes are preserved, so fields added
 * by later versions reach the pools that understand them.
 *
 * <p>The layout below gives sizes in bytes.
 *
 * <pre>
 *   key 32 | kind 1 | body: length 2, bytes | signature 64, of "otedama record" | kind 1 | body
 * </pre>
 */
public final class SignedRecord {
    /** Where a pool can be reached. */
    public static final int ADDRESS = 1;

    /** What a pool offers to miners. */
    public static final int SERVICE = 2;

    /** Of the body. */
    public static final int MAX_BODY_BYTES = 1_024;

    private static final int KEY_BYTES = 32;
    private static final int BODY_AT = KEY_BYTES + 1 + Short.BYTES;
    private static final int SIGNATURE_BYTES = 64;

    /** The same key signs TLS handshakes, which begin otherwise. */
    private static final byte[] PREFIX = "otedama record".getBytes(StandardCharsets.US_ASCII);

    private final byte[] bytes;
    private volatile @Nullable Boolean signed; // takes a tenth of a millisecond, so only when asked
    private volatile @Nullable Object meaning;

    private SignedRecord(byte[] bytes) {
        this.bytes = bytes;
    }

    /**
     * Signs.
     *
     * @throws IllegalArgumentException when the body is too long
     */
    public static SignedRecord of(int kind, byte[] body, Ed25519PrivateKeyParameters secret) {
        if (body.length > MAX_BODY_BYTES) {
            throw new IllegalArgumentException("a record of " + body.length + " bytes is too large to sign");
        }
        byte[] bytes = ByteBuffer.allocate(BODY_AT + body.length + SIGNATURE_BYTES)
                .put(secret.generatePublicKey().getEncoded())
                .put((byte) kind)
                .putShort((short) body.length)
                .put(body)
                .array();
        byte[] text = text(kind, body);
        secret.sign(Ed25519.Algorithm.Ed25519, null, text, 0, text.length, bytes, BODY_AT + body.length);
        return new SignedRecord(bytes);
    }

    /** What is signed. */
    private static byte[] text(int kind, byte[] body) {
        return ByteArrays.concat(PREFIX, new byte[] {(byte) kind}, body);
    }

    /** Verifies the signature. Nothing may be trusted, stored or forwarded before that. */
    public boolean isSigned() {
        if (signed == null) {
            signed = verify();
        }
        return signed;
    }

    private boolean verify() {
        byte[] text = text(kind(), body());
        int signatureAt = bytes.length - SIGNATURE_BYTES;
        // a key that is no point of the curve is refused
        return Calls.falseIfInvalid(() -> new Ed25519PublicKeyParameters(bytes, 0)
                .verify(Ed25519.Algorithm.Ed25519, null, text, 0, text.length, bytes, signatureAt));
    }

    /** The signer's, 64 hex digits. */
    public String key() {
        return Hex.encode(bytes, 0, KEY_BYTES);
    }

    public int kind() {
        return bytes[KEY_BYTES] & 0xff;
    }

    /** A copy. */
    public byte[] body() {
        return Arrays.copyOfRange(bytes, BODY_AT, bytes.length - SIGNATURE_BYTES);
    }

    /**
     * What the body says. Read once, as records are handed on far more often than made.
     *
     * @param reader always the same for one kind; may return null, and is asked again then
     */
    @SuppressWarnings("unchecked") // one kind has one reader
    public <T> @Nullable T meaning(Function<SignedRecord, @Nullable T> reader) {
        Object known = meaning;
        if (known == null) {
            known = reader.apply(this);
            meaning = known;
        }
        return (T) known;
    }

    /** As drawn above. Shared, not to be modified. */
    public byte[] toBytes() {
        return bytes;
    }

    /**
     * @throws CorruptedFrameException when it is none, or ends too early; whether it is signed is another question
     */
    public static SignedRecord read(ByteBuf in) {
        byte[] head = MessageCodec.exactly(in, BODY_AT);
        int length = (int) ByteArrays.bigEndian(head, BODY_AT - Short.BYTES, Short.BYTES);
        if (length > MAX_BODY_BYTES) {
            throw new CorruptedFrameException(
                    "a record of " + length + " bytes exceeds the size limit for signed records");
        }
        return new SignedRecord(ByteArrays.concat(head, MessageCodec.exactly(in, length + SIGNATURE_BYTES)));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SignedRecord record && Arrays.equals(bytes, record.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        return "record " + kind() + " of " + key();
    }
}
