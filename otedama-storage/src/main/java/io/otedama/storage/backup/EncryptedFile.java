package io.otedama.storage.backup;

import io.otedama.internal.ByteArrays;
import io.otedama.internal.Calls;
import io.otedama.internal.Sha256;
import io.otedama.storage.journal.JournalFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * A plaintext view of an encrypted file, which buffers one block in memory. The package documentation describes the
 * format.
 */
final class EncryptedFile implements JournalFile {
    /**
     * The plaintext block size. It is small because Java encrypts at a tenth of its full speed for the first few
     * thousand blocks.
     */
    static final int BLOCK = 1 << 13;

    static final int HEADER = 72;
    private static final int SALT = 8;
    private static final int PROOF = 40;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 16;
    private static final int BLOCK_ON_DISK = NONCE_BYTES + BLOCK + TAG_BYTES;
    private static final byte[] MAGIC = "OTEDENCR".getBytes(StandardCharsets.US_ASCII);

    private final String name;
    private final JournalFile file;
    private final SecretKeySpec key;
    private final Cipher cipher;
    private final SecureRandom random = new SecureRandom();
    private final byte[] block = new byte[BLOCK];
    private long number = -1;
    private boolean changed;
    private long size;

    /**
     * @param file an empty file or an existing encrypted file
     * @throws IOException if it is neither, is truncated, or was encrypted with another key
     */
    EncryptedFile(String name, JournalFile file, SecretKeySpec master) throws IOException {
        this.name = name;
        this.file = file;
        long bytes = file.size();
        if (bytes == 0) {
            file.write(newHeader(master), 0);
            number = 0;
            changed = true;
        } else if (!isEncrypted(file)) {
            throw new IOException(name + " is not encrypted");
        } else if (!isKeyOf(file, master)) {
            throw new IOException(name + " was encrypted with another key");
        } else {
            long last = (bytes - HEADER) % BLOCK_ON_DISK - NONCE_BYTES - TAG_BYTES;
            if (last < 0) {
                throw new IOException(name + " is truncated");
            }
            size = (bytes - HEADER) / BLOCK_ON_DISK * BLOCK + last;
        }
        key = new SecretKeySpec(derive(master, "file", header(file)), "AES");
        cipher = Calls.withoutCheckedException(
                () -> Cipher.getInstance("AES/GCM/NoPadding"), "AES-GCM is not available in this Java runtime");
        load(size / BLOCK); // Decrypting the last block proves that the file is not truncated.
    }

    private ByteBuffer newHeader(SecretKeySpec master) {
        byte[] header = Arrays.copyOf(MAGIC, HEADER);
        byte[] salt = ByteArrays.random(random, PROOF - SALT);
        System.arraycopy(salt, 0, header, SALT, salt.length);
        System.arraycopy(derive(master, "proof", header), 0, header, PROOF, HEADER - PROOF);
        return ByteBuffer.wrap(header);
    }

    private static byte[] header(JournalFile file) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(HEADER);
        int unused = file.read(header, 0);
        return header.array();
    }

    static boolean isEncrypted(JournalFile file) throws IOException {
        return Arrays.equals(header(file), 0, SALT, MAGIC, 0, SALT);
    }

    static boolean isKeyOf(JournalFile file, SecretKeySpec master) throws IOException {
        byte[] header = header(file);
        return MessageDigest.isEqual(derive(master, "proof", header), Arrays.copyOfRange(header, PROOF, HEADER));
    }

    private static byte[] derive(SecretKeySpec master, String purpose, byte[] header) {
        return Sha256.hmac(
                master, purpose.getBytes(StandardCharsets.US_ASCII), Arrays.copyOfRange(header, SALT, PROOF));
    }

    private static long place(long block) {
        return HEADER + block * BLOCK_ON_DISK;
    }

    /** Returns the plaintext length of a block; only the last one is not full. */
    private int lengthOf(long block) {
        return (int) Math.min(BLOCK, size - block * BLOCK);
    }

    private int process(int mode, long block, byte[] nonce, ByteBuffer from, ByteBuffer to)
            throws GeneralSecurityException {
        cipher.init(mode, key, new GCMParameterSpec(Byte.SIZE * TAG_BYTES, nonce));
        cipher.updateAAD(ByteBuffer.allocate(Long.BYTES).putLong(0, block));
        return cipher.doFinal(from, to);
    }

    private void load(long wanted) throws IOException {
        if (wanted == number) {
            return;
        }
        save();
        ByteBuffer stored = ByteBuffer.allocate(NONCE_BYTES + lengthOf(wanted) + TAG_BYTES);
        int unused = file.read(stored, place(wanted));
        byte[] nonce = new byte[NONCE_BYTES];
        stored.flip().get(nonce);
        try {
            process(Cipher.DECRYPT_MODE, wanted, nonce, stored, ByteBuffer.wrap(block));
        } catch (GeneralSecurityException e) {
            number = -1;
            throw new IOException(name + " is damaged or has been tampered with", e);
        }
        number = wanted;
    }

    /**
     * Encrypts and writes the buffered block if it has changed. Each write uses a new nonce, because reusing one would
     * expose both plaintexts.
     */
    private void save() throws IOException {
        if (!changed) {
            return;
        }
        byte[] nonce = ByteArrays.random(random, NONCE_BYTES);
        ByteBuffer stored = ByteBuffer.allocate(BLOCK_ON_DISK).put(nonce);
        try {
            process(Cipher.ENCRYPT_MODE, number, nonce, ByteBuffer.wrap(block, 0, lengthOf(number)), stored);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
        file.write(stored.flip(), place(number));
        changed = false;
    }

    @Override
    public void write(ByteBuffer bytes, long position) throws IOException {
        if (position != size) {
            throw new IOException(name + " is encrypted and can only be appended to");
        }
        load(size / BLOCK);
        while (bytes.hasRemaining()) {
            int at = (int) (size % BLOCK);
            int count = Math.min(bytes.remaining(), BLOCK - at);
            bytes.get(block, at, count);
            size += count;
            changed = true;
            if (at + count == BLOCK) {
                save();
                number++; // The next block starts empty.
                changed = true;
            }
        }
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        long at = position;
        while (target.hasRemaining() && at < size) {
            load(at / BLOCK);
            int from = (int) (at % BLOCK);
            int count = Math.min(target.remaining(), lengthOf(number) - from);
            target.put(block, from, count);
            at += count;
        }
        return (int) Math.max(0, at - position);
    }

    @Override
    public void force() throws IOException {
        save();
        file.force();
    }

    @Override
    public void truncate(long shorter) throws IOException {
        if (shorter < size) {
            load(shorter / BLOCK);
            size = shorter;
            changed = true;
            file.truncate(place(number));
        }
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public void close() throws IOException {
        try (file) {
            save();
        }
    }
}
