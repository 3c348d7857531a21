package io.otedama.p2p.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.CorruptedFrameException;
import io.otedama.chain.Hex;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Function;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.params.Ed25519PublicKeyParameters;
import org.bouncycastle.crypto.signers.Ed25519Signer;
import org.jspecify.annotations.Nullable;

/**
 * What a pool says of itself and others pass on: its own key signs it. The bytes stay as they came, so that fields of a later version
 * reach those that know them.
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
    private static final int SIGNATURE_BYTES = 64;

    /** The same key signs TLS handshakes, which begin otherwise. */
    private static final byte[] PREFIX = "otedama record".getBytes(StandardCharsets.US_ASCII);

    private enum Proof {
        UNTRIED,
        GOOD,
        BAD
    }

    private final byte[] key;
    private final int kind;
    private final byte[] body;
    private final byte[] signature;
    private volatile Proof proof = Proof.UNTRIED; // takes a tenth of a millisecond, so only when asked
    private volatile @Nullable Object meaning;

    private SignedRecord(byte[] key, int kind, byte[] body, byte[] signature) {
        this.key = key;
        this.kind = kind;
        this.body = body;
        this.signature = signature;
    }

    /**
     * Signs.
     *
     * @throws IllegalArgumentException when the body is too long
     */
    public static SignedRecord of(int kind, byte[] body, Ed25519PrivateKeyParameters secret) {
        if (body.length > MAX_BODY_BYTES) {
            throw new IllegalArgumentException("a record of " + body.length + " bytes");
        }
        Ed25519Signer signer = new Ed25519Signer();
        signer.init(true, secret);
        feed(signer, kind, body);
        return new SignedRecord(
                secret.generatePublicKey().getEncoded(), kind, body.clone(), signer.generateSignature());
    }

    private static void feed(Ed25519Signer signer, int kind, byte[] body) {
        signer.update(PREFIX, 0, PREFIX.length);
        signer.update((byte) kind);
        signer.update(body, 0, body.length);
    }

    /** Whether the key has signed it. Nothing is to be believed, kept or passed on before. */
    public boolean isSigned() {
        if (proof == Proof.UNTRIED) {
            proof = verify() ? Proof.GOOD : Proof.BAD;
        }
        return proof == Proof.GOOD;
    }

    private boolean verify() {
        try {
            Ed25519Signer signer = new Ed25519Signer();
            signer.init(false, new Ed25519PublicKeyParameters(key, 0));
            feed(signer, kind, body);
            return signer.verifySignature(signature);
        } catch (IllegalArgumentException e) {
            return false; // no point of the curve
        }
    }

    /** The signer's, 64 hex digits. */
    public String key() {
        return Hex.encode(key);
    }

    public int kind() {
        return kind;
    }

    /** Shared, not to be modified. */
    public byte[] body() {
        return body;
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

    /** Appends it as drawn above. */
    public void write(ByteBuf out) {
        out.writeBytes(key)
                .writeByte(kind)
                .writeShort(body.length)
                .writeBytes(body)
                .writeBytes(signature);
    }

    /** As drawn above. */
    public byte[] toBytes() {
        ByteBuf out = Unpooled.buffer();
        write(out);
        return ByteBufUtil.getBytes(out);
    }

    /**
     * @throws CorruptedFrameException when it is none; whether it is signed is another question
     * @throws IndexOutOfBoundsException when it ends too early
     */
    public static SignedRecord read(ByteBuf in) {
        byte[] key = MessageCodec.exactly(in, KEY_BYTES);
        int kind = in.readUnsignedByte();
        int length = in.readUnsignedShort();
        if (length > MAX_BODY_BYTES) {
            throw new CorruptedFrameException("a record of " + length + " bytes");
        }
        return new SignedRecord(key, kind, MessageCodec.exactly(in, length), MessageCodec.exactly(in, SIGNATURE_BYTES));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SignedRecord record
                && kind == record.kind
                && Arrays.equals(signature, record.signature)
                && Arrays.equals(key, record.key)
                && Arrays.equals(body, record.body);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(signature);
    }

    @Override
    public String toString() {
        return "record " + kind + " of " + key();
    }
}
