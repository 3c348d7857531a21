package io.otedama.storage.replica;

import static io.otedama.operation.Operation.REPLICA_FOUND;
import static io.otedama.operation.Operation.REPLICA_JOIN;

import io.otedama.error.PoolException;
import io.otedama.internal.WholeFile;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.NioDisk;
import io.otedama.storage.replica.ReplicaServer.StartMode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Properties;
import java.util.function.LongConsumer;
import org.apache.ratis.util.FileUtils;
import org.jspecify.annotations.Nullable;

/** Manages a cluster node's Raft directory, and checks that its content permits founding, joining or restarting. */
final class ReplicaDirectory {
    private final ReplicaConfig config;

    ReplicaDirectory(ReplicaConfig config) {
        this.config = config;
    }

    /** Returns the file that stores the {@link AppliedMark}. */
    Path markFile() {
        return config.directory().resolve("applied");
    }

    /** Returns the file that stores the {@link ReplicaFormats}. */
    Path formatsFile() {
        return config.directory().resolve("formats");
    }

    /**
     * Returns the marker file that exists during a join and after a removal. While it exists, this node's Raft log is
     * invalid.
     */
    private Path joinMarker() {
        return config.directory().resolve("joins");
    }

    private Path logDirectory() {
        return config.directory().resolve(config.group().toString());
    }

    /** Returns the directory in which Ratis keeps its log segments and its last vote. */
    Path segmentDirectory() {
        return logDirectory().resolve("current");
    }

    /** Returns whether this node has joined the cluster and has the state that it needs to resume. */
    boolean isMember() {
        return Files.exists(logDirectory()) && !Files.exists(joinMarker());
    }

    /** Marks this node as no longer in the cluster, so that it must join again. */
    void markJoinRequired() throws IOException {
        WholeFile.write(joinMarker(), new byte[0]);
    }

    /** Deletes the Raft log and the applied mark before a join. The journal is kept. */
    void startJoin() throws IOException {
        markJoinRequired();
        FileUtils.deleteFully(logDirectory());
        Files.deleteIfExists(markFile());
    }

    void discardIfUnused() throws IOException {
        if (!hasVote() && !Files.exists(markFile())) {
            FileUtils.deleteFully(logDirectory());
        }
    }

    void finishJoin() throws IOException {
        Files.delete(joinMarker());
    }

    /**
     * Copies the cluster's journal to a host that is not in the cluster yet.
     *
     * @throws PoolException if the directory contains another journal
     */
    void copyJournal(Path directory, LongConsumer progress) {
        try {
            boolean isEmptyOrPartialCopy =
                    Files.exists(joinMarker()) || new NioDisk(directory).list().isEmpty();
            if (isMember() || !isEmptyOrPartialCopy) {
                throw new PoolException(directory + " has a journal already: move it away to let this node join");
            }
            WholeFile.makeDirectory(config.directory());
            markJoinRequired();
        } catch (IOException e) {
            throw new PoolException("cannot copy to " + directory + ": " + e.getMessage(), e);
        }
        new Membership(config).copyJournal(directory, progress);
    }

    void validateStart(@Nullable FileJournal journal, StartMode start) {
        if (config.localNode().isWitness() != (journal == null)) {
            throw new PoolException("cluster node " + config.self()
                    + (journal == null ? " is not a witness: it needs a journal" : " is a witness: it runs no pool"));
        }
        if (start == StartMode.FOUND && config.localNode().kind() == ReplicaConfig.Kind.OBSERVER) {
            throw new PoolException("cluster node " + config.self() + " founds the cluster, so it must be a voter");
        }
        if (start == StartMode.GO_ON && !isMember()) {
            throw new PoolException(config.directory() + " has no state of this cluster: run " + REPLICA_JOIN.command()
                    + ", or " + REPLICA_FOUND.command() + " to start a new cluster");
        }
        if (start != StartMode.GO_ON && isMember()) {
            throw new PoolException(config.directory() + " already belongs to a cluster node: start that node instead");
        }
        boolean isCopied = Files.exists(joinMarker());
        if (start == StartMode.JOIN && !isCopied && journal != null && journal.durableSequence() > 0) {
            throw new PoolException("the journal " + journal.disk().describe("")
                    + " has records of its own: move it away to let this node join");
        }
    }

    /** Returns whether the last vote is on disk. Ratis leaves that file empty if the disk is full when it writes it. */
    boolean hasVote() throws IOException {
        Properties vote = new Properties();
        try (InputStream file = Files.newInputStream(segmentDirectory().resolve("raft-meta"))) {
            vote.load(file);
        } catch (NoSuchFileException e) {
            return false;
        }
        return vote.containsKey("term");
    }
}
