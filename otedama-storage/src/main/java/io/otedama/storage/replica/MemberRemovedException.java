package io.otedama.storage.replica;

import io.otedama.error.PoolException;

/** The others have taken this member out. It may {@linkplain Replica#join join} again, which is its operator's decision. */
public final class MemberRemovedException extends PoolException {
    private static final long serialVersionUID = 1L;

    MemberRemovedException(String message) {
        super(message);
    }
}
