package io.otedama.spi;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;

/**
 * The storage that receives a pool's continuous backup, such as a directory on another disk or an S3 bucket. It holds
 * objects under names that consist of ASCII letters, digits, {@code -} and {@code /}.
 *
 * <p>A listing must show every write that has completed, and no part of one that has not. Conditional writes are not
 * needed. No method creates the directory or bucket, whose absence is a failure. Each method gives up within a few minutes,
 * and its exception's message names the cause and what to check. Thread-safe; methods block, and end when their thread is
 * interrupted or the target is closed.
 */
public interface BackupTarget extends AutoCloseable {
    /** The size of the largest object. */
    int MAX_OBJECT_BYTES = 8 << 20;

    /**
     * Returns where the objects are, for messages and for the journal. It contains no secret, and is the same for every
     * spelling of the same place.
     */
    String location();

    /** Stores an object durably and atomically. An object of the same name is replaced. */
    void put(String name, byte[] content) throws IOException;

    /**
     * Returns an object's content.
     *
     * @throws NoSuchFileException if the target is there, but the object is not
     * @throws IOException also if the object is larger than {@link #MAX_OBJECT_BYTES}
     */
    byte[] get(String name) throws IOException;

    /**
     * Returns the whole names of the objects below a folder, at any depth, in ascending order.
     *
     * @param folder a prefix that ends with {@code /}
     * @param limit how many of the first names to return at most
     */
    List<String> list(String folder, int limit) throws IOException;

    /** Deletes an object, if it exists. */
    void delete(String name) throws IOException;

    @Override
    default void close() {}
}
