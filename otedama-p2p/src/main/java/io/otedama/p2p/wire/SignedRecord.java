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
import org.bouncycastle.crypto.signers.Ed25519Signer;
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
    /** The kind of record that announces a pool's address. */
    public static final int ADDRESS = 1;

    /** The kind of record that carries a pool's fallback offer for miners. */
    public static final int SERVICE = 2;

    /** The maximum size of the body. */
    public static final int MAX_BODY_BYTES = 1_024;

    private static final int KEY_BYTES = 32;
    private static final int BODY_OFFSET = KEY_BYTES + 1 + Short.BYTES;
    private static final int SIGNATURE_BYTES = 64;

    /** A domain separation prefix, because the same key also signs TLS handshakes. */
    private static final byte[] PREFIX = "otedama record".getBytes(StandardCharsets.US_ASCII);

    private final byte[] bytes;
    private volatile @Nullable Boolean signatureValid; // Verified lazily, because it takes a tenth of a millisecond.
    private volatile @Nullable Object parsedBody;

    private SignedRecord(byte[] bytes) {
        this.bytes = bytes;
    }

    /**
     * Creates and signs a record.
     *
     * @throws IllegalArgumentException if the body is too long
     */
    public static SignedRecord of(int kind, byte[] body, Ed25519PrivateKeyParameters secret) {
        if (body.length > MAX_BODY_BYTES) {
            throw new IllegalArgumentException("a record of " + body.length + " bytes is too large to sign");
        }
        byte[] bytes = ByteBuffer.allocate(BODY_OFFSET + body.length + SIGNATURE_BYTES)
                .put(secret.generatePublicKey().getEncoded())
                .put((byte) kind)
                .putShort((short) body.length)
                .put(body)
                .array();
        byte[] signedBytes = signedBytes(kind, body);
        secret.sign(
                Ed25519.Algorithm.Ed25519, null, signedBytes, 0, signedBytes.length, bytes, BODY_OFFSET + body.length);
        return new SignedRecord(bytes);
    }

    /** Returns the bytes that the signature covers. */
    private static byte[] signedBytes(int kind, byte[] body) {
        return ByteArrays.concat(PREFIX, new byte[] {(byte) kind}, body);
    }

    /** Returns whether the signature is valid. A record must not be trusted, stored or forwarded before this check. */
    public boolean hasValidSignature() {
        if (signatureValid == null) {
            signatureValid = verify();
        }
        return signatureValid;
    }

    private boolean verify() {
        byte[] signedBytes = signedBytes(kind(), body());
        int signatureOffset = bytes.length - SIGNATURE_BYTES;
        // A key that is not a point on the curve counts as an invalid signature.
        return Calls.falseIfInvalid(() -> {
            Ed25519Signer verifier = new Ed25519Signer();
            verifier.init(false, new Ed25519PublicKeyParameters(bytes, 0));
            verifier.update(signedBytes, 0, signedBytes.length);
            return verifier.verifySignature(Arrays.copyOfRange(bytes, signatureOffset, bytes.length));
        });
    }

    /** Returns the signer's public key as 64 hex digits. */
    public String key() {
        return Hex.encode(bytes, 0, KEY_BYTES);
    }

    public int kind() {
        return bytes[KEY_BYTES] & 0xff;
    }

    /** Returns a copy of the body. */
    public byte[] body() {
        return Arrays.copyOfRange(bytes, BODY_OFFSET, bytes.length - SIGNATURE_BYTES);
    }

    /**
     * Returns the parsed body. It is cached, because records are forwarded far more often than they are created.
     *
     * @param parser the parser, which must always be the same for one kind; a null result is not cached
     */
    @SuppressWarnings("unchecked") // Each kind has only one parser.
    public <T> @Nullable T parsedBody(Function<SignedRecord, @Nullable T> parser) {
        Object cached = parsedBody;
        if (cached == null) {
            cached = parser.apply(this);
            parsedBody = cached;
        }
        return (T) cached;
    }

    /** Returns the encoded record. The array is shared and must not be modified. */
    public byte[] toBytes() {
        return bytes;
    }

    /**
     * Reads a record without verifying its signature.
     *
     * @throws CorruptedFrameException if the record is too large or truncated
     */
    public static SignedRecord read(ByteBuf in) {
        byte[] head = MessageCodec.readExactly(in, BODY_OFFSET);
        int length = (int) ByteArrays.bigEndian(head, BODY_OFFSET - Short.BYTES, Short.BYTES);
        if (length > MAX_BODY_BYTES) {
            throw new CorruptedFrameException(
                    "a record of " + length + " bytes exceeds the size limit for signed records");
        }
        return new SignedRecord(ByteArrays.concat(head, MessageCodec.readExactly(in, length + SIGNATURE_BYTES)));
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
