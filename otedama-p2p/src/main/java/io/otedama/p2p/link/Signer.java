package io.otedama.p2p.link;

import io.otedama.p2p.wire.SignedRecord;

/** Signs records with this pool's private key, so that other pools can forward them. Thread-safe. */
public interface Signer {
    PeerKey key();

    /**
     * Signs a record.
     *
     * @param kind one of the kind constants of {@link SignedRecord}
     */
    SignedRecord sign(int kind, byte[] body);
}
