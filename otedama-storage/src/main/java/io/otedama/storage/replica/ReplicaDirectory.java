package io.otedama.storage.replica;

import io.otedama.error.PoolException;
import io.otedama.internal.WholeFile;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.NioDisk;
import io.otedama.storage.replica.ReplicaServer.Start;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Properties;
import java.util.function.LongConsumer;
import org.apache.ratis.util.FileUtils;
import org.jspecify.annotations.Nullable;

/** The files of a member beside its journal, and how it may begin with them. */
record ReplicaDirectory(ReplicaConfig config) {
    /** For the {@link AppliedMark}. */
    Path mark() {
        return config.directory().resolve("applied");
    }

    /** For the {@link ReplicaFormats}. */
    Path formats() {
        return config.directory().resolve("formats");
    }

    /** There from the begin of a join to its end, and after a removal: what this machine has of the members' log is worth nothing then. */
    private Path joins() {
        return config.directory().resolve("joins");
    }

    private Path log() {
        return config.directory().resolve(config.group().toString());
    }

    /** Whether the machine was made a member, and has what it needs to go on. */
    boolean isMember() {
        return Files.exists(log()) && !Files.exists(joins());
    }

    /** From now on the machine has to join. */
    void leave() throws IOException {
        WholeFile.write(joins(), new byte[0]);
    }

    /** Forgets all but the journal. */
    void beginJoin() throws IOException {
        leave();
        FileUtils.deleteFully(log());
        Files.deleteIfExists(mark());
    }

    void endJoin() throws IOException {
        Files.delete(joins());
    }

    /**
     * Brings the others' journal to a machine that is no member.
     *
     * @throws PoolException when the directory has another journal
     */
    void copyJournal(Path directory, LongConsumer progress) {
        try {
            boolean isOurs =
                    Files.exists(joins()) || new NioDisk(directory).list().isEmpty();
            if (isMember() || !isOurs) {
                throw new PoolException(directory + " has a journal already: move it away to let this machine join");
            }
            WholeFile.makeDirectory(config.directory());
            leave();
        } catch (IOException e) {
            throw new PoolException("cannot copy to " + directory + ": " + e.getMessage(), e);
        }
        new Membership(config).copyJournal(directory, progress);
    }

    void requireBegin(@Nullable FileJournal journal, Start start) {
        if (config.own().isWitness() != (journal == null)) {
            throw new PoolException("member " + config.self()
                    + (journal == null ? " is no witness: it needs a journal" : " is a witness: it runs no pool"));
        }
        if (start == Start.FOUND && config.own().kind() == ReplicaConfig.Kind.OBSERVER) {
            throw new PoolException("member " + config.self() + " begins the group: it has to vote");
        }
        if (start == Start.GO_ON && !isMember()) {
            throw new PoolException(
                    config.directory() + " has nothing of this group: let this machine join, or found the group");
        }
        if (start != Start.GO_ON && isMember()) {
            throw new PoolException(config.directory() + " is of a member already: start it");
        }
        boolean isCopied = Files.exists(joins());
        if (start == Start.JOIN && !isCopied && journal != null && journal.durableSequence() > 0) {
            throw new PoolException("the journal " + journal.disk().describe("")
                    + " has records of its own: move it away to let this machine join");
        }
    }

    /** Ratis empties the file with its last vote when the disk is full at that moment. */
    boolean hasVote() throws IOException {
        Properties vote = new Properties();
        try (InputStream file = Files.newInputStream(log().resolve("current").resolve("raft-meta"))) {
            vote.load(file);
        } catch (NoSuchFileException e) {
            return false;
        }
        return vote.containsKey("term");
    }
}
