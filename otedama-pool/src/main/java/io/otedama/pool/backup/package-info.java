/**
 * Copies of a data directory: the continuous backup with its restore, and the files that any backup takes.
 *
 * <pre>
 *   ContinuousBackup -> LogWriter     claims the target, uploads new records, confirms each upload
 *                    -> Inventory     lists what a restore needs, before an upload counts
 *                    -> BackupUpkeep -> BaseWriter   uploads the data directory daily, and deletes what no restore needs
 *                                    -> BackupProof  restores the ledger, and compares it with the pool's own
 *   BackupRestore    -> the newest base, then the log that follows it
 *                       all of them through BackupStore (names, ObjectSeal) -> BackupTarget
 * </pre>
 *
 * <p>An application's own journal is wrapped in a {@link io.otedama.pool.backup.CustomJournal}. The log reads it directly, and
 * the bases read its {@link io.otedama.pool.backup.JournalMirror}, so either kind of journal can be restored from any backup.
 *
 * <p>The target holds these immutable objects. Numbers are 16 hex digits with all bits inverted, so a listing begins with the
 * newest.
 *
 * <pre>
 *   claims/EPOCH-ID   a writer's host and time; the highest claim is the only one whose uploads count
 *   log/EPOCH-ID/N    {@link io.otedama.pool.backup.LogObject}: records, linked to the previous object by name and hash
 *   base/SEQUENCE     {@link io.otedama.pool.backup.Base}: the data directory's files as lists of chunks
 *   chunks/HASH       up to 4 MiB of a file, named by a keyed hash of its content
 * </pre>
 *
 * <p>Two writers need no conditional write to exclude each other. A new one stores its claim and then reads the log's end, and
 * the old one stores its object and then reads the claims. So either the new one continues after that object, or the old one
 * sees the claim and never acts on the upload. A new one that lacks that object withdraws its claim, and the old one waits
 * briefly for that, so that one of the two keeps running.
 */
@NullMarked
package io.otedama.pool.backup;

import org.jspecify.annotations.NullMarked;
