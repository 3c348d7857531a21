/**
 * High availability: replicates the share journal across a Raft cluster. A batch is acknowledged once a quorum of nodes
 * has it on disk.
 *
 * <p>The pool on the leader appends to a {@code ReplicatedJournal}, which submits each batch as Raft log entries.
 * Once a quorum has them, {@code JournalStateMachine} applies them in order to the {@code FileJournal} of every node.
 * All nodes therefore have ordinary journal files, on which the usual tools work.
 *
 * <p>{@link io.otedama.storage.replica.Replica} is a cluster node. While it is the leader it provides a {@link
 * io.otedama.storage.replica.ReplicatedJournal}; the rest of the pool works as it does with a local journal.
 *
 * <p>A cluster starts with one node. Others join by first copying its journal files. {@link
 * io.otedama.storage.replica.Witness} is a node without a journal. {@link io.otedama.storage.replica.Membership} lists
 * and removes nodes, and promotes non-voting ones.
 *
 * <p>The Raft implementation is Apache Ratis. Applications that use this package must depend on {@code ratis-server},
 * {@code ratis-grpc} and {@code ratis-metrics-default}. Ratis logs a warning every second for an unreachable node,
 * which the health status already reports: set the logger {@code org.apache.ratis} to ERROR.
 */
@NullMarked
package io.otedama.storage.replica;

import org.jspecify.annotations.NullMarked;
