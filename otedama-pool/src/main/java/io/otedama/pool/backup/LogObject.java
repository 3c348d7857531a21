package io.otedama.pool.backup;

import io.otedama.activity.ActivityFiles.Piece;
import io.otedama.activity.Position;
import io.otedama.chain.Hash256;
import io.otedama.internal.Sha256;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.RecordView;
import io.otedama.spi.StorePosition;
import io.otedama.storage.journal.RecordPack;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One upload of the log.
 *
 * @param previous null in the log's first object, which has no records and only marks where the log begins
 * @param last the last record in this or an earlier object
 * @param records those after the previous object's last one, as a {@link RecordPack}; must not be modified
 * @param keyFiles null only if they are unchanged
 * @param activity what was added to the activity log; null if nothing was
 */
@SuppressWarnings("ArrayRecordComponent") // Objects are compared by their links.
record LogObject(
        LogName name,
        @Nullable LogLink previous,
        StorePosition last,
        byte[] records,
        @Nullable KeyFiles keyFiles,
        @Nullable Piece activity) {

    byte[] encode() {
        StateWriter out = new StateWriter().putBoolean(previous != null);
        if (previous != null) {
            previous.write(out);
        }
        out.putLong(last.sequence()).putHash(last.digest()).putBytes(records).putBoolean(keyFiles != null);
        if (keyFiles != null) {
            keyFiles.write(out);
        }
        if (activity != null) {
            out.putLong(activity.start().segment())
                    .putLong(activity.start().offset())
                    .putBytes(activity.bytes());
        }
        return out.toBytes();
    }

    static LogObject read(LogName name, StateReader in) {
        return new LogObject(
                name,
                in.getBoolean() ? LogLink.read(in) : null,
                new StorePosition(in.getLong(), in.getHash()),
                in.getBytes(),
                in.getBoolean() ? KeyFiles.read(in) : null,
                in.hasMore() ? new Piece(new Position(in.getLong(), in.getLong()), in.getBytes()) : null);
    }

    LogLink link() {
        return new LogLink(name, Hash256.ofInternal(Sha256.of(encode())), last);
    }

    /** @param reader receives a reused view */
    void forEachRecord(Consumer<RecordView> reader) {
        if (previous != null) {
            RecordPack.forEach(records, previous.last().sequence() + 1, last.sequence(), reader);
        }
    }
}
