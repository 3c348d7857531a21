/**
 * Encrypted files, for backups on storage that others can read. File names, times and sizes are not hidden.
 *
 * <pre>
 *   file    0 "OTEDENCR" 8 | 8 salt 32 | 40 proof of the key 32 | 72 blocks
 *   block   nonce 12 | 8,192 bytes, AES-256-GCM | tag 16, also over the number of the block, big endian 8
 *   The last block is shorter, and empty when nothing is left for it: a file that was cut off is noticed.
 *
 *   key of the file    HMAC-SHA256(key, "file" salt)
 *   proof of the key   HMAC-SHA256(key, "proof" salt)
 * </pre>
 */
@NullMarked
package io.otedama.storage.backup;

import org.jspecify.annotations.NullMarked;
