package io.otedama.storage.snapshot;

import static io.otedama.internal.CheckedFile.require;

import io.otedama.chain.Hash256;
import io.otedama.internal.CheckedFile;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.CoinState;
import io.otedama.spi.LedgerSnapshot;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Bytes of a snapshot file, as the package draws them. */
final class SnapshotFileFormat {
    /** Of books without coins that are mined along: what every version reads. */
    static final int VERSION = 1;

    /** With such coins. Versions that know nothing of their books here must not start from it. */
    static final int VERSION_WITH_COINS = 2;

    /** Of the content before the name. */
    private static final int FIXED_BYTES = 100;

    private static final int GENESIS = 40;
    private static final int DIGEST = 72;
    private static final int NAME_LENGTH = 104;
    private static final int STATE_LENGTH = 108;
    private static final int NAME = 112;

    private static final CheckedFile FILE = new CheckedFile("OTEDBOOK", VERSION_WITH_COINS, FIXED_BYTES);

    private SnapshotFileFormat() {}

    /** The whole file, ready to be written. */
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
            throw new IllegalArgumentException("the books of its coins do not add up: " + e.getMessage(), e);
        }
    }

    /**
     * Reads all of it.
     *
     * @throws IllegalArgumentException when the bytes are no undamaged snapshot of that sequence, or of a newer format; the
     *     message says what is wrong
     */
    static LedgerSnapshot decode(byte[] file, long sequence) {
        ByteBuffer bytes = FILE.open(file);
        int end = bytes.limit();
        int nameLength = bytes.getInt(NAME_LENGTH);
        int stateLength = bytes.getInt(STATE_LENGTH);
        long coins = (long) NAME + nameLength + stateLength;
        require(
                nameLength >= 0
                        && stateLength >= 0
                        && (CheckedFile.format(bytes) == VERSION ? coins == end : coins < end),
                "its lengths do not add up");
        require(bytes.getLong(16) == sequence, "it is of record " + bytes.getLong(16));
        byte[] state = new byte[stateLength];
        bytes.position(NAME + nameLength).get(state);
        LedgerSnapshot snapshot = new LedgerSnapshot(
                sequence,
                bytes.getInt(12),
                new String(file, NAME, nameLength, StandardCharsets.US_ASCII),
                Hash256.ofInternal(file, GENESIS),
                Hash256.ofInternal(file, DIGEST),
                bytes.getLong(24),
                bytes.getLong(32),
                state,
                coins(Arrays.copyOfRange(file, (int) coins, end)));
        require(snapshot.isIntact(), "its books do not have the digest that it names");
        return snapshot;
    }
}
