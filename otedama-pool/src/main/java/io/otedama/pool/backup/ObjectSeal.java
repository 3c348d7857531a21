package io.otedama.pool.backup;

import io.otedama.chain.Hex;
import io.otedama.internal.ByteArrays;
import io.otedama.internal.Sha256;
import io.otedama.spi.BackupTarget;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Compresses an object and binds it to its name, so that a damaged or swapped one is noticed. With a key it is also encrypted
 * and authenticated. Thread-safe.
 *
 * <pre>
 *   plain      "OTEDBKP" | format 1 | 0 | content in zlib format | SHA-256 of the name and all that precedes
 *   encrypted  "OTEDBKP" | format 1 | 1 | salt 32 | key check 8 | content in zlib format, under AES-256-GCM with the name as
 *              associated data
 * </pre>
 *
 * <p>Each object has its own key, an HMAC of its salt, so the nonce is constant.
 */
final class ObjectSeal {
    private static final byte[] MAGIC = "OTEDBKP".getBytes(StandardCharsets.US_ASCII);
    private static final byte FORMAT = 1;
    private static final int FORMAT_OFFSET = 7;
    private static final int MODE_OFFSET = 8;
    private static final int SALT_OFFSET = 9;
    private static final int CHECK_OFFSET = 41;
    private static final int CIPHERTEXT_OFFSET = 49;
    private static final int TAG_BITS = 128;
    private static final int NONCE_BYTES = 12;
    private static final int BUFFER_BYTES = 1 << 14;
    private static final int MAX_CONTENT_BYTES = 8 * BackupTarget.MAX_OBJECT_BYTES;

    private final @Nullable SecretKeySpec key;
    private final SecureRandom random = new SecureRandom();

    ObjectSeal(byte @Nullable [] key) {
        this.key = key == null ? null : new SecretKeySpec(key, Sha256.HMAC);
    }

    /** Returns a hash that identifies content, and with a key reveals nothing about it. */
    String fingerprint(byte[] content) {
        return Hex.encode(key == null ? Sha256.of(content) : Sha256.hmac(key, ascii("chunk"), content));
    }

    byte[] seal(String name, byte[] content) throws IOException {
        byte[] header = ByteArrays.concat(MAGIC, new byte[] {FORMAT, (byte) (key == null ? 0 : 1)});
        byte[] compressed = compress(content);
        if (key == null) {
            return ByteArrays.concat(header, compressed, Sha256.of(ascii(name), header, compressed));
        }
        byte[] salt = ByteArrays.random(random, CHECK_OFFSET - SALT_OFFSET);
        return ByteArrays.concat(
                header, salt, keyCheck(key, salt), crypt(Cipher.ENCRYPT_MODE, key, name, salt, compressed, 0));
    }

    /** @throws DamagedObjectException if the object is not what was stored under this name with this key */
    byte[] open(String name, byte[] sealed) throws IOException {
        if (sealed.length < SALT_OFFSET + Sha256.HASH_BYTES
                || !Arrays.equals(sealed, 0, MAGIC.length, MAGIC, 0, MAGIC.length)) {
            throw new DamagedObjectException(name, "is truncated, or is not part of a backup");
        }
        if (sealed[FORMAT_OFFSET] != FORMAT) {
            throw new DamagedObjectException(name, "is damaged, or a newer version of Otedama wrote it");
        }
        if (sealed[MODE_OFFSET] != (key == null ? 0 : 1)) {
            throw new DamagedObjectException(
                    name, key == null ? "is encrypted, but no key is set" : "is not encrypted, but a key is set");
        }
        byte[] compressed = key == null ? verify(name, sealed) : decrypt(key, name, sealed);
        try (InflaterInputStream content = new InflaterInputStream(new ByteArrayInputStream(compressed))) {
            return content.readNBytes(MAX_CONTENT_BYTES);
        }
    }

    private static byte[] verify(String name, byte[] sealed) throws DamagedObjectException {
        int end = sealed.length - Sha256.HASH_BYTES;
        if (!Arrays.equals(
                Sha256.of(ascii(name), Arrays.copyOf(sealed, end)), Arrays.copyOfRange(sealed, end, sealed.length))) {
            throw damaged(name);
        }
        return Arrays.copyOfRange(sealed, SALT_OFFSET, end);
    }

    private static byte[] decrypt(SecretKeySpec key, String name, byte[] sealed) throws IOException {
        if (sealed.length < CIPHERTEXT_OFFSET + TAG_BITS / Byte.SIZE) {
            throw damaged(name);
        }
        byte[] salt = Arrays.copyOfRange(sealed, SALT_OFFSET, CHECK_OFFSET);
        if (!MessageDigest.isEqual(keyCheck(key, salt), Arrays.copyOfRange(sealed, CHECK_OFFSET, CIPHERTEXT_OFFSET))) {
            throw new DamagedObjectException(name, "was encrypted with another key");
        }
        return crypt(Cipher.DECRYPT_MODE, key, name, salt, sealed, CIPHERTEXT_OFFSET);
    }

    private static DamagedObjectException damaged(String name) {
        return new DamagedObjectException(name, "is damaged, or was stored under another name");
    }

    private static byte[] keyCheck(SecretKeySpec key, byte[] salt) {
        return Arrays.copyOf(Sha256.hmac(key, ascii("check"), salt), CIPHERTEXT_OFFSET - CHECK_OFFSET);
    }

    private static byte[] crypt(int mode, SecretKeySpec key, String name, byte[] salt, byte[] input, int offset)
            throws IOException {
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(
                    mode,
                    new SecretKeySpec(Sha256.hmac(key, ascii("object"), salt), "AES"),
                    new GCMParameterSpec(TAG_BITS, new byte[NONCE_BYTES]));
            cipher.updateAAD(ascii(name));
            return cipher.doFinal(input, offset, input.length - offset);
        } catch (AEADBadTagException e) {
            throw damaged(name);
        } catch (GeneralSecurityException e) {
            throw new IOException("AES-GCM is not available in this Java runtime", e);
        }
    }

    private static byte[] compress(byte[] content) throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        Deflater deflater = new Deflater(Deflater.BEST_SPEED);
        try (DeflaterOutputStream out = new DeflaterOutputStream(compressed, deflater, BUFFER_BYTES)) {
            out.write(content);
        } finally {
            deflater.end();
        }
        return compressed.toByteArray();
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
