package io.otedama.pool.settings;

import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.error.JournalException;
import io.otedama.internal.Directories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** What is where under {@code --data}. */
public enum DataDirectory {
    /** The share journal: run, demo, journal, ledger. */
    JOURNAL("journal"),
    /** Books that a start begins with. */
    SNAPSHOTS("snapshots"),
    /** Who is banned, and why: run, demo, guard. */
    GUARD("guard"),
    /** Difficulty and counts of each worker: run, demo. */
    SESSIONS("sessions.dat"),

    /** Replaces {@link #SESSIONS} with {@code sessionStore: chronicle}. */
    SESSIONS_MAP("sessions.map"),
    /** News that have not been delivered: run. */
    NEWS("notify.json"),
    /** Copy of the journal for queries; {@code store-CHAIN.db} is that of a coin that is mined along. */
    STORE("store.db"),
    /** Found blocks as they were submitted. */
    BLOCKS("blocks"),
    /** The same of merged chains, until daemon and journal have them. */
    MERGED("merged"),
    /** By which other pools know this one; {@code federation.addresses} beside it has where they were last. */
    FEDERATION_KEY("federation.key"),
    /** How the other pools are: run, federation show. */
    FEDERATION_NOTES("federation.json"),
    /** Of a machine that runs the pool with others: run, replica. */
    REPLICA("replica"),
    /** What they compare; the journal itself is where it always is. */
    REPLICA_MEMBERS("replica/members"),
    /** The secret that they have in common. */
    GROUP_KEY("replica/group.key"),
    /** There until the machine that begins a group has begun it. */
    FOUNDS_GROUP("replica/founds"),
    /** There from the removal of a member until its operator lets it join again. */
    LEFT_GROUP("replica/removed"),
    /** The chain of the demo. */
    CHAIN("chain"),
    /** The chain that it mines along. */
    MERGED_CHAIN("merged-chain"),
    /** Its terms. */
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
                    data + (Files.exists(data) ? " is no directory" : " does not exist"),
                    "Name the directory that run or demo was given");
        }
        if (!Files.isExecutable(data)) { // else it would seem to be empty
            throw new ConfigurationException(
                    "--data",
                    data + " may not be entered by " + System.getProperty("user.name"),
                    "Run this as the pool's user, with sudo -u");
        }
        if (!Files.isDirectory(journal) && Files.isDirectory(JOURNAL.in(demoPool(data, 0)))) {
            throw new ConfigurationException(
                    "--data", data + " has several pools of a demo", "Name one of them, such as " + demoPool(data, 0));
        }
        if (!Files.isDirectory(journal)) {
            throw new ConfigurationException(
                    "--data",
                    "there is no journal in " + data,
                    "Name the directory that run or demo was given; its journal is in " + journal.getFileName()
                            + " there");
        }
        return journal;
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
     * Only what the members agree on may be in a journal that they share.
     *
     * @throws JournalException when this one is shared, and the caller would write to it alone
     */
    public static void requireAlone(Path data) {
        if (Files.exists(REPLICA_MEMBERS.in(data))) {
            throw new JournalException("the journal in " + data + " is shared with other machines: ask the pool that"
                    + " leads. To leave them for good, delete " + REPLICA.in(data));
        }
    }

    /** Has all this for one of several pools of a demo, from 0. */
    public static Path demoPool(Path data, int place) {
        return data.resolve("pool-" + (place + 1));
    }
}
