package io.otedama.pool.settings;

import io.otedama.activity.ActivityFiles;
import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.error.JournalException;
import io.otedama.internal.Directories;
import io.otedama.internal.KeyCopies;
import io.otedama.storage.journal.FileJournal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The layout of the data directory: each constant is one file or subdirectory under {@code data}. */
public enum DataDirectory {
    /** The share journal. Used by the {@code run}, {@code demo}, {@code journal} and {@code ledger} commands. */
    JOURNAL("journal"),
    /** The journal until its restore is complete. */
    UNFINISHED_JOURNAL("journal.new"),
    /** The other files of a restore that is running. */
    UNFINISHED_FILES("restore.new"),
    /** Replaces {@link #JOURNAL} if the application supplies the journal. It has the lock and the backup's mark. */
    CUSTOM_JOURNAL("custom-journal"),
    /** Identifies a record of the application's journal. Exists once a pool has written to that journal. */
    CUSTOM_JOURNAL_POSITION("custom-journal/POSITION"),
    /** The application's journal in the built-in format, from which the backup takes its bases. */
    CUSTOM_JOURNAL_COPY("custom-journal/copy"),
    /** Marks a pool whose bans are in the application's store instead of {@link #GUARD}. */
    CUSTOM_GUARD("custom-guard"),
    /** Ledger snapshots, which shorten the replay at startup. */
    SNAPSHOTS("snapshots"),
    /** Bans and their reasons. Used by the {@code run}, {@code demo} and {@code guard} commands. */
    GUARD("guard"),
    /** The difficulty and counters of each worker. Used by the {@code run} and {@code demo} commands. */
    SESSIONS("sessions.dat"),

    /** Replaces {@link #SESSIONS} with {@code sessionStore: chronicle}. */
    SESSIONS_MAP("sessions.map"),
    /** The activity log. */
    ACTIVITY(ActivityFiles.DIRECTORY),
    /** Notifications that have not been delivered yet. */
    NEWS("notify.json"),
    /** The query store. A merge-mined coin has its own, {@code store-CHAIN.db}. */
    STORE("store.db"),
    /** Found blocks as they were submitted. */
    BLOCKS("blocks"),
    /** Found blocks of merge-mined chains, kept until both the daemon and the journal have them. */
    MERGED("merged"),
    /** Requests from commands to the running pool. Exists only while a pool is serving them. */
    REQUESTS("requests"),
    /** Locked by a process that is replacing the running pool. */
    REPLACEMENT_LOCK("replace.lock"),
    /** The pool's federation key. {@code federation.addresses} next to it caches the peers' last known addresses. */
    FEDERATION_KEY("federation.key"),
    /** The state of the peer pools, for {@code federation show}. */
    FEDERATION_NOTES("federation.json"),
    /** The key with which a regional server or a main pool signs its messages. */
    REGION_KEY("region.key"),
    /** The last good content of each key file, which the continuous backup uploads if the file is lost. */
    KEY_COPIES(KeyCopies.DIRECTORY),
    /** A regional server's copy of the main pool's settings and account names. */
    MAIN_POOL_COPY("main-pool.dat"),
    /** Everything that belongs to a cluster node. */
    REPLICA("replica"),
    /** The Raft log and metadata. The journal stays in {@link #JOURNAL}. */
    REPLICA_MEMBERS("replica/members"),
    /** The cluster key. */
    GROUP_KEY("replica/group.key"),
    /** Marks the founding node until it has created the cluster. */
    FOUNDS_GROUP("replica/founds"),
    /** Marks a node that has begun to take over from its cluster, until it is the founder of a new one. */
    TAKEOVER("replica/takeover"),
    /** Marks a node that was removed from its cluster, until the operator lets it rejoin. */
    LEFT_GROUP("replica/removed"),
    /** The container image keeps the plug-ins here. They must be in place before a restore replays the ledger. */
    PLUGINS("plugins"),
    /** The chain of the demo. */
    CHAIN("chain"),
    /** The demo's merge-mined chain. */
    MERGED_CHAIN("merged-chain"),
    /** The parameters of the demo's chain. */
    CHAIN_TERMS("demo.properties");

    /** A glob for the SQLite query stores of all coins. */
    public static final String STORE_FILES = "store*.db";

    /** The data directory of a pool that has payouts but no {@code --data}, relative to the working directory. */
    public static final Path DEFAULT_PATH = Path.of("otedama-data");

    /** The file to which an embedded pool writes its first admin key. */
    public static final String FIRST_ADMIN_KEY = "first-admin-key.txt";

    private final String relativePath;

    DataDirectory(String relativePath) {
        this.relativePath = relativePath;
    }

    public Path in(Path data) {
        return data.resolve(relativePath);
    }

    /**
     * Returns the file that lists the UTXOs locked for a payment in progress. Used by the {@code run} and
     * {@code payout} commands.
     */
    static Path lockedUtxosFile(Path data, Network network) {
        return data.resolve("wallet-" + network.name() + ".locks");
    }

    /** Returns the file that holds the change address reserved for the next payment on this chain. */
    static Path changeAddress(Path data, Network network) {
        return data.resolve("wallet-" + network.name() + ".change");
    }

