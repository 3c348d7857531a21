package io.otedama.pool.settings;

import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.error.JournalException;
import io.otedama.internal.Directories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The layout of the data directory: each constant is one file or subdirectory under {@code data}. */
public enum DataDirectory {
    /** The share journal: run, demo, journal, ledger. */
    JOURNAL("journal"),
    /** Ledger snapshots, which shorten the replay at startup. */
    SNAPSHOTS("snapshots"),
    /** Who is banned, and why: run, demo, guard. */
    GUARD("guard"),
    /** Difficulty and counts of each worker: run, demo. */
    SESSIONS("sessions.dat"),

    /** Replaces {@link #SESSIONS} with {@code sessionStore: chronicle}. */
    SESSIONS_MAP("sessions.map"),
    /** Notifications that have not been delivered yet. */
    NEWS("notify.json"),
    /** The query store. A merge-mined coin has its own, {@code store-CHAIN.db}. */
    STORE("store.db"),
    /** Found blocks as they were submitted. */
    BLOCKS("blocks"),
    /** The same of merged chains, until daemon and journal have them. */
    MERGED("merged"),
    /** Requests from commands to the running pool. Exists only while a pool is serving them. */
    REQUESTS("requests"),
    /** The pool's federation key. {@code federation.addresses} next to it caches the peers' last known addresses. */
    FEDERATION_KEY("federation.key"),
    /** The state of the peer pools, for {@code federation show}. */
    FEDERATION_NOTES("federation.json"),
    /** Everything that belongs to a cluster node. */
    REPLICA("replica"),
    /** The Raft log and metadata. The journal stays in {@link #JOURNAL}. */
    REPLICA_MEMBERS("replica/members"),
    /** The cluster key. */
    GROUP_KEY("replica/group.key"),
    /** Marks the founding node until it has created the cluster. */
    FOUNDS_GROUP("replica/founds"),
    /** Marks a node that was removed from its cluster, until the operator lets it rejoin. */
    LEFT_GROUP("replica/removed"),
    /** The chain of the demo. */
    CHAIN("chain"),
    /** The demo's merge-mined chain. */
    MERGED_CHAIN("merged-chain"),
    /** The parameters of the demo's chain. */
    CHAIN_TERMS("demo.properties");

    /** Of a pool that has payouts and no {@code --data}: below the directory that it was started in. */
    public static final Path UNNAMED = Path.of("otedama-data");

    /** Where a pool in an application hands over its first admin key. */
    public static final String FIRST_ADMIN_KEY = "first-admin-key.txt";

    private final String place;

    DataDirectory(String place) {
        this.place = place;
    }

    public Path in(Path data) {
        return data.resolve(place);
    }

    /** Coins of a payment in the making: run, payout. */
    static Path lockNotes(Path data, Network network) {
        return data.resolve("wallet-" + network.name() + ".locks");
    }

    /** The file that holds the change address reserved for the next payment on this chain. */
    static Path changeAddress(Path data, Network network) {
        return data.resolve("wallet-" + network.name() + ".change");
    }

    /**
     * The journal of a pool that has run.
     *
     * @throws ConfigurationException when there is none
     */
    public static Path existingJournal(Path data) {
        Path journal = JOURNAL.in(data);
        if (!Files.isDirectory(data)) {
            throw new ConfigurationException(
                    "--data",
                    data + (Files.exists(data) ? " is not a directory" : " does not exist"),
                    "Give the data directory of the pool");
        }
        if (!Files.isExecutable(data)) { // else it would seem to be empty
            throw new ConfigurationException(
                    "--data",
                    data + " is not accessible to user " + System.getProperty("user.name"),
                    "Run this as the pool's user, with sudo -u");
        }
        if (!Files.isDirectory(journal) && Files.isDirectory(JOURNAL.in(demoPool(data, 0)))) {
            throw new ConfigurationException(
                    "--data", data + " contains several demo pools", "Name one of them, such as " + demoPool(data, 0));
        }
        if (!Files.isDirectory(journal)) {
            throw new ConfigurationException(
                    "--data",
                    "there is no journal in " + data,
                    "Give the data directory of the pool, which contains the directory " + journal.getFileName());
        }
        return journal;
    }

    /** @throws ConfigurationException if a file is in the way of the data directory or its journal */
    public static void requireNoFileInTheWay(Path data) {
        for (Path path = JOURNAL.in(data).toAbsolutePath(); path != null; path = path.getParent()) {
            if (Files.exists(path) && !Files.isDirectory(path)) {
                throw new ConfigurationException("data", path + " is not a directory", "Choose another directory");
            }
        }
    }

    /** Whether there are blocks that nodes or journal did not get before the pool ended. */
    public static boolean hasOpenBlocks(Path data) {
        try {
            return !Directories.list(BLOCKS.in(data), "*.{block,claim}").isEmpty();
        } catch (IOException e) {
            throw new UncheckedIOException(BLOCKS.in(data) + " cannot be read", e);
        }
    }

    /**
     * Prevents a standalone write to a journal that a cluster replicates.
     *
     * @throws JournalException when this one is shared, and the caller would write to it alone
     */
    public static void requireAlone(Path data) {
        if (Files.exists(REPLICA_MEMBERS.in(data))) {
            throw new JournalException("the journal in " + data
                    + " is replicated by a cluster and cannot be written standalone. Use the leader's admin "
                    + "API; the `ledger` commands and `payout paid` also work on the running leader's host. To leave the"
                    + " cluster permanently, delete "
                    + REPLICA.in(data));
        }
    }

    /** Has all this for one of several pools of a demo, from 0. */
    public static Path demoPool(Path data, int place) {
        return data.resolve("pool-" + (place + 1));
    }
}
