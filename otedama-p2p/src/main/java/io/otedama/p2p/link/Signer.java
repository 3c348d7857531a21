package io.otedama.p2p.link;

import io.otedama.p2p.wire.SignedRecord;

/** Signs records with this pool's private key, so that other pools can forward them. Thread-safe. */
public interface Signer {
    PeerKey key();

    /**
     * @param kind one of the kinds of {@link SignedRecord}
     */
    SignedRecord sign(int kind, byte[] body);
}
