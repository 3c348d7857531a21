package io.otedama.pool.backup;

import io.otedama.chain.Hash256;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.StorePosition;

/**
 * Identifies a log object, for its successor and for a base.
 *
 * @param hash the SHA-256 of its content
 * @param last the journal's last record as of that object
 */
record LogLink(LogName name, Hash256 hash, StorePosition last) {
    void write(StateWriter out) {
        out.putText(name.objectName()).putHash(hash).putLong(last.sequence()).putHash(last.digest());
    }

    static LogLink read(StateReader in) {
        return new LogLink(LogName.of(in.getText()), in.getHash(), new StorePosition(in.getLong(), in.getHash()));
    }
}
