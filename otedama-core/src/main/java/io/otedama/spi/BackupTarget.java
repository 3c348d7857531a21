package io.otedama.spi;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;

/**
 * The storage that receives a pool's continuous backup, such as a directory on another disk or an S3 bucket. It holds
 * objects under names that consist of ASCII letters, digits, {@code -} and {@code /}.
 *
 * <p>A listing must show every write that has completed, and no part of one that has not. Conditional writes are not
 * needed. No method creates the directory or bucket, whose absence is an {@link IOException}, never an empty listing or a
 * {@link NoSuchFileException}. An exception's message names the cause and what to check. Thread-safe; methods block, and
 * should end when their thread is interrupted or the target is closed. The pool interrupts a call after 30 seconds, or after
 * about three minutes if it may transfer a large object, and may repeat it before it has returned.
 *
 * <p>Pass an implementation to {@code Otedama.builder().backup(target)}, and test it with {@code BackupTargetContract}.
 */
public interface BackupTarget extends AutoCloseable {
    /** The size of the largest object. */
    int MAX_OBJECT_BYTES = 8 << 20;

    /**
     * Returns where the objects are, for messages and for the journal. It contains no secret, and is the same for every
     * spelling of the same place. It is one line of 1 to 1,000 characters other than {@code none}, and is known without
     * contacting the storage.
     */
    String location();

    /** Stores an object of up to {@link #MAX_OBJECT_BYTES} durably and atomically. An object of the same name is replaced. */
    void put(String name, byte[] content) throws IOException;

    /**
     * Returns an object's content.
     *
     * @throws NoSuchFileException if the target is there, but the object is not
     * @throws IOException also if the object is larger than {@link #MAX_OBJECT_BYTES}
     */
    byte[] get(String name) throws IOException;

    /**
     * Returns the whole names of the objects below a folder, at any depth, in ascending ASCII order. A folder without
     * objects gives an empty list.
     *
     * @param folder a prefix that ends with {@code /}
     * @param limit how many of the first names to return at most, up to {@link Integer#MAX_VALUE}
     */
    List<String> list(String folder, int limit) throws IOException;

    /** Deletes an object, if it exists. */
    void delete(String name) throws IOException;

    /** Releases all resources. A pool leaves this to the application that has passed it the target. */
    @Override
    default void close() {}
}
