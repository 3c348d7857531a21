/**
 * Storage for backups. {@code DirectoryTarget} holds the objects of a continuous backup in a directory.
 *
 * <p>{@code EncryptedDisk} encrypts the files that the {@code backup} command copies to storage that others can read. File
 * names, times and sizes are not hidden.
 *
 * <p>Each field is given as its byte offset, its name and its size in bytes.
 *
 * <pre>
 *   file    0 "OTEDENCR" 8 | 8 salt 32 | 40 key check 32 | 72 blocks
 *   block   nonce 12 | 8,192 bytes, AES-256-GCM | tag 16, also over the number of the block, big endian 8
 *   The last block is always shorter than the others, or empty, so a truncated file is detected.
 *
 *   file key    HMAC-SHA256(key, "file" salt)
 *   key check   HMAC-SHA256(key, "proof" salt)
 * </pre>
 */
@NullMarked
package io.otedama.storage.backup;

import org.jspecify.annotations.NullMarked;
