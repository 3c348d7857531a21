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
    static final int BLOCK_BYTES = 1 << 13;

    static final int HEADER_BYTES = 72;
    private static final int SALT_OFFSET = 8;
    private static final int KEY_CHECK_OFFSET = 40;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 16;
    private static final int STORED_BLOCK_BYTES = NONCE_BYTES + BLOCK_BYTES + TAG_BYTES;
    private static final byte[] MAGIC = "OTEDENCR".getBytes(StandardCharsets.US_ASCII);

    private final String name;
    private final JournalFile file;
    private final SecretKeySpec key;
    private final Cipher cipher;
    private final SecureRandom random = new SecureRandom();
    private final byte[] block = new byte[BLOCK_BYTES];
    private long blockIndex = -1;
    private boolean dirty;
    private long size;

    /**
     * @param file an empty file or an existing encrypted file
     * @throws IOException if it is neither, is truncated, or was encrypted with another key
     */
    EncryptedFile(String name, JournalFile file, SecretKeySpec masterKey) throws IOException {
        this.name = name;
        this.file = file;
        long bytes = file.size();
        if (bytes == 0) {
            file.write(newHeader(masterKey), 0);
            blockIndex = 0;
            dirty = true;
        } else if (!isEncrypted(file)) {
            throw new IOException(name + " is not encrypted");
        } else if (!isEncryptedWith(file, masterKey)) {
            throw new IOException(name + " was encrypted with another key");
        } else {
            long lastBlockBytes = (bytes - HEADER_BYTES) % STORED_BLOCK_BYTES - NONCE_BYTES - TAG_BYTES;
            if (lastBlockBytes < 0) {
                throw new IOException(name + " is truncated");
            }
            size = (bytes - HEADER_BYTES) / STORED_BLOCK_BYTES * BLOCK_BYTES + lastBlockBytes;
        }
        key = new SecretKeySpec(derive(masterKey, "file", header(file)), "AES");
        cipher = Calls.withoutCheckedException(
                () -> Cipher.getInstance("AES/GCM/NoPadding"), "AES-GCM is not available in this Java runtime");
        load(size / BLOCK_BYTES); // Decrypting the last block proves that the file is not truncated.
    }

    private ByteBuffer newHeader(SecretKeySpec masterKey) {
        byte[] header = Arrays.copyOf(MAGIC, HEADER_BYTES);
        byte[] salt = ByteArrays.random(random, KEY_CHECK_OFFSET - SALT_OFFSET);
        System.arraycopy(salt, 0, header, SALT_OFFSET, salt.length);
        System.arraycopy(
                derive(masterKey, "proof", header), 0, header, KEY_CHECK_OFFSET, HEADER_BYTES - KEY_CHECK_OFFSET);
        return ByteBuffer.wrap(header);
    }

    private static byte[] header(JournalFile file) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
        int unused = file.read(header, 0);
        return header.array();
    }

    static boolean isEncrypted(JournalFile file) throws IOException {
        return Arrays.equals(header(file), 0, SALT_OFFSET, MAGIC, 0, SALT_OFFSET);
    }

    static boolean isEncryptedWith(JournalFile file, SecretKeySpec masterKey) throws IOException {
        byte[] header = header(file);
        return MessageDigest.isEqual(
                derive(masterKey, "proof", header), Arrays.copyOfRange(header, KEY_CHECK_OFFSET, HEADER_BYTES));
    }

    private static byte[] derive(SecretKeySpec masterKey, String purpose, byte[] header) {
        return Sha256.hmac(
                masterKey,
                purpose.getBytes(StandardCharsets.US_ASCII),
                Arrays.copyOfRange(header, SALT_OFFSET, KEY_CHECK_OFFSET));
    }

    private static long blockOffset(long block) {
        return HEADER_BYTES + block * STORED_BLOCK_BYTES;
    }

    /** Returns the plaintext length of a block; only the last one is not full. */
    private int lengthOf(long block) {
        return (int) Math.min(BLOCK_BYTES, size - block * BLOCK_BYTES);
    }

    private int process(int mode, long block, byte[] nonce, ByteBuffer from, ByteBuffer to)
            throws GeneralSecurityException {
        cipher.init(mode, key, new GCMParameterSpec(Byte.SIZE * TAG_BYTES, nonce));
        cipher.updateAAD(ByteBuffer.allocate(Long.BYTES).putLong(0, block));
        return cipher.doFinal(from, to);
    }

    private void load(long index) throws IOException {
        if (index == blockIndex) {
            return;
        }
        save();
        ByteBuffer stored = ByteBuffer.allocate(NONCE_BYTES + lengthOf(index) + TAG_BYTES);
        int unused = file.read(stored, blockOffset(index));
        byte[] nonce = new byte[NONCE_BYTES];
        stored.flip().get(nonce);
        try {
            process(Cipher.DECRYPT_MODE, index, nonce, stored, ByteBuffer.wrap(block));
        } catch (GeneralSecurityException e) {
            blockIndex = -1;
            throw new IOException(name + " is damaged or has been tampered with", e);
        }
        blockIndex = index;
    }

    /**
     * Encrypts and writes the buffered block if it has changed. Each write uses a new nonce, because reusing one would
     * expose both plaintexts.
     */
    private void save() throws IOException {
        if (!dirty) {
            return;
        }
        byte[] nonce = ByteArrays.random(random, NONCE_BYTES);
        ByteBuffer stored = ByteBuffer.allocate(STORED_BLOCK_BYTES).put(nonce);
        try {
            process(Cipher.ENCRYPT_MODE, blockIndex, nonce, ByteBuffer.wrap(block, 0, lengthOf(blockIndex)), stored);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
        file.write(stored.flip(), blockOffset(blockIndex));
        dirty = false;
    }

    @Override
    public void write(ByteBuffer bytes, long position) throws IOException {
        if (position != size) {
            throw new IOException(name + " is encrypted and can only be appended to");
        }
        load(size / BLOCK_BYTES);
        while (bytes.hasRemaining()) {
            int offset = (int) (size % BLOCK_BYTES);
            int count = Math.min(bytes.remaining(), BLOCK_BYTES - offset);
            bytes.get(block, offset, count);
            size += count;
            dirty = true;
            if (offset + count == BLOCK_BYTES) {
                save();
                blockIndex++; // The next block starts empty.
                dirty = true;
            }
        }
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        long offset = position;
        while (target.hasRemaining() && offset < size) {
            load(offset / BLOCK_BYTES);
            int from = (int) (offset % BLOCK_BYTES);
            int count = Math.min(target.remaining(), lengthOf(blockIndex) - from);
            target.put(block, from, count);
            offset += count;
        }
        return (int) Math.max(0, offset - position);
    }

    @Override
    public void force() throws IOException {
        save();
        file.force();
    }

    @Override
    public void truncate(long newSize) throws IOException {
        if (newSize < size) {
            load(newSize / BLOCK_BYTES);
            size = newSize;
            dirty = true;
            file.truncate(blockOffset(blockIndex));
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
