package io.otedama.pool.settings;

import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.error.JournalException;
import io.otedama.internal.Directories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * What is where under {@code --data}.
 *
 * <pre>
 *   DIR/journal/          share journal: run, demo, journal, ledger
 *   DIR/snapshots/        books that a start begins with
 *   DIR/guard/            who is banned, and why: run, demo, guard
 *   DIR/sessions.dat      difficulty and counts of each worker: run, demo
 *   DIR/wallet-CHAIN.locks   coins of a payment in the making: run, payout
 *   DIR/notify.json       news that have not been delivered: run
 *   DIR/store.db          copy of the journal for queries: run, demo, store rebuild, ledger verify
 *   DIR/store-CHAIN.db    the same of a coin that is mined along
 *   DIR/blocks/           found blocks as they were submitted
 *   DIR/merged/           the same of merged chains, until daemon and journal have them
 *   DIR/federation.key    by which other pools know this one: run, federation key
 *   DIR/federation.json   how the other pools are: run, federation show
 *   DIR/federation.addresses   where they were last: run
 *   DIR/replica/          of a machine that runs the pool with others: run, replica
 *   DIR/replica/members/  what they compare; the journal itself is where it always is
 *   DIR/chain/            the chain of the demo
 *   DIR/merged-chain/     the chain that it mines along
 *   DIR/demo.properties   its terms
 *   DIR/pool-1/, …        all this for each pool of a demo with several
 * </pre>
 */
public final class DataDirectory {
    /** The chain that a demo mines along. */
    public static Path mergedChain(Path data) {
        return data.resolve("merged-chain");
    }

    /** Of a pool that has payouts and no {@code --data}: below the directory that it was started in. */
    public static final Path UNNAMED = Path.of("otedama-data");

    /** Where a pool in an application hands over its first admin key. */
    public static final String FIRST_ADMIN_KEY = "first-admin-key.txt";

    private DataDirectory() {}

    public static Path journal(Path data) {
        return data.resolve("journal");
    }

    public static Path snapshots(Path data) {
        return data.resolve("snapshots");
    }

    public static Path guard(Path data) {
        return data.resolve("guard");
    }

    static Path lockNotes(Path data, Network network) {
        return data.resolve("wallet-" + network.name() + ".locks");
    }

    public static Path sessions(Path data) {
        return data.resolve("sessions.dat");
    }

    public static Path news(Path data) {
        return data.resolve("notify.json");
    }

    public static Path store(Path data) {
        return data.resolve("store.db");
    }

    /**
     * The journal of a pool that has run.
     *
     * @throws ConfigurationException when there is none
     */
    public static Path existingJournal(Path data) {
        Path journal = journal(data);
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
        if (!Files.isDirectory(journal) && Files.isDirectory(journal(demoPool(data, 0)))) {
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

    public static Path blocks(Path data) {
        return data.resolve("blocks");
    }

    /** Whether there are blocks that nodes or journal did not get before the pool ended. */
    public static boolean hasOpenBlocks(Path data) {
        try {
            return !Directories.list(blocks(data), "*.{block,claim}").isEmpty();
        } catch (IOException e) {
            throw new UncheckedIOException(blocks(data) + " cannot be read", e);
        }
    }

    public static Path merged(Path data) {
        return data.resolve("merged");
    }

    public static Path federationKey(Path data) {
        return data.resolve("federation.key");
    }

    public static Path federationNotes(Path data) {
        return data.resolve("federation.json");
    }

    public static Path replica(Path data) {
        return data.resolve("replica");
    }

    public static Path groupKey(Path data) {
        return replica(data).resolve("group.key");
    }

    /** There until the machine that begins a group has begun it. */
    public static Path foundsGroup(Path data) {
        return replica(data).resolve("founds");
    }

    /** There from the removal of a member until its operator lets it join again. */
    public static Path leftGroup(Path data) {
        return replica(data).resolve("removed");
    }

    public static Path replicaMembers(Path data) {
        return replica(data).resolve("members");
    }

    /**
     * Only what the members agree on may be in a journal that they share.
     *
     * @throws JournalException when this one is shared, and the caller would write to it alone
     */
    public static void requireAlone(Path data) {
        if (Files.exists(replicaMembers(data))) {
            throw new JournalException("the journal in " + data + " is shared with other machines: ask the pool that"
                    + " leads. To leave them for good, delete " + replica(data));
        }
    }

    public static Path chain(Path data) {
        return data.resolve("chain");
    }

    /** Of one of several pools, from 0. */
    public static Path demoPool(Path data, int place) {
        return data.resolve("pool-" + (place + 1));
    }

    public static Path chainTerms(Path data) {
        return data.resolve("demo.properties");
    }
}
