package io.otedama.operator;

import io.otedama.error.PoolException;

/** Rejects an entry that the journal's format, and so an older cluster node, does not support. */
final class JournalFormat {
    private JournalFormat() {}

    /** @param feature what the operator asked for, in the plural */
    static void require(boolean isSupported, String feature) {
        if (!isSupported) {
            throw new PoolException("the journal is still in the format of an older version, which has no " + feature
                    + ". Start the pool once with this version; in a cluster, upgrade every node first");
        }
    }
}
