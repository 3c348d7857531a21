package io.otedama.storage.snapshot;

import static io.otedama.internal.ConfigChecks.require;

import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import io.otedama.error.LedgerStoreException;
import io.otedama.internal.ByteArrays;
import io.otedama.internal.CheckedFile;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.CoinState;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.LedgerStore;
import io.otedama.storage.journal.JournalDisk;
import io.otedama.storage.journal.NioDisk;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Stores ledger snapshots in a directory, one file each; the package documentation describes the format. Each file is
 * fsynced before it is renamed into place, and the directory is fsynced before {@link #save} returns. The first save
 * creates the directory. Only one pool may write. Commands may read while it runs, in which case a listed snapshot can
 * be deleted before it is loaded. Thread-safe.
 */
public final class FileLedgerStore implements LedgerStore {
    /** The maximum file size that is read or written, enough for the ledger of about four million miners. */
    static final long MAX_BYTES = 1L << 30;

    static final String TEMP_FILE = "snapshot.new";

    /** Matches digits of any script, because earlier versions formatted the name in the system locale. */
    private static final Pattern NAME = Pattern.compile("(\\p{Nd}{20})\\.snap");

    private final JournalDisk disk;
    private volatile boolean closed;

    FileLedgerStore(JournalDisk disk) {
        this.disk = disk;
    }

    /** Creates a store for the directory, without reading it yet. */
    public static FileLedgerStore open(Path directory) {
        return new FileLedgerStore(new NioDisk(directory));
    }

    /** Like {@link #open(Path)}, for snapshots on any {@link JournalDisk}. */
    @Internal
    public static FileLedgerStore on(JournalDisk disk) {
        return new FileLedgerStore(disk);
    }

    private static String name(long sequence) {
        return String.format(Locale.ROOT, "%020d.snap", sequence);
    }

    /** Returns the names of the snapshot files by sequence, newest first. */
    private SortedMap<Long, String> names() throws IOException {
        SortedMap<Long, String> names = new TreeMap<>(Collections.reverseOrder());
        for (String name : disk.list()) {
            Matcher parts = NAME.matcher(name);
            if (parts.matches()) {
                BigInteger sequence = new BigInteger(parts.group(1));
                if (sequence.bitLength() < Long.SIZE) {
                    names.put(sequence.longValue(), name);
                }
            }
        }
        return names;
    }

    private String existingName(long sequence) throws IOException {
        return names().getOrDefault(sequence, name(sequence));
    }

    @Override
    public synchronized void save(LedgerSnapshot snapshot) {
        requireOpen();
        String name = name(snapshot.sequence());
        ByteBuffer bytes = SnapshotFileFormat.encode(snapshot);
        if (bytes.remaining() > MAX_BYTES) {
            throw new LedgerStoreException("snapshot " + disk.describe(name) + " would have " + bytes.remaining()
                    + " bytes, more than " + MAX_BYTES);
        }
        try {
            disk.replace(name, TEMP_FILE, bytes);
        } catch (IOException e) {
            throw new LedgerStoreException(
                    "snapshot " + disk.describe(name) + " cannot be written: " + e
                            + "; check free space and permissions",
                    e);
        }
    }

    @Override
    public synchronized List<Long> sequences() {
        requireOpen();
        try {
            return List.copyOf(names().keySet());
        } catch (IOException e) {
            throw new LedgerStoreException(
                    "snapshots in " + disk.describe("") + " cannot be listed: " + e + "; check the permissions", e);
        }
    }

    @Override
    public synchronized LedgerSnapshot load(long sequence) {
        requireOpen();
        String name = disk.describe(name(sequence));
        try {
            return SnapshotFileFormat.decode(disk.readAll(existingName(sequence), MAX_BYTES), sequence);
        } catch (IOException e) {
            throw new LedgerStoreException("snapshot " + name + " cannot be read: " + e, e);
        } catch (IllegalArgumentException e) {
            throw new LedgerStoreException("snapshot " + name + " is damaged: " + e.getMessage(), e);
        }
    }

    @Override
    public synchronized void delete(long sequence) {
        requireOpen();
        try {
            disk.delete(existingName(sequence));
        } catch (IOException e) {
            throw new LedgerStoreException(
                    "snapshot " + disk.describe(name(sequence)) + " cannot be deleted: " + e
                            + "; check the permissions",
                    e);
        }
    }

    private void requireOpen() {
        if (closed) {
            throw new LedgerStoreException("ledger store " + disk.describe("") + " is closed");
        }
    }

    /** Returns immediately, even if another call is blocked on a hung disk. */
    @Override
    public void close() {
        closed = true;
    }

    @Override
    public String toString() {
        return "ledger store " + disk.describe("");
    }

    /** Encodes and decodes a ledger snapshot file; the package documentation describes the format. */
    private static final class SnapshotFileFormat {
        /** The format for a ledger without merge-mined coins, which every version reads. */
        static final int VERSION = 1;

        /**
         * The format with merge-mined coins. It stops versions that do not support their ledgers from loading the
         * snapshot.
         */
        static final int VERSION_WITH_COINS = 2;

        /** The size of the fixed fields before the pool name. */
        private static final int FIXED_BYTES = 100;

        private static final CheckedFile FILE = new CheckedFile("OTEDBOOK", VERSION_WITH_COINS, FIXED_BYTES);

        private SnapshotFileFormat() {}

        /** Encodes a snapshot as a complete file. */
        static ByteBuffer encode(LedgerSnapshot snapshot) {
            byte[] name = snapshot.poolName().getBytes(StandardCharsets.US_ASCII);
            byte[] state = snapshot.state();
            byte[] coins = coins(snapshot.coins());
            int content = Math.addExact(Math.addExact(FIXED_BYTES + name.length, state.length), coins.length);
            ByteBuffer file = FILE.begin(coins.length == 0 ? VERSION : VERSION_WITH_COINS, content);
            file.putInt(snapshot.format());
            file.putLong(snapshot.sequence()).putLong(snapshot.replayFrom()).putLong(snapshot.retainFrom());
            file.put(snapshot.genesis().toBytes()).put(snapshot.digest().toBytes());
            file.putInt(name.length).putInt(state.length).put(name).put(state).put(coins);
            return CheckedFile.finish(file);
        }

        private static byte[] coins(List<CoinState> coins) {
            StateWriter out = new StateWriter();
            for (CoinState coin : coins) {
                out.putText(coin.chain())
                        .putText(coin.ticker())
                        .putInt(coin.format())
                        .putBytes(coin.state());
            }
            return out.toBytes();
        }

        private static List<CoinState> coins(byte[] bytes) {
            StateReader in = new StateReader(bytes);
            List<CoinState> coins = new ArrayList<>();
            try {
                while (in.hasMore()) {
                    coins.add(new CoinState(in.getText(), in.getText(), in.getInt(), in.getBytes()));
                }
                return coins;
            } catch (IllegalStateException e) {
                throw new IllegalArgumentException("the ledgers of its coins are malformed: " + e.getMessage(), e);
            }
        }

        /**
         * Decodes a whole file.
         *
         * @throws IllegalArgumentException if the bytes are not an intact snapshot of that sequence, or have a newer
         *     format; the message describes the problem
         */
        static LedgerSnapshot decode(byte[] file, long sequence) {
            ByteBuffer bytes = FILE.open(file);
            int format = bytes.getInt();
            long storedSequence = bytes.getLong();
            long replayFrom = bytes.getLong();
            long retainFrom = bytes.getLong();
            Hash256 genesis = Hash256.ofInternal(ByteArrays.take(bytes, Hash256.BYTES));
            Hash256 digest = Hash256.ofInternal(ByteArrays.take(bytes, Hash256.BYTES));
            int nameLength = bytes.getInt();
            int stateLength = bytes.getInt();
            long coinsLength = (long) bytes.remaining() - nameLength - stateLength;
            boolean coinsLengthValid = CheckedFile.format(bytes) == VERSION ? coinsLength == 0 : coinsLength > 0;
            require(
                    nameLength >= 0 && stateLength >= 0 && coinsLengthValid,
                    "its lengths do not add up: the section lengths in its header do not match the file size");
            require(
                    storedSequence == sequence,
                    "it was taken at record " + storedSequence
                            + " of the journal, but its file name gives another record");
            String name = new String(ByteArrays.take(bytes, nameLength), StandardCharsets.US_ASCII);
            byte[] state = ByteArrays.take(bytes, stateLength);
            List<CoinState> coins = coins(ByteArrays.take(bytes, coinsLength));
            LedgerSnapshot snapshot =
                    new LedgerSnapshot(sequence, format, name, genesis, digest, replayFrom, retainFrom, state, coins);
            require(snapshot.isIntact(), "its ledger does not match the stored digest");
            return snapshot;
        }
    }
}