    /**
     * Returns the journal directory of a pool that has already run.
     *
     * @throws ConfigurationException if there is no journal
     */
    public static Path existingJournal(Path data) {
        Path journal = JOURNAL.in(data);
        if (!Files.isDirectory(data)) {
            throw new ConfigurationException(
                    "--data",
                    data + (Files.exists(data) ? " is not a directory" : " does not exist"),
                    "Give the data directory of the pool. A new pool creates it at its first start");
        }
        if (!Files.isExecutable(data)) { // Without this check, an inaccessible directory would appear to be empty.
            throw new ConfigurationException(
                    "--data",
                    data + " is not accessible to user " + System.getProperty("user.name"),
                    "Run this as the pool's user, with sudo -u");
        }
        if (hasCustomJournal(data)) {
            throw new ConfigurationException(
                    "--data",
                    data + " belongs to an application that keeps the journal itself, where commands cannot reach it",
                    "Use the running pool's Operator page, admin API or Java API");
        }
        if (!Files.isDirectory(journal) && Files.isDirectory(JOURNAL.in(demoPool(data, 0)))) {
            throw new ConfigurationException(
                    "--data", data + " contains several demo pools", "Name one of them, such as " + demoPool(data, 0));
        }
        if (!Files.isDirectory(journal) && Files.isDirectory(JOURNAL.in(simulation(data)))) {
            throw new ConfigurationException(
                    "--data", data + " contains only a simulated pool", "Name its directory, " + simulation(data));
        }
        if (!Files.isDirectory(journal)) {
            throw new ConfigurationException(
                    "--data",
                    "there is no journal in " + data,
                    "Give the data directory of the pool, which contains the directory " + journal.getFileName());
        }
        return journal;
    }

    /** Returns whether this directory's pool has written to a journal of its application, or has one open. */
    public static boolean hasCustomJournal(Path data) {
        return Files.exists(CUSTOM_JOURNAL_POSITION.in(data))
                || (Files.isDirectory(CUSTOM_JOURNAL.in(data)) && FileJournal.isInUse(CUSTOM_JOURNAL.in(data)));
    }

    /**
     * Prevents a new, empty ledger in place of the one that is being restored.
     *
     * @throws ConfigurationException if a restore is running here, or has failed
     */
    public static void requireNoUnfinishedRestore(Path data) {
        if (Files.exists(UNFINISHED_JOURNAL.in(data))) {
            throw new ConfigurationException(
                    "data",
                    data + " has an unfinished restore, so the journal may lack records",
                    "Run the restore again. If you have put a complete data directory here instead, delete "
                            + UNFINISHED_JOURNAL.in(data));
        }
    }

    /**
     * Prevents a new, empty ledger beside the one in an application's journal.
     *
     * @throws ConfigurationException if the directory belongs to such a journal
     */
    public static void requireNoCustomJournal(Path data) {
        if (hasCustomJournal(data)) {
            throw new ConfigurationException(
                    "data",
                    data + " belongs to a pool whose ledger is in its application's own journal",
                    "Pass that journal to journal(...). To move to the built-in journal, restore the pool's continuous"
                            + " backup into a new directory");
        }
    }

    /**
     * Checks that the data directory and its journal can be directories.
     *
     * @throws ConfigurationException if a file exists at either path or at one of its parents
     */
    public static void requireNoFileInTheWay(Path data) {
        for (Path path = JOURNAL.in(data).toAbsolutePath(); path != null; path = path.getParent()) {
            if (Files.exists(path) && !Files.isDirectory(path)) {
                throw new ConfigurationException("data", path + " is not a directory", "Choose another directory");
            }
        }
    }

    /** Returns whether there are found blocks that did not reach the nodes or the journal before the pool stopped. */
    public static boolean hasPendingBlocks(Path data) {
        try {
            return !Directories.list(BLOCKS.in(data), "*.{block,claim}").isEmpty();
        } catch (IOException e) {
            throw new UncheckedIOException(BLOCKS.in(data) + " cannot be read", e);
        }
    }

    /**
     * Prevents a standalone write to a journal that a cluster replicates.
     *
     * @throws JournalException if the journal in this directory is replicated
     */
    public static void requireStandalone(Path data) {
        if (Files.exists(REPLICA_MEMBERS.in(data))) {
            throw new JournalException("the journal in " + data
                    + " is replicated by a cluster and cannot be written standalone. Use the"
                    + " leader's admin API; the ledger, account and payout commands"
                    + " also work on the running leader's host. To leave the cluster permanently, delete "
                    + REPLICA.in(data));
        }
    }

    /**
     * Returns whether a regional server was ever started here, without the cost of a replay. Only the ledger shows
     * whether the journal is that server's.
     */
    public static boolean mayBeRegional(Path data) {
        return Files.exists(MAIN_POOL_COPY.in(data));
    }

    /** Returns the data directory of one of a demo's pools, by zero-based index. */
    public static Path demoPool(Path data, int index) {
        return data.resolve("pool-" + (index + 1));
    }

    /** Returns the directory of a simulated pool, which leaves the data directory itself new for the real one. */
    public static Path simulation(Path data) {
        return data.resolve("simulation");
    }
}
