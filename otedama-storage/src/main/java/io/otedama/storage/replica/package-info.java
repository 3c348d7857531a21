/**
 * One share journal on several machines: a batch is acknowledged when a majority of them has it on disk.
 *
 * <pre>
 *   pool that leads ──> ReplicatedJournal ──> Raft ──────────────> JournalStateMachine ──> FileJournal     on every member
 *                        a batch as entries    a majority has them   in their order          the same files, the same tools
 * </pre>
 *
 * <p>{@link io.otedama.storage.replica.Replica} is a member. It tells when it leads, and gives a {@link
 * io.otedama.storage.replica.ReplicatedJournal} for that time. Everything else of a pool is as with a journal of one machine.
 *
 * <p>A group begins with one machine; others join it, first of all by a copy of its journal files. {@link
 * io.otedama.storage.replica.Witness} is a member without a journal. {@link io.otedama.storage.replica.Membership} tells who is there,
 * removes members, and gives a vote to one that has only followed.
 *
 * <p>The members agree by Apache Ratis. An application that uses this package names {@code ratis-server}, {@code ratis-grpc} and {@code
 * ratis-metrics-default} among its own dependencies. Ratis warns each second of a member that is away, which health tells once: set the
 * logger {@code org.apache.ratis} to ERROR.
 */
@NullMarked
package io.otedama.storage.replica;

import org.jspecify.annotations.NullMarked;
